/** Write-back and its losses, jitter, and the options. */
import { expect, test } from 'vitest';
import { apply, applyAll } from '../../../harness/simulation/apply.ts';
import { openOperations } from '../../../harness/simulation/history.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { RecordedOperation, World } from '../../../harness/simulation/world.ts';
import { localCache } from '../../../impl/local-cache/local-cache.ts';
import type { Operation, Output } from '../../../impl/local-cache/message.ts';
import { defaultTuning } from '../../../impl/local-cache/options.ts';
import { lifetimeOf } from '../../../impl/local-cache/process-state.ts';
import { freshReads } from '../../../models/local-cache/condition.ts';
import { cluster, replayed } from '../../../models/local-cache/scopes.ts';

type Turn = readonly [client: string, operation: Operation] | 'restart';

/**
 * Each call ends before the next one begins. `restart` is that of p1, which Alice and Carol use.
 */
function play(turns: readonly Turn[]): World {
  return turns.reduce(
    (world, turn) => {
      if (turn === 'restart')
        return applyAll(world, [
          { type: 'crash', node: 'p1' },
          { type: 'restart', node: 'p1' },
        ]).world;
      const called = apply(world, { type: 'call', node: turn[0], operation: turn[1] }) as World;
      return settle(called, { until: (now) => openOperations(now).length === 0 }).world;
    },
    createWorld(cluster({ ...replayed, settings: { ...replayed.settings, policy: 'write-back' } })),
  );
}

const outputOf = ({ outcome }: RecordedOperation) => (outcome as { output: Output }).output;
const judge = (world: World) => freshReads.judge({ world, steps: [] });

const get: Turn = ['alice', { type: 'get', key: 'x' }];
const flush: Turn = ['alice', { type: 'flush' }];
const put = (value: number): Turn => ['alice', { type: 'put', key: 'x', value }];

test('write-back loses a write in a crash, and the epoch of the next flush shows it', () => {
  const world = play([put(1), get, 'restart', flush, get]);
  expect(world.history.map(outputOf)).toEqual([
    { epoch: 0, durable: false },
    { epoch: 0, value: 1 },
    { epoch: 1, durable: true },
    { epoch: 1, value: null },
  ]);
  expect(judge(world).verdict).toBe('ok');
});

test('write-back stores only the last of several writes, and a flushed one survives a crash', () => {
  const world = play([put(1), put(2), put(3), flush, 'restart', get]);
  expect(world.nodes.get('db')?.records).toMatchObject([{ writes: [['x', 3]] }]);
  const read = world.history.at(-1) as RecordedOperation;
  expect(outputOf(read).value).toBe(3);
  const outcome = { type: 'ok', output: { epoch: 1, value: 2 } } as const;
  const history = world.history.with(-1, { ...read, outcome });
  expect(judge({ ...world, history })).toMatchObject({ broken: 'ReadYourWrites' });
});

test('jitter spreads the lifetimes of keys, and of one key in different processes, below the TTL', () => {
  const settings = { ...replayed.settings, ...defaultTuning };
  const names = Array.from({ length: 100 }, (_, n) => `name ${n}`);
  const ofKeys = names.map((key) => lifetimeOf(settings, 'p1', [key, 1]));
  const ofProcesses = names.map((process) => lifetimeOf(settings, process, ['x', 1]));
  for (const lifetimes of [ofKeys, ofProcesses]) {
    expect(new Set(lifetimes).size).toBeGreaterThan(80);
    expect(lifetimes.every((ticks) => ticks >= 5400 && ticks <= 6000)).toBe(true);
  }
});

test.each([
  [{ processes: [] }, /processes/],
  [{ processes: ['alice'] }, /distinct/],
  [{ policy: 'write-around' as never }, /policy/],
  [{ capacity: 0 }, /capacity/],
  [{ jitterTicks: 40 }, /jitterTicks/],
  [{ refreshTicks: -1 }, /refreshTicks/],
  [{ negativeTicks: 41 }, /negativeTicks/],
  [{ dirtyMax: 129 }, /dirtyMax/],
])('the options %j are refused', (options, cause) => {
  expect(() => localCache({ ...replayed.settings, ...options })).toThrow(cause);
});
