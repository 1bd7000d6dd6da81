/**
 * Completion of an operation, for any node that keeps its operation in `open` and retransmits on
 * the timer `retry`.
 */
import type { Outcome, Step } from '../../protocol.ts';
import { type CancelTimer, type Complete, cancelTimer, complete } from '../effects.ts';

/** Returns undefined if no operation is open, so a duplicate reply completes nothing. */
export function completeOperation<State extends { readonly open: unknown }, Output = never>(
  state: State,
  outcome: Outcome<Output>,
): Step<State, Complete<Output> | CancelTimer> | undefined {
  if (state.open === undefined) return undefined;
  return {
    state: { ...state, open: undefined },
    effects: [complete(outcome), cancelTimer('retry')],
  };
}
