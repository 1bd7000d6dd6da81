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
    spec: brokenSpec('MCFreshnessBrokenLateLoad.cfg', 'NoResurrectInv'),
    demonstration: 'a load that is overtaken by an invalidation is not stored',
  },
  {
    name: 'a write from before an invalidation is stored',
    source: 'write-through with two writers',
    harm: "A process keeps its own value, and hides the other's later one.",
    code: [patch(file('writes'), 'finishBatch', 'batch.spoiled.has(key)', 'false')],
    spec: brokenSpec('MCFreshnessBrokenLateBatch.cfg', 'NoResurrectInv'),
    demonstration: 'a write that is overtaken by an invalidation is not stored',
  },
  {
    name: 'a failure is cached with the full TTL',
    source: 'RFC 2308, section 7',
    harm: 'Readers fail long after the database has recovered.',
    code: [patch(file('reads'), 'failLoad', 'now + errorTicks', 'now + context.ttlTicks')],
    spec: brokenSpec('MCFreshnessBrokenError.cfg', 'ErrorBriefInv'),
    demonstration: 'a failed load releases all its waiters, and is cached briefly',
  },
  {
    name: 'a lifetime counts from the arrival of the row',
    source: 'RFC 9111, section 4.2.3',
    harm: 'After a slow load, readers get a value that is older than the TTL.',
    code: [patch(file('reads'), 'finishLoad', 'sentAt + lifetimeOf', 'context.now + lifetimeOf')],
    spec: brokenSpec('MCFreshnessBrokenArrival.cfg', 'StaleLeTtlInv'),
  },
  {
    name: 'write-back reports a write as durable',
    source: 'a disk cache that ignores flushes',
    harm: 'A crash loses a write that its client believed safe.',
    code: [patch(file('writes'), 'put', 'written(app, false)', 'written(app, true)')],
    spec: brokenSpec('MCFreshnessBrokenDurable.cfg', 'NoLostDirtyProp'),
  },
  {
    name: 'every write postpones the flush',
    source: 'debouncing without a maximum wait',
    harm: 'Under steady writes nothing is flushed, and a crash loses all of them.',
    code: [patch(file('writes'), 'put', 'app.dirty.size === 0', 'true')],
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
  },
];
