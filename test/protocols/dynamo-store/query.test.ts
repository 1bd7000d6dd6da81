/** Item keys, and scans of a partition page by page. */
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { createWorld } from '../../../harness/simulation/start.ts';
import { dynamoStore } from '../../../impl/dynamo-store/dynamo-store.ts';
import { hasSortKey, itemKey, partitionOf } from '../../../impl/dynamo-store/items.ts';
import type { Listing } from '../../../impl/dynamo-store/message.ts';
import { mapping } from '../../../models/dynamo-store/mapping.ts';
import { put } from '../../../models/dynamo-store/workload.ts';
import { PlainStage } from '../../stage.ts';

const text = fc.string({ unit: fc.constantFrom('a', ':', '1', '\0', '\ud83d'), maxLength: 12 });

test.prop([text, text, text, text], { seed: 45 })(
  'an item key gives back its partition key, and orders the items of one partition',
  (partition, other, sort, otherSort) => {
    const key = itemKey(partition, sort);
    expect([partitionOf(key), partitionOf(partition)]).toEqual([partition, partition]);
    expect([hasSortKey(key), hasSortKey(partition)]).toEqual([true, false]);
    expect(key < itemKey(partition, otherSort)).toBe(sort < otherSort);
    expect(key.startsWith(itemKey(other, ''))).toBe(partition === other);
  },
);

const store = dynamoStore({ replicas: ['n1', 'n2', 'n3'], clients: ['alice'], compares: false });

function storing(items: readonly (readonly [sort: string, value: string | null])[]): PlainStage {
  const stage = new PlainStage(createWorld(store), mapping);
  for (const [sort, value] of items) {
    stage.take(put('alice', value, { key: 'cart', sort, strong: true }));
    stage.settle();
  }
  return stage;
}

/** The sort keys of each listing. */
function scan(stage: PlainStage, range: object): readonly (readonly string[])[] {
  const pages: string[][] = [];
  for (let start = {}; ; ) {
    const operation = { type: 'query', key: 'cart', ...range, ...start };
    expect(store.validateOperation?.(operation, 'alice')).toBeUndefined();
    stage.take({ type: 'call', node: 'alice', operation });
    const outcome = stage.settle().world.history.at(-1)?.outcome;
    const { output } = outcome as { readonly output: Listing };
    pages.push(output.items.map(({ sort }) => sort));
    if (output.next === null) return pages;
    start = { from: output.next };
  }
}

test('a scan lists each live item of its range once, in order', () => {
  const sorts = [
    '',
    '\0',
    'a',
    'a\0',
    'z'.repeat(2 ** 14),
    ...Array.from({ length: 40 }, (_, n) => `${n}`),
  ];
  const deleted = ['1', '10', '11', '12'];
  const stage = storing([
    ...sorts.map((sort) => [sort, 'v'] as const),
    ...deleted.map((sort) => [sort, null] as const),
  ]);
  const live = sorts.filter((sort) => !deleted.includes(sort)).sort();
  expect(scan(stage, {})).toEqual([live]);
  expect(scan(stage, { limit: 3 }).flat()).toEqual(live);
  expect(scan(stage, { from: '7', to: 'a\0', limit: 1 }).flat()).toEqual(['7', '8', '9', 'a']);
});

test('a listing of large items fits into a frame', () => {
  const stage = storing([...'abcdef'].map((sort) => [sort, 'v'.repeat(2 ** 20)]));
  expect(scan(stage, {})).toEqual([[...'abcd'], [...'ef']]);
});

test('a partition key cannot pass for an item key', () => {
  const operation = { type: 'get', key: itemKey('cart', 'milk') };
  expect(store.validateOperation?.(operation, 'alice')).toMatch(/reserved prefix/);
});
