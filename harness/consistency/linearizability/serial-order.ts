/**
 * Serializability of an object's operations: some order explains them all, whatever their times.
 * For a bank this is also snapshot isolation, because a transfer writes every account that it
 * reads, and so write skew cannot occur.
 */
import { Budget, type BudgetOptions, countdown } from '../budget.ts';
import type { History } from '../history.ts';
import { byInvocation } from '../validate.ts';
import { checkLinearizable, partitions } from './linearizability.ts';
import { searchByReads } from './read-to-read.ts';
import type { AnyObject } from './steps.ts';

/**
 * Times still suggest an order. These are the numbers of operations by which reads are first
 * assumed to lag at most.
 */
const lags = [0, 16, 128];

/** The result has `stuck`, an index into `history`, if no order exists. */
export function checkSerializable(
  history: History,
  object: AnyObject,
  options: BudgetOptions = {},
):
  | { readonly verdict: 'ok' | 'unknown' }
  | { readonly verdict: 'violation'; readonly stuck: number } {
  const millisLeft = countdown(options);
  const limits = (stepsMax: number) => ({
    stepsMax: options.stepsMax ?? stepsMax,
    millisMax: millisLeft(),
  });
  const hasOrder = (part: History) =>
    lags.some((lag) => {
      const budget = new Budget(limits(500_000 + 1000 * part.length), 0);
      return searchByReads(withLag(part, object, lag), object, budget) !== undefined;
    });
  const rest = partitions(history, object).flatMap(([, indices]) =>
    hasOrder(indices.map((index) => history[index]!)) ? [] : indices,
  );
  // All overlap, and return in their recorded order.
  const concurrent = rest.map((index, at) => {
    const one = history[index]!;
    return {
      ...one,
      process: String(index),
      invoke: 0,
      return: one.outcome === 'info' ? Infinity : at + 1,
    };
  });
  const found = checkLinearizable(concurrent, object, { ...limits(200_000), algorithm: 'search' });
  return found.verdict === 'violation'
    ? { verdict: 'violation', stuck: rest[found.stuck]! }
    : { verdict: found.verdict };
}

function withLag(history: History, object: AnyObject, lag: number): History {
  const ordered = byInvocation(history).map((index) => history[index]!);
  return ordered.map((one, at) =>
    one.outcome === 'ok' && object.additive?.shows(one.input, one.output) !== undefined
      ? { ...one, invoke: ordered[Math.max(0, at - lag)]!.invoke }
      : one,
  );
}
