/** Options, invalid requests, and the isolation that a saga lacks. */

import { expect, test } from 'vitest';
import {
  arrive,
  call,
  createWorld,
  type Event,
  type Move,
  work,
} from '../../../harness/model-api.ts';
import type { Operation } from '../../../impl/saga/message.ts';
import { type Parties, saga } from '../../../impl/saga/saga.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { documentedTicks, replayed, stepFor } from '../../../models/saga/scopes.ts';
import { book, look } from '../../../models/saga/workload.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const outcomesOf = (...moves: readonly (Event | Move)[]) =>
  playedOrThrow(createWorld(replayed), [...moves, work(...replayed.nodes)]).world.history.map(
    ({ outcome }) => outcome,
  );

const flight = stepFor('flight');
const balloon = { ...flight, item: 'balloon' };
const fail = { type: 'fail' };

test.each<[Operation, object]>([
  [{ type: 'book', trip: [] }, fail],
  [{ type: 'book', trip: [flight, { ...flight, company: 'unknown' }] }, fail],
  [{ type: 'book', trip: [{ ...flight, amount: 0 }] }, fail],
  [{ type: 'book', trip: [{ ...flight, amount: 0.5 }] }, fail],
  [{ type: 'book', trip: [flight], afterPivot: [balloon] }, fail],
  [{ type: 'book', trip: [flight], afterPivot: [{ ...flight, amount: -1 }] }, fail],
  [{ type: 'look', company: 'unknown', item: 'flight' }, fail],
  [{ type: 'book', trip: [balloon] }, { output: { result: 'refused' } }],
  [{ type: 'look', company: 'airline', item: 'balloon' }, { output: { free: 0 } }],
])('an invalid request fails, and an unknown item is sold out: %j', (operation, outcome) => {
  expect(outcomesOf(call('alice', operation))).toMatchObject([outcome]);
});

test('a saga is not isolated: Bob sees a charged card, and then no sold seat', () => {
  const reads = ['gold', 'flight'].flatMap((item) => [
    look('bob', item),
    ...arrive('Look', 'Seen'),
  ]);
  const paid = [book('alice', 'flight gold'), ...arrive('Book', 'Take', 'Taken', 'Take')];
  expect(outcomesOf(...paid, ...reads)).toMatchObject([
    { output: { result: 'booked' } },
    { output: { sold: 100 } },
    { output: { sold: 0 } },
  ]);
});

test('options have their documented defaults, and invalid ones are refused', () => {
  const create = (options: Partial<Parties>) =>
    saga({ agency: 'agency', companies: new Map(), clients: [], sagasMax: 1, ...options });
  expect(create({}).options).toMatchObject({
    fixed: { compensation: 'parallel' },
    changeable: { ticks: documentedTicks },
  });
  expectRefusedOptions(create, [
    [{ sagasMax: 0 }, 'sagasMax'],
    [{ ticks: { retry: 0 } }, 'retry'],
    [{ ticks: { timeout: 0.5 } }, 'timeout'],
  ]);
});
