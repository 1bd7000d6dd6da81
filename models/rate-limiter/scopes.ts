/** The clusters in which rate limits are checked, and readers of their state. */
import { type NodeId, type Protocol, type World, withSetup } from 'lockstep/model';
import type { Limiter } from '../../impl/rate-limiter/limiter.ts';
import type { Local } from '../../impl/rate-limiter/local.ts';
import type { Setting } from '../../impl/rate-limiter/message.ts';
import { rateLimiter } from '../../impl/rate-limiter/rate-limiter.ts';
import type { Store } from '../../impl/rate-limiter/store.ts';

export interface Setup extends Setting {
  /** The keys of the workload. SharedLimit.tla describes the first one. */
  readonly keys: readonly string[];
}

export const replayed: Setup = {
  store: 'store',
  limiters: ['l1', 'l2', 'l3'],
  locals: [
    ['bucket', 'bucket'],
    ['window', 'window'],
  ],
  rate: { tokens: 2, ticks: 3, burst: 3 },
  share: 2,
  alone: 1,
  keysMax: 2,
  reportTicks: 10,
  numbersAtOnce: 2,
  keys: ['alice', 'constructor', 'bob'],
};

export function clusterOf(setup: Setup): Protocol {
  const { keys: _, ...setting } = setup;
  return withSetup(rateLimiter(setting), setup);
}

/** Both are undefined while the node is down. */
export const limiterIn = ({ nodes }: World, limiter: NodeId) =>
  nodes.get(limiter)?.state as Limiter | undefined;
export const storeIn = ({ nodes }: World) => nodes.get('store')?.state as Store | undefined;

/** The table of keys in the state of any role. */
export function tableOf(state: unknown): ReadonlyMap<string, unknown> {
  const { spent, buckets, counts } = (state ?? {}) as Partial<Limiter & Store & Local>;
  return spent ?? buckets ?? counts ?? new Map();
}
