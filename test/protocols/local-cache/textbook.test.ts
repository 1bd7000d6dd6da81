import { expect, test } from 'vitest';
import { arrive, createWorld, played, type World, work } from '../../../harness/model-api.ts';
import type { RecordedOperation } from '../../../harness/simulation/world.ts';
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

/** In a script, `a read` is a call, `a 1` returns a version, and `tick` and `ttl` pass time. */
function judged(script: string): true | string {
  const history: RecordedOperation[] = [];
  let at = 0;
  for (const [time, step] of script.split(', ').entries()) {
    const [process = '', word] = step.split(' ');
    if (step === 'ttl') at += ttlTicks;
    else if (step === 'tick') at += 1;
    else if (word === 'read' || word === 'write')
      history.push({ process, operation: { type: word, key: 'x', at }, invoke: time });
    else {
      const open = history.findLastIndex((each) => each.process === process);
      const outcome = { type: 'ok', output: Number(word) } as const;
      history[open] = { ...history[open]!, return: time, outcome };
    }
  }
  const world = { ...createWorld(textbookLocalCache([], ['x'])), history };
  return boundedStaleness(ttlTicks).judge({ world, steps: [] });
}

const write = 'db write, db 2';

test.each([
  ['is still open', `a read, ${write}, ttl, b read, b 1`],
  ['returns the same version', `a read, ${write}, ttl, b read, a 1, b 1`],
  ['follows an earlier load', `c read, a read, ${write}, c 1, ttl, b read, b 1`],
  ['a third read shares too', `a read, ${write}, ttl, c read, b read, c 1, b 1`],
])('a stale read is excused by the load of a read that %s', (_, script) => {
  expect(judged(script)).toBe(true);
});

test.each([
  ['has returned before', `a read, ${write}, ttl, a 1, b read, b 1`],
  ['began after the write', `${write}, tick, a read, ttl, b read, b 1`],
  ['returns another version', `a read, ${write}, ttl, b read, b 1, a 2`],
  ['a later read has overtaken', `a read, ${write}, ttl, c read, c 1, b read, b 1`],
  ['a newer version has overtaken', `a read, c read, ${write}, c 2, ttl, b read, b 1`],
])('a stale read is not excused by a read that %s', (_, script) => {
  expect(judged(script)).toContain('returned version 1, which was replaced');
});
