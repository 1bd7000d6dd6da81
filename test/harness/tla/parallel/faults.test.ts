import { expect, test } from 'vitest';
import { check } from '../../../../harness/tla/check.ts';
import { Lane, Status } from '../../../../harness/tla/parallel/lane.ts';
import type { Opening } from '../../../../harness/tla/parallel/pool.ts';
import type { Threads } from '../../../../harness/tla/parallel/threads.ts';
import { growingMemory, ValueStore } from '../../../../harness/tla/parallel/value-store.ts';
import { counts, load } from '../run.ts';

const body = `EXTENDS Naturals VARIABLES x, y
Init == x = 0 /\\ y = 0
Next == (x' = (x + 1) % 30 /\\ y' = y) \\/ (y' = (y + 1) % 30 /\\ x' = x)`;

/**
 * Searches with one worker that `behave` plays. Each reading of the clock takes 50 ms, so the
 * worker starts early.
 */
function searchWith(behave: (lane: Lane) => void, message?: string) {
  const threads: Threads = {
    workers: 2,
    connect(_, opening) {
      behave(new Lane((opening as Opening).lane));
      return { send: () => undefined, receive: () => message };
    },
  };
  let now = 0;
  const outcome = check(load(body, 'INIT Init NEXT Next'), { threads, clock: () => (now += 50) });
  expect(counts(outcome)).toBe('900 1801 59');
  expect(outcome).toMatchObject({ verdict: 'ok', parallel: { delegated: 0 } });
  return outcome;
}

test('the main thread runs the batches of a worker that hangs or dies', () => {
  expect(searchWith((lane) => lane.advanceTo(Status.ready)).remarks).toBeUndefined();
});

test('a worker that never starts is reported', () => {
  expect(searchWith(() => undefined).remarks).toEqual([
    'the search fell back to one worker, because no other thread started',
  ]);
});

test('a worker that leaves is reported', () => {
  const outcome = searchWith((lane) => lane.advanceTo(Status.closed), 'the heap is full');
  expect(outcome.remarks).toEqual(['a worker left the search, because the heap is full']);
});

test('a short search starts no thread', () => {
  const threads: Threads = { workers: 2, connect: () => expect.unreachable() };
  const outcome = check(load(body, 'INIT Init NEXT Next'), { threads, clock: () => 0 });
  expect(counts(outcome)).toBe('900 1801 59');
});

test('two users of a value store agree on every id while its memory grows', () => {
  const memory = growingMemory();
  const one = new ValueStore(memory);
  const other = new ValueStore(memory);
  const before = memory.buffer.byteLength;
  const count = 200_000;
  const items = new Int32Array(16);
  const enter = (store: ValueStore, i: number) => store.enter(i % 2, items.fill(i >> 1), 0, 16);
  const ids = Array.from({ length: count }, (_, i) => enter(one, i));
  expect(memory.buffer.byteLength).toBeGreaterThan(before);
  expect(new Set(ids).size).toBe(count);
  expect(ids.every((id, i) => other.itemOf(id, 15) === i >> 1 && enter(other, i) === id)).toBe(
    true,
  );
});
