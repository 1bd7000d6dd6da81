/** Equal hashes mean equal ranges, and what differs is found by comparing hashes alone. */
import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import type { Entry } from '../../../impl/dynamo-store/entry.ts';
import {
  childrenOf,
  emptyTree,
  hashAt,
  isLeaf,
  leafAt,
  type MerkleTree,
  withLeafEntry,
} from '../../../impl/dynamo-store/merkle.ts';
import { pieceOf } from '../../../impl/lib/collections/large-map.ts';

const entryOf = (n: number): Entry => ({
  versions: [{ dot: `n1.${n}`, value: `value ${n}` }],
  context: { n1: n },
});
const withKeys = (keys: readonly (readonly [string, number])[], first: MerkleTree = emptyTree) =>
  keys.reduce((entries, [key, n]) => withLeafEntry(entries, key, entryOf(n)), first);

const keys = fc.uniqueArray(fc.tuple(fc.string(), fc.integer({ min: 1, max: 9 })), {
  selector: ([key]) => key,
  maxLength: 40,
});

/** The leaves that differ, by going down where hashes do. */
function differing(one: MerkleTree, other: MerkleTree, path = ''): readonly string[] {
  if (hashAt(one, path) === hashAt(other, path)) return [];
  if (isLeaf(path)) return [path];
  return childrenOf(one, path).flatMap((child) => differing(one, other, child.path));
}

describe('a Merkle tree', () => {
  test.prop([keys])('does not depend on the order in which keys came', (all) => {
    expect(hashAt(withKeys([...all].reverse()), '')).toBe(hashAt(withKeys(all), ''));
  });

  test.prop([keys, fc.string(), fc.integer({ min: 10, max: 20 })])(
    'leads to the one leaf in which a key differs',
    (all, key, n) => {
      const one = withKeys(all);
      const other = withKeys([...all, [key, n]]);
      const leaves = differing(one, other);
      expect(leaves).toHaveLength(1);
      expect(leafAt(other, leaves[0] as string).get(key)).toEqual(entryOf(n));
    },
  );

  test.prop([keys, keys])('has the hashes of its content alone', (all, others) => {
    const left = others.filter(([key]) => !all.some(([known]) => known === key));
    const more = withKeys(left, withKeys(all));
    const back = left.reduce((entries, [key]) => withLeafEntry(entries, key, undefined), more);
    expect(hashAt(back, '')).toBe(hashAt(withKeys(all), ''));
    expect(hashAt(more, '') === hashAt(back, '')).toBe(left.length === 0);
  });

  test('has the hashes of its content alone while a leaf grows large and shrinks again', () => {
    const names = Array.from({ length: 20_000 }, (_, n) => `k${n}`);
    const all = names.filter((key) => pieceOf(key) === 7).map((key) => [key, 1] as const);
    expect(all.length).toBeGreaterThan(50);
    const large = withKeys(all);
    const overwritten = withKeys(
      all.slice(0, 1).map(([key]) => [key, 2]),
      large,
    );
    expect(differing(large, overwritten)).toEqual(['07']);
    let tree = withKeys(all.toReversed(), overwritten);
    for (const [index, [key]] of all.entries()) {
      expect(hashAt(tree, '07')).toBe(hashAt(withKeys(all.slice(index)), '07'));
      tree = withLeafEntry(tree, key, undefined);
    }
  });
});
