/** The defaults and the validation of the options. */
import type { Scenario } from 'lockstep/model';
import { localCache } from '../../impl/local-cache/local-cache.ts';
import { type CacheSettings, defaultTuning, limits } from '../../impl/local-cache/options.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';

const create = (options: Partial<CacheSettings>) =>
  localCache({ database: 'db', processes: ['p1'], clients: ['alice'], ...options });

export const optionScenarios: readonly Scenario[] = [
  documentedDefaults(
    { ...defaultTuning, ...limits },
    {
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
      valueBytes: 65_536,
    },
  ),
  refusedOptions(
    create,
    [
      [{ capacity: 0 }, 'capacity must be a whole number'],
      [{ processes: [] }, 'the number of processes'],
      [{ processes: ['db'] }, 'node names must be distinct'],
      [{ clients: ['p1'] }, 'node names must be distinct'],
      [{ jitterTicks: -1 }, 'jitterTicks must be'],
      [{ jitterTicks: 0.5 }, 'jitterTicks must be'],
      [{ refreshTicks: 6000 }, 'refreshTicks must be'],
      [{ negativeTicks: 6001 }, 'must not exceed ttlTicks'],
      [{ errorTicks: 6001 }, 'must not exceed ttlTicks'],
      [{ dirtyMax: 129 }, 'dirtyMax must be at most 128'],
    ],
    [{ jitterTicks: 0, refreshTicks: 5999, negativeTicks: 6000 }],
  ),
];
