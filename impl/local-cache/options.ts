/** The layout of the application, and the policy, limits and timeouts of its caches. */
import { checkPositive } from '../lib/validation/options.ts';
import type { NodeId } from '../protocol.ts';

/**
 * - `cache-aside`: a write goes to the database, and then removes the entry.
 * - `write-through`: a write goes to the database, and then replaces the entry.
 * - `write-back`: a write is acknowledged from memory, and goes to the database later.
 */
export const policies = ['cache-aside', 'write-through', 'write-back'] as const;

export type Policy = (typeof policies)[number];

export interface Layout {
  readonly database: NodeId;
  /** Each has a cache of its own. */
  readonly processes: readonly NodeId[];
  /** The n-th client uses the n-th process, counted cyclically. */
  readonly clients: readonly NodeId[];
}

export interface Tuning {
  readonly policy: Policy;
  /** The number of entries in a cache. */
  readonly capacity: number;
  /** The longest lifetime of a value. */
  readonly ttlTicks: number;
  /** Each key's lifetime is shorter by up to this much. It may be 0. */
  readonly jitterTicks: number;
  /**
   * A hit in this last part of a value's lifetime loads it again in the background. It may be 0.
   */
  readonly refreshTicks: number;
  /** The lifetime of an absent key. */
  readonly negativeTicks: number;
  /** The lifetime of a failed load. */
  readonly errorTicks: number;
  /** The timeout of a load. */
  readonly loadTicks: number;
  /** The number of keys whose writes may wait for the next batch. Further writes fail. */
  readonly dirtyMax: number;
  /** With `write-back`: how long a write waits for others. */
  readonly flushTicks: number;
  /** The interval at which a batch is retransmitted. */
  readonly retryTicks: number;
  /** The timeout of a client's call. */
  readonly callTicks: number;
}

export type CacheSettings = Layout & Tuning;

export const defaultTuning: Tuning = {
  policy: 'write-through',
  capacity: 10_000,
  ttlTicks: 6000,
  jitterTicks: 600,
  refreshTicks: 600,
  negativeTicks: 500,
  errorTicks: 20,
  loadTicks: 100,
  dirtyMax: 128,
  flushTicks: 50,
  retryTicks: 20,
  callTicks: 150,
};

/** With these limits a batch fits into one message and one record. */
export const limits = { valueBytes: 1 << 16, dirtyKeys: 128 } as const;

/** Throws RangeError, naming the option, if the settings cannot work. */
export function checkSettings(settings: CacheSettings): void {
  const { database, processes, clients, policy, jitterTicks, refreshTicks, ...positive } = settings;
  checkPositive({ ...positive, 'the number of processes': processes.length });
  const nodes = [database, ...processes, ...clients];
  if (new Set(nodes).size < nodes.length) throw new RangeError('node names must be distinct');
  if (!policies.includes(policy))
    throw new RangeError(`policy must be one of ${policies.join(', ')}`);
  for (const [name, ticks] of Object.entries({ jitterTicks, refreshTicks }))
    if (!Number.isInteger(ticks) || ticks < 0 || ticks >= settings.ttlTicks)
      throw new RangeError(`${name} must be a whole number from 0, and below ttlTicks`);
  if (Math.max(settings.negativeTicks, settings.errorTicks) > settings.ttlTicks)
    throw new RangeError('negativeTicks and errorTicks must not exceed ttlTicks');
  if (settings.dirtyMax > limits.dirtyKeys)
    throw new RangeError(`dirtyMax must be at most ${limits.dirtyKeys}`);
}
