/** A service whose table moves from one store to another while it is in use. */

import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkChoice, checkNonNegative, checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type InstanceProgram, instanceProgram } from './instance.ts';
import type { Setting } from './message.ts';
import { type MigratorProgram, migratorProgram } from './migrator.ts';
import { firstPhase } from './phase.ts';
import { liveMigrationShapes } from './shapes.ts';
import { type StoreProgram, storeProgram } from './store-program.ts';

export type MigrationProgram = InstanceProgram | MigratorProgram | StoreProgram;

export interface LiveMigrationOptions extends Pick<Setting, 'x' | 'y' | 'migrator'> {
  /** The workers of the service. Each has one operation at a time. */
  readonly instances: readonly NodeId[];
  /** The rows or changes in one message; default 100. */
  readonly batch?: number;
  /** The ticks after which a stalled cutover or rollback is aborted; default 100. */
  readonly giveUpAfter?: number;
  /**
   * The lag, in changes, at which a store may close. Default: four batches, which is about what a
   * follower that keeps up lacks between two polls.
   */
  readonly lagMax?: number;
  /**
   * Whether the phase `verify` compares fingerprints, or else copies every row again; default true.
   */
  readonly compare?: boolean;
  /** The initial phase; default `off`. */
  readonly first?: 'off' | 'ready';
}

/** Throws RangeError for invalid options. */
export function liveMigration(options: LiveMigrationOptions): Protocol<MigrationProgram> {
  const { x, y, migrator, instances, batch = 100, giveUpAfter = 100, first = 'off' } = options;
  const nodes = [migrator, x, y, ...instances];
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  checkChoice('first', first, ['off', 'ready']);
  checkPositive({ batch, giveUpAfter });
  const { lagMax = 4 * batch, compare = true } = options;
  checkNonNegative({ lagMax });
  const setting: Setting = {
    x,
    y,
    migrator,
    batch,
    lagMax,
    giveUpAfter,
    compare,
    first: firstPhase(first),
  };
  const store = storeProgram(setting);
  const instance = instanceProgram(setting);
  const coordinator = migratorProgram(setting);
  const protocol: Protocol<MigrationProgram> = {
    name: 'live-migration',
    nodes,
    clients: instances,
    program(node) {
      if (node === migrator) return coordinator;
      return node === x || node === y ? store : instance;
    },
  };
  const checked = inPieces(validated(protocol, liveMigrationShapes(options)));
  return withOptions(
    checked,
    { ...options, first, batch, giveUpAfter, lagMax, compare },
    {
      fixed: ['x', 'y', 'migrator', 'first'],
      changeable: ['instances', 'batch', 'giveUpAfter', 'lagMax', 'compare'],
    },
  );
}
