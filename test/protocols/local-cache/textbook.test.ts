import { expect, test } from 'vitest';
import { arrive, createWorld, played, type World, work } from '../../../harness/model-api.ts';
import { type Cache, textbookLocalCache, ttlTicks } from '../../../impl/local-cache/textbook.ts';
import {
  boundedStaleness,
  callNow,
  elapse,
  versionsRead,
} from '../../../models/lib/bounded-staleness.ts';
import { recoveredState } from '../../../models/lib/recovered-state.ts';

// The textbook specification permits every eviction policy, so this test pins the code's.
test('a full cache evicts the entry that was used least recently, and not the oldest', () => {
  const reads = ['x', 'y', 'x', 'z'].flatMap((key) => [
    callNow('alice', 'read', key),
    work('alice', 'cache', 'db'),
  ]);
  const first = createWorld(textbookLocalCache(['alice'], ['x', 'y', 'z']));
  const { world } = played(first, reads) as { world: World };
  expect(recoveredState<Cache>(world, 'cache').entries.map(({ key }) => key)).toEqual(['x', 'z']);
});

test('a read may share an old load with a read that has not returned yet', () => {
  const run = played(createWorld(textbookLocalCache(['alice', 'bob'], ['x'])), [
    callNow('alice', 'read', 'x'),
    ...arrive('Read alice', 'Load'),
    callNow('db', 'write', 'x'),
    elapse(ttlTicks),
    callNow('bob', 'read', 'x'),
    ...arrive('Read bob', 'Row'),
    work('bob', 'cache'),
  ]);
  if (typeof run === 'string') throw new Error(run);
  expect(versionsRead(run)).toBe('1');
  expect(boundedStaleness(ttlTicks).judge(run)).toBe(true);
  expect(run.world.history.filter(({ outcome }) => outcome === undefined)).toHaveLength(1);
});
