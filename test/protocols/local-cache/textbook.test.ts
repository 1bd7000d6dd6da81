/** The textbook specification permits every eviction policy, so this test pins the code's. */
import { expect, test } from 'vitest';
import { createWorld, played, type World, work } from '../../../harness/model-api.ts';
import { type Cache, textbookLocalCache } from '../../../impl/local-cache/textbook.ts';
import { callNow } from '../../../models/lib/bounded-staleness.ts';
import { recoveredState } from '../../../models/lib/recovered-state.ts';

test('a full cache evicts the entry that was used least recently, and not the oldest', () => {
  const reads = ['x', 'y', 'x', 'z'].flatMap((key) => [
    callNow('alice', 'read', key),
    work('alice', 'cache', 'db'),
  ]);
  const first = createWorld(textbookLocalCache(['alice'], ['x', 'y', 'z']));
  const { world } = played(first, reads) as { world: World };
  expect(recoveredState<Cache>(world, 'cache').entries.map(({ key }) => key)).toEqual(['x', 'z']);
});
