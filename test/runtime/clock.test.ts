/** The time that the program of a real node reads. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Program, Time } from '../../impl/protocol.ts';
import { readJournal } from '../../impl/runtime/journal.ts';
import { openNode, type RealNode } from '../../impl/runtime/node.ts';

const program: Program<readonly Time[]> = {
  start: (_self, _records, _files, now: Time) => ({
    state: [{ ...now }],
    effects: [{ kind: 'setTimer', timer: 'once', ticks: 5 }],
  }),
  receive: () => undefined,
  timeout: (times, _timer, now: Time) => ({ state: [...times, now], effects: [] }),
};

function starter(readsClock: boolean, onHalt: (reason: string) => void = () => {}) {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-clock-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const protocol = { name: 'clock', nodes: ['a'], clients: [], readsClock, program: () => program };
  const options = { protocol, self: 'a', folder, cluster: 'test', tickMillis: 2, onHalt };
  const start = async (): Promise<RealNode> => {
    const node = await openNode({ ...options, keepsJournal: true });
    onTestFinished(() => node.close());
    node.start(new Map());
    return node;
  };
  return { folder, start };
}

test('timers run on the monotonic clock, the wall clock survives a restart, and the journal has both', async () => {
  const { folder, start } = starter(true);
  const times: Time[] = [];
  for (const _life of [1, 2]) {
    const node = await start();
    await vi.waitFor(() => expect(node.state).toHaveLength(2), { timeout: 10_000 });
    times.push(...(node.state as Time[]));
    node.close();
  }
  const [first, fired, restarted] = times as [Time, Time, Time];
  expect(first).toEqual({ monotonic: 0, wall: 0 });
  expect(fired.monotonic).toBeGreaterThanOrEqual(5);
  expect(restarted.monotonic).toBe(0);
  expect(restarted.wall).toBeGreaterThanOrEqual(fired.wall);
  expect(readJournal(folder).map(({ now }) => now)).toEqual(times);
});

test('a program that reads the time without declaring it halts', async () => {
  const onHalt = vi.fn();
  await starter(false, onHalt).start();
  expect(onHalt).toHaveBeenCalledWith(expect.stringContaining('`readsClock: true`'));
});
