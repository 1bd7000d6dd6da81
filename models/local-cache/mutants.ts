/** Known bugs of local caches, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/local-cache/${name}.ts`;

export const mutants: readonly Mutant[] = [
  {
    name: 'a load from before an invalidation is stored',
    source: 'Nishtala et al. 2013, stale sets',
    harm: 'The old value comes back for a whole TTL.',
    code: [
      patch(file('reads'), 'invalidate', 'batch: marked', 'batch: marked, current: app.current'),
    ],
    shownBy: 'a load that is overtaken by an invalidation is not stored',
    spec: brokenSpec('MCFreshnessBrokenLateLoad.cfg', 'NoResurrectInv'),
  },
  {
    name: 'a pending load overwrites a later write',
    source: 'the stale set within one process',
    harm: 'A client does not read its own write.',
    code: [
      patch(
        file('writes'),
        'finishBatch',
        'forget(state, key)',
        '{ ...forget(state, key), current: state.current }',
      ),
    ],
    shownBy: 'a load does not replace a later write of its own process',
    spec: brokenSpec('MCFreshnessBrokenOwnWrite.cfg', 'ReadYourWritesInv'),
  },
  {
    name: 'a write from before an invalidation is stored',
    source: 'write-through with two writers',
    harm: "A process keeps its own value, and hides the other's later one.",
    code: [patch(file('writes'), 'finishBatch', 'batch.spoiled.has(key)', 'false')],
    shownBy: 'a write that is overtaken by an invalidation is not stored',
    spec: brokenSpec('MCFreshnessBrokenLateBatch.cfg', 'NoResurrectInv'),
  },
  {
    name: 'a failure is cached with the full TTL',
    source: 'RFC 2308, section 7',
    harm: 'Readers fail long after the database has recovered.',
    code: [patch(file('reads'), 'failLoad', 'now + errorTicks', 'now + context.ttlTicks')],
    shownBy: 'a failed load releases all its waiters, and is cached briefly',
    spec: brokenSpec('MCFreshnessBrokenError.cfg', 'ErrorBriefInv'),
  },
  {
    name: 'a lifetime counts from the arrival of the row',
    source: 'RFC 9111, section 4.2.3',
    harm: 'After a slow load, readers get a value that is older than the TTL.',
    code: [patch(file('reads'), 'finishLoad', 'sentAt + lifetimeOf', 'context.now + lifetimeOf')],
    shownBy: 1,
    spec: brokenSpec('MCFreshnessBrokenArrival.cfg', 'StaleLeTtlInv'),
  },
  {
    name: 'all keys live equally long',
    source: 'a cache stampede',
    harm: 'Keys that were loaded together miss together, and their readers queue at the database.',
    code: [patch(file('process-state'), 'lifetimeOf', '(settings.jitterTicks + 1)', '1')],
    shownBy: 31,
    spec: brokenSpec('MCFreshnessBrokenJitter.cfg', 'ExpireApartInv'),
  },
  {
    name: 'the waiters of a failed load are not released',
    source: 'a coalesced promise without a path for rejection',
    harm: 'Readers hang until their own timeout.',
    code: [patch(file('reads'), 'failLoad', 'replies(app, waiters, resultOf(app, failed))', '[]')],
    shownBy: 'a failed load releases all its waiters, and is cached briefly',
    spec: brokenSpec('MCLocalCacheBrokenWaiters.cfg', 'EveryWaiterReleasedProp'),
  },
  {
    name: 'a load in flight is evicted',
    source: 'promises that are kept as LRU entries',
    harm: 'Under pressure each reader loads again, and waits longer.',
    code: [
      patch(
        file('reads'),
        'coalesce',
        'load === undefined)',
        'load === undefined || [...app.loads.keys()].filter((other) => other > number).length >= app.cache.capacity)',
      ),
    ],
    shownBy: 'soak',
    spec: brokenSpec('MCFreshnessBrokenEvictedLoad.cfg', 'OneLoadPerKeyInv'),
  },
  {
    name: 'write-back reports a write as durable',
    source: 'a disk cache that ignores flushes',
    harm: 'A crash loses a write that its client believed safe.',
    code: [patch(file('writes'), 'put', 'written(app, false)', 'written(app, true)')],
    shownBy: 32,
    spec: brokenSpec('MCFreshnessBrokenDurable.cfg', 'NoLostDirtyProp'),
  },
  {
    name: 'a hit does not count as a use',
    source: 'FIFO instead of LRU',
    harm: 'The readers of the most popular key miss regularly.',
    code: [patch(file('lru'), 'touch', 'insert(lru, key, entry)', 'lru')],
    shownBy: 'a full cache evicts the least recently used key',
    spec: brokenSpec('MCFreshnessBrokenFifo.cfg', 'LruOrderInv'),
  },
  {
    name: 'every write postpones the flush',
    source: 'debouncing without a maximum wait',
    harm: 'Under steady writes nothing is flushed, and a crash loses all of them.',
    code: [patch(file('writes'), 'put', 'app.dirty.size === 0', 'true')],
    shownBy: 'soak',
  },
  {
    name: 'lifetimes are measured on the wall clock',
    source: 'a TTL on a clock that can be set back',
    harm: 'Readers get old values long after their TTL.',
    code: [
      patch(
        file('process'),
        'processProgram',
        '({ monotonic }: Time)',
        '({ wall: monotonic }: Time)',
      ),
    ],
    shownBy: 1,
  },
];
