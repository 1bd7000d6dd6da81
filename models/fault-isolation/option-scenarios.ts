/** Scenarios of fault isolation that call the implementation directly: options, arithmetic, and the records of rare cases. */
import { nodeNames, type Scenario, scenario } from 'lockstep/model';
import {
  blastRadius,
  type Fraction,
  lossDistribution,
} from '../../impl/fault-isolation/blast-radius.ts';
import { emptyFeed, withChange } from '../../impl/fault-isolation/change-feed.ts';
import { faultIsolation } from '../../impl/fault-isolation/fault-isolation.ts';
import {
  type Cell,
  configOf,
  type Limits,
  type Nodes,
} from '../../impl/fault-isolation/options.ts';
import { compacted, replicaOf, restore } from '../../impl/fault-isolation/replica.ts';
import { drawShard } from '../../impl/fault-isolation/shuffle-shard.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { documented } from './cluster.ts';

const cell: Cell = { store: 'a', workers: ['a1', 'a2'], spares: ['a3'] };
const nodes: Nodes = { controller: 'controller', routers: ['r1'], cells: [cell], clients: [] };

const textOf = ({ numerator, denominator }: Fraction): string => `${numerator}/${denominator}`;

const deletion = { version: 1, entries: [['x', null]] } as const;

function cursorAfterCompaction(): string {
  const records = compacted('a', [
    { type: 'stage', tenant: 'shop', status: 'importing', epoch: 2, mark: 0 },
    { type: 'rows', tenant: 'shop', changes: [deletion] },
  ]);
  return `version ${replicaOf(restore('a', records), 'shop').rows.version}`;
}

export const optionScenarios: readonly Scenario[] = [
  documentedDefaults<Limits>(configOf(nodes), documented),
  refusedOptions<Partial<Nodes & Limits>>(
    (options) => faultIsolation({ ...nodes, ...options }),
    [
      [{ capacity: 0 }, 'capacity must be a whole number'],
      [{ routers: [] }, 'the number of routers'],
      [{ shardSize: 10, cells: [{ ...cell, workers: nodeNames('w', 40) }] }, 'possible shards'],
      [{ shardSize: 3 }, 'fewer workers than a shard'],
      ...['controller', 'r1', 'a', 'a1', 'a3'].map(
        (name) => [{ clients: [name] }, 'two nodes have the same name'] as const,
      ),
    ],
    [{ clients: ['alice'] }],
  ),
  scenario('the blast radius is a fraction in lowest terms')
    .from('the documentation of `Fraction`')
    .expect(() => textOf(blastRadius({ workers: 8, shardSize: 2 }, 1)), '1/28')
    // Of the six shards, one avoids a tenant's workers, four have one of them, and one has both.
    .expect(
      () => `${lossDistribution({ workers: 4, shardSize: 2 }, 1).map(textOf)}`,
      '1/6,2/3,1/6',
    ),
  scenario('a feed without followers keeps no tombstone')
    .from('the documentation of `withChange`')
    .expect(() => `${withChange(emptyFeed, deletion).changes.size} changes`, '0 changes'),
  scenario('compaction keeps the cursor of an import that has copied only a deletion')
    .from('a restart in the middle of a migration')
    .expect(cursorAfterCompaction, 'version 1'),
  scenario('a cell has no shard left if every one overlaps too much')
    .from('the README')
    .expect(() => {
      const pool = { workers: cell.workers, shards: new Map([['blog', cell.workers]]) };
      return `${drawShard(pool, 'shop', documented) ?? 'full'}`;
    }, 'full'),
];
