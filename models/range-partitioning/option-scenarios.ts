/** Scenarios for the options and their defaults. */
import { createWorld, type Scenario, scenario } from 'lockstep/model';
import {
  type RangePartitioningOptions,
  rangePartitioning,
} from '../../impl/range-partitioning/range-partitioning.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { serverOf, service } from './projection.ts';

const smallest: RangePartitioningOptions = { service, servers: ['s1'], clients: ['alice'] };

function defaults(): string {
  const { batch, giveUpAfter, lookAfter } = serverOf(
    createWorld(rangePartitioning(smallest), {}),
    's1',
  ).setting;
  return `batch ${batch}, giveUpAfter ${giveUpAfter}, lookAfter ${lookAfter}`;
}

export const optionScenarios: readonly Scenario[] = [
  refusedOptions(
    (options: Partial<RangePartitioningOptions>) => rangePartitioning({ ...smallest, ...options }),
    [
      [{ batch: 0 }, 'batch'],
      [{ giveUpAfter: 0 }, 'giveUpAfter'],
      [{ lookAfter: 0 }, 'lookAfter'],
      [{ clients: ['s1'] }, 'two nodes have one name'],
    ],
    [{ batch: 1, giveUpAfter: Number.POSITIVE_INFINITY, lookAfter: 1 }],
  ),
  scenario('The defaults are as documented')
    .from('the documentation of the options')
    .expect(defaults, 'batch 100, giveUpAfter 1000, lookAfter 20'),
];
