import v8 from 'node:v8';
import { onTestFinished, vi } from 'vitest';
import type { Adapter, Statement } from '../../../concurrent/race/databases/adapter.ts';
import { adapterFor } from '../../../concurrent/race/databases/adapters.ts';
import { putBack } from '../../../concurrent/race/databases/undo.ts';

type Change = () => Promise<unknown>;

export function open(database: string): Adapter {
  const adapter = adapterFor(database);
  onTestFinished(adapter.release);
  return adapter;
}

export async function rehearsed(database: string) {
  const adapter = open(database);
  const state = await adapter.save();
  await adapter.rehearse(state);
  return { adapter, state };
}

/** Does what a race does, with `change` for its repetitions. */
export async function undo(database: string, change: Change): Promise<void> {
  const { adapter, state } = await rehearsed(database);
  const locked = (action: () => Promise<void>) => adapter.sharing?.exclusively(action) ?? action();
  await locked(() => adapter.restore(state, true));
  await change();
  await putBack(
    {
      ...adapter,
      restore: (to) => locked(() => adapter.restore(to)),
      reorder: (to) => locked(async () => adapter.reorder?.(to)),
      verify: (to) => locked(() => adapter.verify(to)),
    },
    state,
  );
}

export async function lastingEffectOf(
  database: string,
  change: Change,
): Promise<string | undefined> {
  const adapter = open(database);
  const before = await adapter.save();
  await adapter.release();
  await change();
  return adapter.lastingEffect!(before, await adapter.save());
}

/** What keeps a repetition's statement from being sent, if its original has sent these texts. */
export async function obstacleIn(database: string, text: string, original: readonly string[] = []) {
  const adapter = open(database);
  await adapter.indirections();
  return adapter.lastingEffectOf(writing(text), original);
}

export const writing = (text: string): Statement => ({
  bytes: Buffer.of(),
  text,
  mayWrite: true,
  database: undefined,
});

/** Whether a later save returns the very rows of `untouched` again, and new rows of `changed`. */
export async function savesOnlyChanges(database: string, change: Change): Promise<boolean> {
  const adapter = open(database);
  const before = (await adapter.save()).tables;
  await adapter.release();
  await change();
  const after = (await adapter.save()).tables;
  return (
    after.untouched!.length > 0 &&
    after.untouched === before.untouched &&
    after.changed!.length === 1
  );
}

export const twoTables = 'create table changed (n int); create table untouched as select 1 as n';

/** A heap with which the limit on a database's size is 1 MB. */
export function useSmallHeap(): void {
  const real = v8.getHeapStatistics();
  const spy = vi
    .spyOn(v8, 'getHeapStatistics')
    .mockReturnValue({ ...real, heap_size_limit: 20 << 20 });
  onTestFinished(() => spy.mockRestore());
}
