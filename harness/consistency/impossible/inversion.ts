/**
 * Checks numbers that must not decrease in real time, such as fencing tokens, the count of a
 * counter that only grows, or the length of a log. An *inversion* is a pair of operations that
 * shows a decrease: one read returns 5, and a read that begins after that returns 3.
 */
import type { History, Operation } from '../history.ts';

/** An operation with its number. */
export interface Measured {
  /** The operation's index in the history. */
  readonly index: number;
  readonly amount: number;
}

export interface Inversion {
  readonly earlier: Measured;
  readonly later: Measured;
}

/** `undefined` for an operation that says nothing about the number. */
type Measure<Input, Output> = (operation: Operation<Input, Output>) => number | undefined;

/**
 * The first completed operation whose number is below that of an operation that returned before it
 * began, paired with the largest such number. `after` gives the number after an operation took
 * effect, and `before` an upper bound on the number before.
 */
export function firstInversion<Input, Output>(
  history: History<Input, Output>,
  after: Measure<Input, Output>,
  before: Measure<Input, Output>,
): Inversion | undefined {
  const operationOf = ({ index }: Measured) => history[index]!;
  const byReturn = measured(history, after).sort(
    (a, b) => operationOf(a).return - operationOf(b).return,
  );
  const byInvocation = measured(history, before).sort(
    (a, b) => operationOf(a).invoke - operationOf(b).invoke,
  );
  // Of the operations that returned before `later` began, `earlier` has the largest number.
  // Both lists are sorted, so one pass over each is enough.
  let earlier: Measured | undefined;
  let returnedCount = 0;
  for (const later of byInvocation) {
    const { invoke } = operationOf(later);
    for (; returnedCount < byReturn.length; returnedCount++) {
      const candidate = byReturn[returnedCount]!;
      if (operationOf(candidate).return >= invoke) break;
      if (earlier === undefined || candidate.amount > earlier.amount) earlier = candidate;
    }
    if (earlier !== undefined && earlier.amount > later.amount) return { earlier, later };
  }
  return undefined;
}

/** The successful operations that have a number. */
function measured<Input, Output>(
  history: History<Input, Output>,
  measure: Measure<Input, Output>,
): Measured[] {
  const measurements: Measured[] = [];
  for (const [index, operation] of history.entries()) {
    const amount = operation.outcome === 'ok' ? measure(operation) : undefined;
    if (amount !== undefined) measurements.push({ index, amount });
  }
  return measurements;
}
