/** A service whose table moves from one store to another, configured. */

import { inPieces } from '../lib/pieces/in-pieces.ts';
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
  /** Each has one operation at a time: a worker of the service, say. */
  readonly instances: readonly NodeId[];
  /** Default 100. */
  readonly batch?: number;
  /** Default 100. */
  readonly giveUpAfter?: number;
  /** Default: four batches, which is about what a follower that keeps up lacks between two polls. */
  readonly lagMax?: number;
  /** Default `off`. */
  readonly first?: 'off' | 'ready';
}

/** Throws RangeError where the options make no sense. */
export function liveMigration(options: LiveMigrationOptions): Protocol<MigrationProgram> {
  const { x, y, migrator, instances, batch = 100, giveUpAfter = 100, first = 'off' } = options;
  const nodes = [migrator, x, y, ...instances];
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  if (!Number.isSafeInteger(batch) || batch < 1)
    throw new RangeError('batch must be a whole number, and at least 1');
  const { lagMax = 4 * batch } = options;
  if (!(lagMax >= 0)) throw new RangeError('lagMax must be at least 0');
  const setting: Setting = { x, y, migrator, batch, lagMax, giveUpAfter, first: firstPhase(first) };
  const [store, instance] = [storeProgram(setting), instanceProgram(setting)];
  const carrier = migratorProgram(setting);
  const protocol: Protocol<MigrationProgram> = {
    name: 'live-migration',
    nodes,
    clients: instances,
    program(node) {
      if (node === migrator) return carrier;
      return node === x || node === y ? store : instance;
    },
  };
  return inPieces(validated(protocol, liveMigrationShapes(options)));
}
