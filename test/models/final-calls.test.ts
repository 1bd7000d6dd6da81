/** The calls with which a model reads everything back after a run. */
import { expect, test } from 'vitest';
import { createWorld } from '../../harness/simulation/start.ts';
import { protocolOf } from '../../impl/lib/define-protocol.ts';
import { complete, send, setTimer } from '../../impl/lib/effects.ts';
import type { Envelope, Program } from '../../impl/protocol.ts';
import { afterCalls } from '../../models/lib/final-calls.ts';

const ping = send({ type: 'Ping', source: 'a', dest: 'a' });

/** A call returns after as many messages as its operation says. */
const program: Program<number, Envelope, never, number> = {
  start: () => ({ state: 0, effects: [] }),
  call: (_, left) => ({ state: left, effects: [ping, setTimer('retry', 1)] }),
  receive: (left) => ({
    state: left - 1,
    effects: [left === 0 ? complete({ type: 'ok', output: null }) : ping],
  }),
  timeout: (state) => ({ state, effects: [setTimer('retry', 1)] }),
};

function after(...messages: readonly number[]) {
  const world = createWorld(protocolOf('ping', new Map([['a', program]]), ['a']));
  const calls = messages.map((operation) => ({ type: 'call', node: 'a', operation }) as const);
  return afterCalls(world, calls);
}

test('the limit on events applies to each call', () => {
  const outcomes = after(4_900, 4_900).history.map(({ outcome }) => outcome?.type);
  expect(outcomes).toEqual(['ok', 'ok']);
});

test('a call that needs too many messages stays open, and no further call is made', () => {
  const { history } = after(5_500, 0);
  expect(history.map(({ outcome }) => outcome)).toEqual([undefined]);
});
