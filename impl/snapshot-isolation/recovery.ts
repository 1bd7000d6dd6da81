/** Recovery replays the log. Uncommitted transactions are lost. */
import { sortedMap } from '../lib/collections/sorted-map.ts';
import { numberOf, sessionOf } from '../lib/transactions/names.ts';
import type { Checkpoint, LogRecord, Session, Store, StoreStep } from './store.ts';
import type { Chain, Version } from './versions.ts';

const noCheckpoint: Checkpoint = { type: 'checkpoint', clock: 0, versions: [], sessions: [] };

/**
 * There are no snapshots: of each key the last version is enough. A session remembers its last
 * commit, so that a repeated `Commit` gets the right answer.
 * @spec SnapshotIsolation!Restart
 */
export function restart(records: readonly LogRecord[]): StoreStep {
  const configured = records.find((record) => record.type === 'mode');
  const commits = records.filter((record) => record.type === 'commit');
  const checkpoint = records.find((record) => record.type === 'checkpoint') ?? noCheckpoint;
  const chains = new Map<string, Chain>(
    checkpoint.versions.map(([key, ts, value]) => [key, [{ ts, out: 0, value }]]),
  );
  const sessions = new Map<string, Session>(
    checkpoint.sessions.map(([name, number]) => [name, { number, end: 'committed' }]),
  );
  for (const [index, { tx, writes }] of commits.entries()) {
    sessions.set(sessionOf(tx), { number: numberOf(tx), end: 'committed' });
    for (const [key, value] of writes)
      chains.set(key, [{ ts: checkpoint.clock + index + 1, out: 0, value }]);
  }
  const state: Store = {
    mode: configured?.mode ?? null,
    clock: checkpoint.clock + commits.length,
    pending: [],
    chains: sortedMap(chains),
    superseded: new Map(),
    outConflictKeys: new Set(),
    oldReads: { keys: new Map(), ranges: new Map() },
    transactions: new Map(),
    sessions: sortedMap(sessions),
  };
  return { state, effects: [] };
}

/** The mode, and one checkpoint for all commits. */
export function compacted(records: readonly LogRecord[]): readonly LogRecord[] {
  const { clock, chains, sessions } = restart(records).state;
  if (clock === 0) return records;
  const versions = [...chains].map(([key, chain]) => {
    const { ts, value } = chain[0] as Version;
    return [key, ts, value] as const;
  });
  const numbers = [...sessions].map(([name, { number }]) => [name, number] as const);
  return [
    ...records.filter(({ type }) => type === 'mode'),
    { type: 'checkpoint', clock, versions, sessions: numbers },
  ];
}
