/**
 * Programs that read the clock work, and their cache entries expire, where they are given no time.
 */

import { describe, expect, test } from 'vitest';
import { timedRun } from '../../harness/model-api.ts';
import { createWorld } from '../../harness/simulation/start.ts';
import { dnsResolution } from '../../impl/dns-resolution/dns-resolution.ts';
import { httpCache } from '../../impl/http-cache/http-cache.ts';
import { type Protocol, type Step, type Time, undeclaredTime } from '../../impl/protocol.ts';
import { model as congestion } from '../../models/congestion-control/model.ts';

/** Messages arrive at once, and a timer fires when the test says so. */
function driverOf({ nodes, program }: Protocol, now: Time | undefined) {
  const states = new Map<string, unknown>();
  const timers = new Set<string>();
  let outcome: unknown;
  const apply = (node: string, step: Step<unknown> | undefined): void => {
    if (step !== undefined) states.set(node, step.state);
    for (const effect of step?.effects ?? []) {
      if (effect.kind === 'complete') outcome = effect.outcome;
      if (effect.kind === 'setTimer') timers.add(`${node} ${effect.timer}`);
      if (effect.kind !== 'send') continue;
      const { dest } = effect.message;
      apply(dest, program(dest).receive(states.get(dest), effect.message, now));
    }
  };
  for (const node of nodes) apply(node, program(node).start(node, [], new Map(), now));
  return {
    call(node: string, operation: unknown): string {
      apply(node, program(node).call?.(states.get(node), operation, now));
      return JSON.stringify(outcome);
    },
    fire(node: string, timer: string): void {
      expect(timers.delete(`${node} ${timer}`)).toBe(true);
      apply(node, program(node).timeout?.(states.get(node), timer, now));
    },
  };
}

describe.each([
  ['without the argument', () => undefined],
  ['in a protocol without readsClock', () => undeclaredTime],
])('%s', (_, now) => {
  test('an HTTP cache serves a page for its max-age', () => {
    const { call, fire } = driverOf(
      httpCache({ origin: 'o', clients: ['a', 'b'], capacity: 9 }),
      now(),
    );
    const put = (body: string) =>
      call('b', { method: 'PUT', uri: '/', fields: [['cache-control', 'max-age=2']], body });
    put('first');
    for (const expected of ['first', 'first', 'later']) {
      expect(call('a', { method: 'GET', uri: '/', fields: [] })).toContain(expected);
      put('later');
      fire('a', 'second');
    }
  });

  test('a resolver serves a record for its TTL', () => {
    const nodes = { resolver: 'r', stubs: ['a'], zones: new Map([['', ['ns', 'ns2']]]) };
    const limits = {
      ttl: 2,
      negativeTtl: 2,
      staleMax: 0,
      triesMax: 1,
      capacity: 9,
      secondTicks: 10,
    };
    const { call, fire } = driverOf(dnsResolution({ ...nodes, ...limits, secret: 's' }), now());
    const publish = (value: string) =>
      call('ns', { type: 'publish', name: 'x', content: { type: 'address', value } });
    publish('first');
    for (const expected of ['first', 'first', 'later']) {
      expect(call('a', { type: 'resolve', name: 'x' })).toContain(expected);
      publish('later');
      fire('r', 'clock');
      fire('ns2', 'refresh');
    }
  });
});

test('congestion-control completes a transfer in a protocol without readsClock', () => {
  const protocol = { ...congestion.replay.protocol, readsClock: false };
  const calls = congestion.replay
    .workload(createWorld(protocol))
    .filter(({ type }) => type === 'call');
  const events = calls.slice(0, 1).map((event) => ({ at: 0, event }));
  const { world } = timedRun(protocol, { events, delay: () => 1, until: 200 });
  expect(world.history.map(({ outcome }) => outcome?.type)).toEqual(['ok']);
});
