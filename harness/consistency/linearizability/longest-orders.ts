/**
 * Finds the longest partial linearizations of an invalid history. They are needed only for
 * explanations, so a second search finds them and the verdict does not pay for them.
 */
import { Budget, type BudgetOptions } from '../budget.ts';
import type { History } from '../history.ts';
import type { Violation } from './linearizability.ts';
import { type DeadEnd, search } from './search.ts';
import type { AnyObject } from './steps.ts';

export interface LongestOrders {
  /**
   * The longest partial linearizations, each with its final state. Empty if the step limit was
   * reached first.
   */
  readonly deadEnds: readonly DeadEnd[];
  /**
   * A configuration shortly before the end that every partial linearization passes. Explanations of
   * long histories start there.
   */
  readonly checkpoint?: DeadEnd;
}

/** Orders are indices into the history. */
export function longestOrders(
  history: History,
  object: AnyObject,
  { operations }: Violation,
  limits: BudgetOptions = {},
): LongestOrders {
  const part = operations.map((index) => history[index]!);
  const budget = new Budget(limits, part.length);
  const outcome = search(part, object, budget);
  if (outcome.type !== 'none') return { deadEnds: [] };
  const inHistory = (end: DeadEnd): DeadEnd => ({
    ...end,
    order: end.order.map((index) => operations[index]!),
  });
  const { checkpoint } = outcome;
  const deadEnds = outcome.deadEnds.map(inHistory);
  return checkpoint === undefined ? { deadEnds } : { deadEnds, checkpoint: inHistory(checkpoint) };
}
