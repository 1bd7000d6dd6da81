/** The condition rejects broken runs, and the next stronger one fails in a generated history. */

import { expect, test } from 'vitest';
import { createWorld, played, timer, type World, work } from '../../../harness/model-api.ts';
import { exactlyOnce, exactlyOnceInOneOrder } from '../../../models/outbox-inbox/condition.ts';
import { model } from '../../../models/outbox-inbox/model.ts';
import { replayed } from '../../../models/outbox-inbox/scopes.ts';
import { change } from '../../../models/outbox-inbox/workload.ts';
import { brokenByChance } from '../../generated-history.ts';

const deliverAll = work(...replayed.nodes);
const { world } = played(
  createWorld(replayed, {}),
  ['a', 'b'].flatMap((value) => [
    change('alice', 'o1', value),
    deliverAll,
    timer('shop', 'o1'),
    timer('relay1', 'poll'),
    deliverAll,
  ]),
) as { world: World };

type Edit = (records: readonly unknown[]) => readonly unknown[];

/** The verdict on two changes of one order, if these databases had other records. */
function verdictWith(edits: Readonly<Record<string, Edit>>): string {
  const nodes = [...world.nodes].map(
    ([name, node]) =>
      [name, { ...node, records: edits[name]?.(node.records) ?? node.records }] as const,
  );
  const verdict = exactlyOnce.judge({ world: { ...world, nodes: new Map(nodes) }, steps: [] });
  return verdict.verdict === 'violation' ? verdict.broken : verdict.verdict;
}

const reversed: Edit = (records) => records.toReversed();
const ghost = { type: 'applied', event: { number: 3, order: 'o1', version: 3, value: 'c' } };

test('the condition rejects a change that is lost, repeated, invented or reordered', () => {
  expect(verdictWith({})).toBe('ok');
  expect(verdictWith({ shop: () => [] })).toBe('durable');
  expect(verdictWith({ warehouse: (records) => [...records, ...records] })).toBe('at most once');
  expect(verdictWith({ warehouse: (records) => [...records, ghost] })).toBe('no ghosts');
  expect(verdictWith({ warehouse: reversed })).toBe('in order');
  expect(verdictWith({ warehouse: reversed, shop: reversed })).toBe('in order');
});

test('changes of different orders may be applied in another order than they were made', () => {
  expect(brokenByChance(model.replay, exactlyOnceInOneOrder)).toBe('in order');
});
