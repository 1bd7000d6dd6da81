/**
 * The rules that keep a race from leaving a trace: a request is repeated only if its effects can be
 * undone, the service's listeners hear nothing, and the last restore is verified.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { lasting } from '../../services/databases/checksums.ts';
import { Refusal } from '../../services/databases/server.ts';
import type { DatabaseProxy } from '../proxy.ts';
import type { Adapter, Saved, Statement } from './adapter.ts';

/** The time that a server gets to come back, if it cannot be reached for the last restore. */
const restartMillis = 20_000;
const reconnectMillis = 250;
/**
 * The size limit of a changed table, in characters of JSON, since such a table is rewritten and
 * compared for each schedule. A byte of binary data counts as two characters.
 */
const tableLengthMax = 64e6;

/** The database, other than the adapter's, that this statement may change. */
export function otherDatabaseOf(adapter: Adapter, statement: Statement): string | undefined {
  if (!statement.mayWrite) return undefined;
  const named = [statement.database, ...(adapter.namedDatabases?.(statement) ?? [])];
  return named.find((name) => name !== undefined && name !== adapter.database);
}

/** Throws a Refusal if a request has had an effect that a restore does not undo. */
export function requireUndoable(
  adapter: Adapter,
  [before, after]: readonly [Saved, Saved],
  statements: readonly { readonly statement: Statement }[],
  changed: Iterable<string>,
): void {
  const texts = statements.map(({ statement }) => statement.text!);
  const effect = adapter.lastingEffect?.(before, after);
  if (effect !== undefined) throw new Refusal(effect);
  for (const { statement } of statements) {
    const other = otherDatabaseOf(adapter, statement);
    if (other !== undefined) throw new Refusal(`it writes to the database ${other}`);
    const reason = lasting(adapter.lastingEffectOf(statement, texts));
    if (reason !== undefined) throw new Refusal(reason);
  }
  for (const table of changed) {
    const lengths = (after.tables[table] ?? []).map((row) => JSON.stringify(row).length);
    if (lengths.reduce((sum, length) => sum + length, 0) > tableLengthMax)
      throw new Refusal(`it changes ${table}, which is too large to be put back for each schedule`);
  }
}

/**
 * Starts or stops withholding notifications. It waits for the wires' round trips, so that the
 * change does not apply to a notification that was sent before this call.
 */
async function setMuted(adapter: Adapter, proxy: DatabaseProxy, isMuted: boolean): Promise<void> {
  await proxy.connectionsTo(adapter).ask((wire) => wire.setMuted?.(adapter.database, isMuted));
}

/**
 * Withholds notifications from the service until `unmuteListeners`. Throws a Refusal if a listener
 * reads a log of changes, because it could resume from before the race.
 */
export async function muteListeners(adapter: Adapter, proxy: DatabaseProxy): Promise<void> {
  const stream = await adapter.changeStream?.();
  if (stream !== undefined)
    throw new Refusal(`${stream} is in use, and would report the repetitions and the restore`);
  await setMuted(adapter, proxy, true);
}

export const unmuteListeners = (adapter: Adapter, proxy: DatabaseProxy): Promise<void> =>
  setMuted(adapter, proxy, false);

/** Waits until the server accepts a new connection, or until `restartMillis` have passed. */
async function awaitServer(adapter: Adapter): Promise<void> {
  const deadline = performance.now() + restartMillis;
  while (performance.now() < deadline) {
    try {
      return void (await adapter.reconnect());
    } catch {
      await sleep(reconnectMillis);
    }
  }
}

/**
 * Restores a state that was rehearsed, and throws unless the server's checksums are those of the
 * rehearsal. The second attempt has a new connection, since the server may have restarted.
 */
export async function putBack(adapter: Adapter, state: Saved): Promise<void> {
  const attempt = async (): Promise<void> => {
    await adapter.restore(state);
    await adapter.reorder?.(state).catch(() => {});
    await adapter.verify(state);
  };
  await attempt().catch(() => awaitServer(adapter).then(attempt));
}
