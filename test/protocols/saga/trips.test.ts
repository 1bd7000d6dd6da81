/** Trips of any items and amounts, and what companies and agency have to remember of them. */
import { expect, test } from 'vitest';
import {
  arrive,
  call,
  copy,
  crash,
  overtake,
  restart,
} from '../../../harness/conformance/moves.ts';
import type { Move } from '../../../harness/conformance/scenario.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { Company } from '../../../impl/saga/company.ts';
import type { Operation, Trip } from '../../../impl/saga/message.ts';
import { saga } from '../../../impl/saga/saga.ts';
import { mapping } from '../../../models/saga/mapping.ts';
import { PlainStage } from '../../stage.ts';

/** One shop with these items, and a bank where Alice has 250. */
function stageWith(items: Readonly<Record<string, number>>): PlainStage {
  const companies = new Map([
    ['shop', new Map(Object.entries(items))],
    ['bank', new Map([['alice', 250]])],
  ]);
  const parties = { agency: 'agency', companies, clients: ['alice', 'bob'], sagasMax: 3 };
  return new PlainStage(createWorld(saga(parties), { strict: true }), mapping);
}

const buy = (client: string, ...trip: Trip): Event =>
  call(client, { type: 'book', trip } satisfies Operation);
const from = (company: string, item: string, amount = 1) => ({ company, item, amount });

function play(stage: PlainStage, ...moves: readonly (Event | Move)[]): void {
  for (const move of moves) {
    const events = typeof move === 'function' ? move(stage.world) : [move];
    for (const event of events) stage.take(event);
  }
}

const companyOf = ({ world }: PlainStage, name: string) =>
  world.nodes.get(name)?.state as Company | undefined;

test('what a company does not have is refused, and no place is made for it', () => {
  const stage = stageWith({ a: 1 });
  stage.take(buy('alice', from('shop', 'toString'), from('bank', 'alice', 10)));
  stage.settle();
  expect(stage.outcomes()).toEqual(['alice {"result":"refused","steps":1}']);
  expect([...(companyOf(stage, 'shop')?.shelf.keys() ?? [])]).toEqual(['a']);
});

test('amounts are counted, and money that is not enough pays for nothing', () => {
  const stage = stageWith({ a: 10 });
  for (const [seats, money] of [
    [4, 200],
    [4, 51],
    [2, 50],
    [5, 1],
  ] as const) {
    stage.take(buy('alice', from('shop', 'a', seats), from('bank', 'alice', money)));
    stage.settle();
  }
  expect(stage.outcomes()).toEqual([
    'alice {"result":"booked","steps":2}',
    'alice {"result":"refused","steps":2}',
    'alice {"result":"booked","steps":2}',
    'alice {"result":"refused","steps":1}',
  ]);
  expect(companyOf(stage, 'shop')?.shelf.get('a')).toEqual({ free: 4, held: 0, sold: 6 });
  expect(companyOf(stage, 'bank')?.shelf.get('alice')).toEqual({ free: 0, held: 0, sold: 250 });
});

test('an invalid option is refused', () => {
  const parties = { agency: 'agency', companies: new Map(), clients: [], sagasMax: 1 };
  expect(() => saga({ ...parties, sagasMax: 0 })).toThrow('sagasMax');
  expect(() => saga({ ...parties, ticks: { timeout: 0.5 } })).toThrow('timeout');
});

test('what a company has forgotten stays forgotten after a crash, and late commands are still known', () => {
  const stage = stageWith({ a: 3 });
  const trip = [from('shop', 'a'), from('bank', 'alice', 5)];
  play(stage, buy('alice', ...trip), ...arrive('Book'), ...copy('Take shop'));
  play(stage, ...arrive('Take shop', 'Taken', 'Take bank', 'Taken', 'Confirm', 'Confirm'));
  play(stage, ...arrive('Closed', 'Closed', 'Ended'), buy('bob', ...trip), ...arrive('Book'));
  play(stage, overtake('Take shop'), crash('shop'), restart('shop'));
  expect(companyOf(stage, 'shop')?.steps.map((step) => step.saga)).toEqual([2]);
  play(stage, ...arrive('Take shop'));
  stage.settle();
  expect(companyOf(stage, 'shop')?.shelf.get('a')).toEqual({ free: 1, held: 0, sold: 2 });
});
