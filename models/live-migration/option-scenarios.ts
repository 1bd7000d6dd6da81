/** Scenarios of the options: their defaults, and the values that are refused. */
import { createWorld, type Protocol, type Scenario } from 'lockstep/model';
import {
  type LiveMigrationOptions,
  liveMigration,
} from '../../impl/live-migration/live-migration.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { servers, storeOf } from './projection.ts';

const create = (options: Partial<LiveMigrationOptions>): Protocol =>
  liveMigration({ ...servers, instances: ['i1'], ...options });

export const optionScenarios: readonly Scenario[] = [
  documentedDefaults(storeOf(createWorld(create({})), 'x').setting, {
    batch: 100,
    giveUpAfter: 100,
    lagMax: 400,
  }),
  refusedOptions(
    create,
    [
      [{ batch: 0 }, 'batch'],
      [{ giveUpAfter: 1.5 }, 'giveUpAfter'],
      [{ lagMax: -1 }, 'lagMax'],
    ],
    [{ batch: 1, giveUpAfter: 1, lagMax: 0 }],
  ),
];
