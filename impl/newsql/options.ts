/** The options of a cluster, and their defaults. Durations are in ticks. */
import { type ClockOptions, type ClockSettings, clockSettings } from '../clock-sync/options.ts';
import type { Key } from '../lib/transactions/keys.ts';
import type { NodeId } from '../protocol.ts';
import { operationRoom, type RaftOptions } from '../raft/options.ts';

/** A Raft group that stores the keys from `from` up to the next shard's. */
export interface Shard {
  readonly from: Key;
  readonly servers: readonly NodeId[];
}

interface Limits {
  /** How often a client executes a transaction that aborts; default 20. */
  readonly attemptsMax: number;
  /** A client repeats an unanswered request after this time; default 30. */
  readonly retryTicks: number;
  /** How often a leader repeats votes and outcomes, and looks for timeouts; default 20. */
  readonly resendTicks: number;
  /**
   * How long a transaction may take to prepare at a shard, and a coordinator waits for votes;
   * default 200.
   */
  readonly timeoutTicks: number;
  /** How many versions of a key are kept; default 16. A read of an older snapshot starts again. */
  readonly versionsMax: number;
  /**
   * The size of a transaction's keys and values at one shard; default 256 KiB, or what fits into
   * Raft's log.
   */
  readonly workBytesMax: number;
  /** The size of the rows that one shard returns for a transaction; default 4 MiB. */
  readonly rowsBytesMax: number;
}

export interface NewSqlOptions extends Partial<Limits> {
  /** In the order of their keys. The first begins at the empty key. */
  readonly shards: readonly Shard[];
  readonly clients: readonly NodeId[];
  readonly clock: ClockOptions;
  readonly raft?: Omit<RaftOptions, 'servers' | 'clients'>;
}

export interface Settings extends Limits {
  readonly shards: readonly Shard[];
  readonly clock: ClockSettings;
}

const defaults = {
  attemptsMax: 20,
  retryTicks: 30,
  resendTicks: 20,
  timeoutTicks: 200,
  versionsMax: 16,
  workBytesMax: 1 << 18,
  rowsBytesMax: 1 << 22,
} satisfies Limits;

/** Throws RangeError if an option is out of range. */
export function settingsOf({ shards, clients, clock, raft, ...given }: NewSqlOptions): Settings {
  const limits = { ...defaults, ...given };
  for (const [name, value] of Object.entries(limits)) {
    if (!Number.isSafeInteger(value) || value < 1)
      throw new RangeError(`${name} must be a whole number, and at least 1`);
  }
  const isOrdered = shards
    .slice(1)
    .every(({ from }, index) => (shards[index] as Shard).from < from);
  if (shards[0]?.from !== '' || !isOrdered)
    throw new RangeError('shards must begin at the empty key, and be in the order of their keys');
  const servers = shards.flatMap((shard) => shard.servers);
  const nodes = [...servers, ...clients, ...clock.timeServers];
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have the same name');
  const workBytesMax = Math.min(limits.workBytesMax, operationRoom({ ...raft, servers, clients }));
  return { ...limits, workBytesMax, shards, clock: clockSettings(clock) };
}
