/**
 * A program threw, or broke the rules of impl/protocol.ts. A protocol that is merely incorrect does
 * not cause this error; the checkers report that.
 */

import type { NodeId } from '../../impl/protocol.ts';
import { StoppedError, supervised } from '../lib/supervised.ts';

export class ProgramError extends Error {
  override readonly name = 'ProgramError';
  readonly node: NodeId;

  /** `cause` is what the program threw, if it threw. */
  constructor(node: NodeId, message: string, cause?: unknown) {
    super(`${node}: ${message}`, cause === undefined ? undefined : { cause });
    this.node = node;
  }
}

/**
 * The same input gave two different results: the program uses a clock, random numbers or module
 * state.
 */
export class NondeterminismError extends ProgramError {}

/** Runs a handler of the node's program. Throws ProgramError if it throws, or is stopped. */
export function callProgram<T>(node: NodeId, handler: () => T): T {
  try {
    return supervised(handler);
  } catch (cause) {
    const what = cause instanceof StoppedError ? cause.message : `threw ${String(cause)}`;
    throw new ProgramError(node, `the program ${what}`, cause);
  }
}
