/** Each stress condition finds a flaw of its kind in a small store, which passes the ordinary runs with that flaw. */
import { expect, test } from 'vitest';
import { soakModel } from '../../../../harness/conformance/checks/soak.ts';
import { defineSoak } from '../../../../harness/conformance/model/soak-scope.ts';
import {
  type Stress,
  type StressCondition,
  stressConditions,
} from '../../../../harness/conformance/model/stress-scope.ts';
import { complete, persist, send, setTimer } from '../../../../impl/lib/effects.ts';
import { withOptions } from '../../../../impl/lib/option-classes.ts';
import type { Envelope, Program, Protocol, Time } from '../../../../impl/protocol.ts';

type Message = Envelope & { readonly number: number; readonly key: number };

interface Options {
  readonly server: string;
  readonly clients: readonly string[];
  readonly size?: number;
}

type Flaw = StressCondition | undefined;

function serverProgram(flaw: Flaw, size: number) {
  const program: Program<{ format: number; at: number; keys: number[] }, Message, number> = {
    start: (_, [format = size]) => ({
      state: { format, at: 0, keys: [] },
      effects: [persist(format)],
    }),
    receive(before, message, { wall }: Time) {
      if (message.type !== 'Request') return undefined;
      const keys = [...before.keys, message.key].slice(-8);
      const state = { ...before, at: Math.max(before.at, wall), keys };
      const copies = (key: number): number => keys.filter((one) => one === key).length;
      const ignores: Partial<Record<StressCondition, boolean>> = {
        'clock error': wall < state.at,
        'skewed load': keys.some((key) => copies(key) > 5 && key !== message.key),
        'default options': size === 64,
        'other options': state.format !== size,
      };
      if (flaw !== undefined && ignores[flaw]) return { state, effects: [] };
      const reply = { ...message, type: 'Reply', source: message.dest, dest: message.source };
      const notices = flaw === 'far behind' && wall - before.at > 140 ? 2000 : 0;
      const notice = send({ ...reply, type: 'Notice' });
      return { state, effects: [send(reply), ...Array(notices).fill(notice)] };
    },
  };
  return program;
}

function clientProgram(flaw: Flaw, source: string, server: string) {
  const dest = flaw === 'odd names' ? (server.split(' ')[0] as string) : server;
  const ask = (number: number, key: number) => ({
    state: { number, key },
    effects: [send({ type: 'Request', source, dest, number, key }), setTimer('retry', 10)],
  });
  const program: Program<{ number: number; key?: number }, Message, never, number> = {
    start: () => ({ state: { number: 0 }, effects: [] }),
    call: ({ number }, key) => ask(number, key),
    receive: ({ number, key }, message) =>
      message.type === 'Reply' && message.number === number && key !== undefined
        ? { state: { number: number + 1 }, effects: [complete({ type: 'ok', output: null })] }
        : undefined,
    timeout: ({ number, key }) =>
      key === undefined || flaw === 'lost message type'
        ? undefined
        : ask(flaw === 'long delay' ? number + 1 : number, key),
  };
  return program;
}

function soaked(flaw: Flaw, stress?: Stress) {
  const build = ({ server, clients, size = 64 }: Options): Protocol => {
    const program = (node: string) =>
      node === server ? serverProgram(flaw, size) : clientProgram(flaw, node, server);
    const nodes = [server, ...clients];
    const protocol = { name: 'store', nodes, clients, program, readsClock: true };
    return withOptions(
      protocol,
      { server, clients, size },
      { fixed: ['server', 'clients'], changeable: ['size'] },
    );
  };
  const protocol = build({ server: 's', clients: ['alice', 'bob'], size: 4 });
  const soak = defineSoak({
    cluster: () => protocol,
    load: ({ random }) => random.below(1000),
    thinkTicks: 4,
    ticks: 50,
    runs: 1,
    bounds: { starvationTicks: 20 },
    ...(stress && { stress: { build, adaptsToDelay: true, ...stress } }),
  });
  return soakModel({ name: 'store', soak, replay: { protocol, options: {}, faults: [] } });
}

test('a correct store passes every condition', () => {
  const { verdict, faults } = soaked(undefined, {});
  expect(verdict).toBe('ok');
  expect(Object.keys(faults).sort()).toEqual(stressConditions.toSorted());
});

test.each(stressConditions)('"%s" finds a flaw that a soak without stress passes', (flaw) => {
  expect(soaked(flaw).verdict).toBe('ok');
  const reports = soaked(flaw, {}).failures.map(({ report }) => report);
  expect(reports.join()).toContain(flaw);
});

test('a waived condition and a kept option are left out, and reported', () => {
  expect(soaked('clock error', { waived: { 'clock error': 'why' } })).toMatchObject({
    verdict: 'ok',
    notChecked: ['clock error: why'],
  });
  expect(soaked('other options', { keptOptions: { size: 'why' } })).toMatchObject({
    verdict: 'ok',
    notChecked: ['another size: why'],
  });
  expect(() => soaked(undefined, { waived: { clock: 'why' } } as Stress)).toThrow('not one of');
});
