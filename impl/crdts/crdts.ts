/**
 * Replicas of one store of conflict-free replicated data types. Clients read and update any
 * replica, and all replicas converge.
 */

import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkChoice } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type Options, optionsOf } from './options.ts';
import { type ReplicaProgram, replicaProgram } from './replica-program.ts';
import { crdtsShapes } from './shapes.ts';
import { type Schema, typeNames } from './store.ts';

/**
 * Throws RangeError for fewer than two replicas, a repeated name, an empty schema or an invalid
 * option.
 */
export function crdts(
  schema: Schema,
  replicas: readonly NodeId[],
  options: Partial<Options> = {},
): Protocol<ReplicaProgram> {
  if (replicas.length < 2) throw new RangeError('there must be at least two replicas');
  if (new Set(replicas).size < replicas.length) throw new RangeError('two replicas with one name');
  if (Object.keys(schema).length === 0) throw new RangeError('the schema must have an object');
  for (const [object, type] of Object.entries(schema))
    checkChoice(`schema.${object}`, type, typeNames);
  const program = replicaProgram(schema, replicas, options);
  const clock = options.usesWallClock ? { readsClock: true } : {};
  const checked = inPieces(
    validated(
      { name: 'crdts', nodes: replicas, clients: replicas, program: () => program, ...clock },
      crdtsShapes(schema),
    ),
  );
  const restorable = { ...checked, toleratesOldBackups: true };
  return withOptions(
    restorable,
    { ...optionsOf(options), schema, replicas },
    {
      fixed: ['schema', 'replicas'],
      changeable: ['periodTicks', 'bufferMax', 'unansweredMax', 'usesWallClock'],
    },
  );
}
