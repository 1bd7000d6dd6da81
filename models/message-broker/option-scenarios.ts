/** Scenarios for the broker's options and their defaults. */
import type { Scenario } from 'lockstep/model';
import { defaultTopicOptions } from '../../impl/message-broker/message.ts';
import { messageBroker, type Parties } from '../../impl/message-broker/message-broker.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';

const smallest: Parties = {
  broker: 'broker',
  receivesMax: 1,
  quota: 1,
  producers: ['alice'],
  consumers: new Map(),
};

export const optionScenarios: readonly Scenario[] = [
  refusedOptions(
    (options: Partial<Parties>) => messageBroker({ ...smallest, ...options }),
    [
      [{ receivesMax: 0 }, 'receivesMax'],
      [{ quota: 0 }, 'quota'],
      [{ partitions: 0 }, 'partitions'],
      [{ backlogMax: 0 }, 'backlogMax'],
      [{ fetchMax: 0 }, 'fetchMax'],
      [{ ticks: { visibility: 0 } }, 'visibility'],
      [{ weights: new Map([['noisy', 0]]) }, 'weight'],
      [{ members: new Map([['grace', 'billing']]) }, 'has no subscription'],
      [{ producers: ['broker'] }, 'two nodes have one name'],
    ],
    [{ partitions: 1, backlogMax: 1, fetchMax: 1 }],
  ),
  documentedDefaults(defaultTopicOptions, { partitions: 3, backlogMax: 1_000, fetchMax: 8 }),
];
