/** Locks without a server, by logical clocks (Lamport 1978): the options and their defaults. */

import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type LockProgram, lockProgram } from './lock-program.ts';
import { logicalClocksShapes } from './shapes.ts';

export interface LogicalClocksOptions {
  /** Each process is a client, and all must be up for a lock to be granted. */
  readonly processes: readonly NodeId[];
  /** The largest skew between correct clocks, in milliseconds. CockroachDB takes 500. */
  readonly driftMax: number;
  /** New requests are refused while this many messages to one process are unacknowledged. */
  readonly waitingMax: number;
  /**
   * How many messages of one process are buffered when they overtake an earlier one. Default:
   * `waitingMax`.
   */
  readonly reorderMax?: number;
}

/** Throws RangeError for invalid options. */
export function logicalClocks(options: LogicalClocksOptions): Protocol<LockProgram> {
  const { processes, driftMax, waitingMax, reorderMax = waitingMax } = options;
  if (new Set(processes).size < processes.length)
    throw new RangeError('two processes have one name');
  if (!(driftMax >= 0)) throw new RangeError('driftMax must be a number of milliseconds');
  if (!(waitingMax >= 1)) throw new RangeError('waitingMax must be at least 1');
  if (!(reorderMax >= 0)) throw new RangeError('reorderMax must be at least 0');
  const program = lockProgram({
    processes: [...processes].sort(),
    driftMax,
    waitingMax,
    reorderMax,
  });
  const checked = inPieces(
    validated(
      { name: 'logical-clocks', nodes: processes, clients: processes, program: () => program },
      logicalClocksShapes,
    ),
  );
  return withOptions(
    checked,
    { ...options, reorderMax, processes: processes.toSorted() },
    {
      fixed: ['processes', 'driftMax'],
      changeable: ['waitingMax', 'reorderMax'],
    },
  );
}
