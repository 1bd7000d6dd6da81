/** Known bugs of shuffle sharding and of cells, in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';
import { names } from './scenarios.ts';

const file = (name: string): string => `impl/fault-isolation/${name}.ts`;

export const mutants: readonly Mutant[] = [
  {
    name: 'a retry goes to any worker',
    source: "MacCárthaigh, Amazon Builders' Library",
    harm: 'The poison pill travels through the fleet, and every tenant loses its workers.',
    code: [
      patch(
        file('router'),
        'forward',
        'const { shard } = route;',
        'const shard = attempt === 0 ? route.shard : [...new Set([...router.routes.changes.values()].flat().flatMap(([, other]) => other.shard))];',
      ),
    ],
    spec: brokenSpec('MCShuffleShardingBrokenRetryAnywhere.cfg', 'BlastRadiusInv'),
    demonstration: names.poison,
  },
  {
    name: 'a retry goes to the same worker',
    source: "MacCárthaigh, Amazon Builders' Library",
    harm: 'A tenant that shares one worker with the poison tenant loses requests, although its other worker is up.',
    code: [patch(file('router'), 'forward', 'request.number + attempt', 'request.number')],
  },
  {
    name: 'ordinary sharding is called shuffle sharding',
    source: "MacCárthaigh, Amazon Builders' Library",
    harm: 'Tenants share whole shards, and go down together.',
    code: [
      patch(file('shuffle-shard'), 'drawShard', 'byRendezvous(workers, key)', 'workers'),
      patch(file('shuffle-shard'), 'drawShard', '> overlapMax', '> shardSize'),
    ],
    spec: brokenSpec('MCShuffleShardingBrokenSameShard.cfg', 'BlastRadiusInv'),
  },
  {
    name: "a router depends on the controller's database after a restart",
    source: 'AWS, Reducing the Scope of Impact with Cell-Based Architecture',
    harm: 'While the control plane is down, a restarted router serves no cell.',
    code: [patch(file('router'), 'learn', '...news.map(persist), ', '')],
    demonstration: names.stability,
  },
  {
    name: 'two cells serve a migrating tenant',
    source: 'AWS, Reducing the Scope of Impact with Cell-Based Architecture',
    harm: 'A client behind a stale router reads old data, and its writes are lost.',
    code: [
      patch(
        file('store'),
        'execute',
        "status !== 'exporting'",
        "status !== 'exporting' && status !== 'fenced'",
      ),
    ],
    spec: brokenSpec('MCCellsBrokenNoFence.cfg', 'OneCellPerTenantInv'),
    demonstration: names.stale,
  },
  {
    name: 'a delete during the copy leaves no tombstone',
    source: 'The resurrection of deleted data in any incremental copy',
    harm: 'A deleted key returns in the new cell.',
    code: [patch(file('replica'), 'updated', "replica.status === 'exporting'", 'false')],
    demonstration: names.migration,
  },
  {
    name: 'the table of executed requests stays behind',
    source: 'Lee et al., Implementing Linearizability at Large Scale and Low Latency, SOSP 2015',
    harm: 'A retried write overwrites a later one.',
    code: [
      patch(
        file('migration'),
        'sendBatch',
        'changesAfter(rows, cursor, batchMax)',
        "changesAfter(rows, cursor, batchMax).map((one) => ({ ...one, entries: one.entries.filter(([name]) => name.startsWith('key ')) }))",
      ),
    ],
    demonstration: names.duplicate,
  },
];
