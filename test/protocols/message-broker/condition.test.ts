/** The broker's condition rejects broken runs, and the next stronger one fails. */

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
import { atLeastOnce, exactlyOnce } from '../../../models/message-broker/condition.ts';
import { appendedIn, logOf } from '../../../models/message-broker/log.ts';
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
  expect(wrote(world, { broker: log.slice(0, -1) })).toBe('durable');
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
  const [first, second] = appendedIn(world).map((record) => ({ ...record, type: 'consumed' }));
  expect(wrote(world, { grace: [{ ...first }, { ...second }] })).toBe('ok');
  expect(wrote(world, { grace: [{ ...second }] })).toBe('in order');
  expect(wrote(world, { grace: [{ ...first, body: 'b' }] })).toBe('as sent');
  const shifted = appendedIn(world).map((record, index) => ({ ...record, offset: index + 1 }));
  expect(wrote(world, { broker: shifted })).toBe('durable');
});
