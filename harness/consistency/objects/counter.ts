/** A counter. Additions commute, so a read shows only the sum of those before it. */
import type { History, Impossible, Operation, SequentialObject } from '../history.ts';
import { firstInversion } from '../impossible/inversion.ts';
import { lastInvoked, Sums } from '../impossible/sums.ts';
import { lineText } from '../whereabouts.ts';
import { phrase } from './value.ts';

export type CounterInput =
  | { readonly type: 'read' }
  | { readonly type: 'add'; readonly amount: number }
  | { readonly type: 'addAndGet'; readonly amount: number };

/** read, addAndGet: the count, after the addition; add: `null`. Counts are exact up to 2^53. */
export type CounterOutput = number | null;

/**
 * The sequential specification of a counter that starts at 0. Its inputs are
 * `{ type: 'add', amount }`, which returns `null`, and `{ type: 'read' }` and
 * `{ type: 'addAndGet', amount }`, which return the count.
 */
export const counter: SequentialObject<number, CounterInput, CounterOutput> = {
  name: 'counter',
  initial: 0,
  apply(state, input) {
    if (input.type === 'read') return [{ state, output: state }];
    const next = state + input.amount;
    return [{ state: next, output: input.type === 'add' ? null : next }];
  },
  key: String,
  isRead: (input) => input.type === 'read',
  additive: {
    amounts: (count) => ({ count }),
    adds: (input) => ({ count: amountOf(input) }),
    shows: (input, output) =>
      input.type === 'add' ? undefined : { count: Number(output) - amountOf(input) },
  },
  impossible: outOfReach,
  diagnose: goesBack,
  describe(input, output, outcome) {
    const words = input.type === 'read' ? [input.type] : [input.type, input.amount];
    return phrase(words, { output, outcome, tells: input.type !== 'add' });
  },
};

function amountOf(input: CounterInput): number {
  return input.type === 'read' ? 0 : input.amount;
}

/**
 * Finds a count that no subset of the additions can produce, whatever the indeterminate ones did.
 */
function outOfReach(
  history: History<CounterInput, CounterOutput>,
  initial: number,
): Impossible | undefined {
  const sums = new Sums(history, amountOf);
  for (const [index, { input, output, outcome }] of history.entries()) {
    if (outcome !== 'ok' || input.type === 'add' || typeof output !== 'number') continue;
    const before = output - amountOf(input);
    const { least, most } = sums.around(index);
    if (before >= initial + least && before <= initial + most) continue;
    const verb = input.type === 'read' ? 'read' : 'found the count at';
    const found = `process ${history[index]!.process} ${verb} ${before}`;
    if (before > initial + most) {
      const why = `${found}, though the count was at most ${initial + most} by then`;
      const initially = { what: 'the counter had another initial value', value: before - most };
      return { operation: index, anomaly: 'too high', why, initially };
    }
    // No initial value is suggested here: a lower one would only hide lost additions.
    const why = onlyGrows(history)
      ? `${found}, though ${initial + least} had been acknowledged`
      : `${found}, though the count was at least ${initial + least} by then`;
    const others = lastAdditionBefore(history, history[index]!.invoke);
    return {
      operation: index,
      anomaly: 'too low',
      why,
      others,
      extent: shortfall(history, sums, initial),
    };
  }
  return undefined;
}

type Counted = History<CounterInput, CounterOutput>;

const onlyGrows = (history: Counted) =>
  history.every(({ input }) => input.type === 'read' || input.amount >= 0);

function lastAdditionBefore(history: Counted, position: number): number[] {
  let last: number | undefined;
  for (const [index, { input, outcome, return: returned }] of history.entries()) {
    if (outcome !== 'ok' || input.type === 'read' || returned >= position) continue;
    if (last === undefined || returned > history[last]!.return) last = index;
  }
  return last === undefined ? [] : [last];
}

/** How far the last read lies below the acknowledged additions. */
function shortfall(
  history: Counted,
  sums: Sums<CounterInput, CounterOutput>,
  initial: number,
): string | undefined {
  const last = lastInvoked(
    history,
    ({ input, output }) => input.type === 'read' && typeof output === 'number',
  );
  if (last === undefined) return undefined;
  const { output, line } = history[last]!;
  const due = initial + sums.around(last).least;
  const read = `The last read${line === undefined ? '' : ` (${lineText(history[last]!)})`}`;
  return output! < due ? `${read} lacks ${due - output!} of the acknowledged ${due}.` : undefined;
}

/**
 * A counter that only grows: a count below an earlier one, or two additions that started from the
 * same count.
 */
function goesBack(history: Counted): Impossible | undefined {
  if (!onlyGrows(history)) return undefined;
  const after = ({ input, output }: Operation<CounterInput, CounterOutput>) =>
    input.type === 'add' || typeof output !== 'number' ? undefined : output;
  const before = (one: Operation<CounterInput, CounterOutput>) => {
    const count = after(one);
    return count === undefined || one.input.type === 'read' ? count : count - one.input.amount;
  };
  const starts = new Map<number, number>();
  for (const [operation, one] of history.entries()) {
    const start = before(one);
    if (start === undefined || start === after(one)) continue;
    const other = starts.get(start);
    const why = `two additions started from ${start}`;
    if (other !== undefined) return { operation, together: [other], anomaly: 'a lost update', why };
    starts.set(start, operation);
  }
  const found = firstInversion(history, after, before);
  if (found === undefined) return undefined;
  const { earlier, later } = found;
  const why = `it found ${later.amount} after ${earlier.amount} had been seen, and nothing was subtracted`;
  return {
    operation: later.index,
    together: [earlier.index],
    anomaly: 'a non-monotonic read',
    why,
  };
}
