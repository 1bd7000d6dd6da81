/** The broker's condition rejects broken runs, the next stronger one fails, and invalid options are refused. */

import { expect, test } from 'vitest';
import {
  arrive,
  type Condition,
  createWorld,
  type Event,
  type Move,
  played,
  timer,
  type World,
} from '../../../harness/model-api.ts';
import { brokerProgram } from '../../../impl/message-broker/broker.ts';
import type { Broker } from '../../../impl/message-broker/broker-state.ts';
import type { BrokerRecord } from '../../../impl/message-broker/message.ts';
import { messageBroker } from '../../../impl/message-broker/message-broker.ts';
import { atLeastOnce, exactlyOnce } from '../../../models/message-broker/condition.ts';
import { logOf } from '../../../models/message-broker/log.ts';
import { replayed } from '../../../models/message-broker/scopes.ts';
import { append, send } from '../../../models/message-broker/workload.ts';

function play(...moves: readonly (Event | Move)[]): World {
  const run = played(createWorld(replayed, {}), moves);
  if (typeof run === 'string') throw new Error(run);
  return run.world;
}

function brokenIn(world: World, condition: Condition = atLeastOnce): string {
  const verdict = condition.judge({ world, steps: [] });
  return verdict.verdict === 'violation' ? verdict.broken : verdict.verdict;
}

const sends = ['a', 'b'].flatMap((body) => [send('alice', body), ...arrive('Send', 'Sent')]);
const appends = ['a', 'b'].flatMap((body) => [
  append('alice', body),
  ...arrive('Append', 'Appended'),
]);

/** The verdict after the moves, if these nodes had written other records. */
function wrote(world: World, records: Readonly<Record<string, readonly object[]>>): string {
  const nodes = [...world.nodes].map(
    ([name, node]) => [name, { ...node, records: records[name] ?? node.records }] as const,
  );
  return brokenIn({ ...world, nodes: new Map(nodes) });
}

const step = (type: string, number: number, receipt = number) => ({
  type,
  queue: 'jobs',
  number,
  receipt,
});

test('a message is processed at least once, but not exactly once', () => {
  const world = play(
    ...sends,
    ...arrive('Receive dave', 'Deliver dave'),
    timer('broker', '1 jobs'),
    ...arrive('Receive erin', 'Deliver erin'),
    timer('dave', 'work'),
    timer('erin', 'work'),
  );
  expect([brokenIn(world), brokenIn(world, exactlyOnce)]).toEqual(['ok', 'at most once']);
});

test('the condition rejects a queue that loses, repeats or reorders messages', () => {
  const world = play(...sends);
  const log = logOf(world);
  const after = (...more: readonly object[]) => wrote(world, { broker: [...log, ...more] });
  expect(after()).toBe('ok');
  expect(wrote(world, { broker: log.slice(0, 1) })).toBe('durable');
  expect(wrote(world, { broker: log.toReversed() })).toBe('in order');
  expect(after(...log)).toBe('stored once');
  expect(after(step('received', 2))).toBe('in order');
  expect(after(step('received', 1), step('acknowledged', 1))).toBe('at least once');
  const twice = [step('received', 1), step('returned', 1), step('received', 1, 2)];
  expect(after(...twice, step('acknowledged', 1))).toBe('newest receipt');
  expect(after(...twice, step('returned', 1), step('received', 1, 3))).toBe('attempts');
});

test('the condition rejects a consumer group that skips or invents a message', () => {
  const world = play(...appends);
  const [first, second] = logOf(world).map((record) => ({ ...record, type: 'consumed' }));
  expect(wrote(world, { grace: [{ ...first }, { ...second }] })).toBe('ok');
  expect(wrote(world, { grace: [{ ...second }] })).toBe('in order');
  expect(wrote(world, { grace: [{ ...first, body: 'b' }] })).toBe('as sent');
  const shifted = logOf(world).map((record, index) => ({ ...record, offset: index + 1 }));
  expect(wrote(world, { broker: shifted })).toBe('durable');
});

test('a snapshot without topics and groups still opens', () => {
  const world = play(...sends);
  const state = world.nodes.get('broker')?.state as Broker;
  const program = brokerProgram(state.setting);
  const [{ topics: _, groups: __, ...old }] = program.compacted(
    'broker',
    logOf(world),
  ) as unknown as [Broker];
  expect(program.start('broker', [old as unknown as BrokerRecord], new Map()).state).toEqual(state);
});

test.each([
  [{ receivesMax: 0 }, 'receivesMax'],
  [{ quota: 0.5 }, 'quota'],
  [{ partitions: 0 }, 'partitions'],
  [{ ticks: { session: 0 } }, 'session'],
  [{ weights: new Map([['a', 0]]) }, 'weight'],
  [{ producers: ['broker'] }, 'two nodes have one name'],
  [{ members: new Map([['grace', 'billing']]) }, 'no subscription'],
])('an invalid option is refused: %j', (option, cause) => {
  const valid = { broker: 'broker', producers: [], consumers: new Map(), receivesMax: 1, quota: 1 };
  expect(() => messageBroker({ ...valid, ...option })).toThrow(cause);
});
