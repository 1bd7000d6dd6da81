/** Calls compiled code from outside a search. */
import { evaluationFailure } from '../diagnostic.ts';
import type { Value } from '../values/value.ts';
import type { Program } from './program.ts';

/**
 * Runs an entry on the loaded states. A stack overflow or an oversized value becomes an
 * EvaluationError.
 */
export function runEntry(program: Program, entry = 0, args: readonly Value[] = []): boolean {
  try {
    return (program.entries[entry] as (...args: Value[]) => boolean)(...args);
  } catch (error) {
    throw evaluationFailure(error);
  }
}
