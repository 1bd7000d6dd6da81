/**
 * Finds observed values without a source: a read of a value that was never written, or written only
 * after the read returned, and a removal of a value that was never inserted. Each operation is
 * examined once. Indeterminate operations cost nothing extra: any operation that may have written a
 * value counts as its source.
 */
import type { History, Impossible, Operation } from '../history.ts';
import { text } from '../objects/value.ts';
import { mapKey } from '../plain.ts';
import { lineText } from '../whereabouts.ts';

export interface Sources<Input, Output> {
  /**
   * The values that the operation writes if it takes effect. `output` is absent if it is unknown.
   */
  brings(input: Input, output: Output | undefined): readonly unknown[];
  /** The values that must have been present for this output. */
  needs(input: Input, output: Output): readonly unknown[];
  /** Whether the value is in the initial state. */
  isInitial(value: unknown, input: Input): boolean;
  /** The verb for a write in messages: `wrote`, `enqueued`. */
  readonly verb: string;
  /** Set if a write replaces the contents, so the initial value is gone after the first write. */
  readonly replaces?: true;
  /** The initial state that would explain the value. */
  initially(value: unknown): Impossible['initially'];
}

/**
 * The two writers of a value that were invoked first. Two are needed because an operation cannot be
 * its own source.
 */
interface FirstWriters {
  readonly first: number;
  readonly second?: number;
}

/** An observed value that no operation can have written in time. */
interface Unsourced {
  readonly value: unknown;
  /** When the operation that observed the value returned. */
  readonly returned: number;
  /** The first writer of the value, if there is one. It was invoked too late. */
  readonly lateWriter: number | undefined;
}

export function withoutSource<Input, Output>(
  history: History<Input, Output>,
  sources: Sources<Input, Output>,
): Impossible | undefined {
  const writersByValue = firstWritersByValue(history, sources);
  const initialGoneBy = sources.replaces ? endOfFirstWrite(history, sources) : Infinity;
  for (let index = 0; index < history.length; index++) {
    const { input, outcome, output, invoke, return: returned } = history[index]!;
    if (outcome !== 'ok') continue;
    // An absent output means null (plain.ts), not unknown.
    for (const value of sources.needs(input, (output ?? null) as Output)) {
      if (sources.isInitial(value, input)) continue;
      const writer = firstWriterOtherThan(index, writersByValue.get(mapKey(value)));
      if (writer !== undefined && history[writer]!.invoke <= returned) continue;
      // Another initial state can explain the value only while that state may still be there.
      const initially = invoke <= initialGoneBy ? sources.initially(value) : undefined;
      const unsourced = { value, returned, lateWriter: writer };
      const reason = reasonFor(unsourced, history, sources, writersByValue);
      return { operation: index, ...(initially && { initially }), ...reason };
    }
  }
  return undefined;
}

function firstWriterOtherThan(operation: number, writers: FirstWriters | undefined) {
  return writers?.first === operation ? writers.second : writers?.first;
}

/** Names the likeliest cause. Two of the causes are mistakes in the recording, and not bugs. */
function reasonFor<Input, Output>(
  unsourced: Unsourced,
  history: History<Input, Output>,
  sources: Sources<Input, Output>,
  writersByValue: ReadonlyMap<unknown, FirstWriters>,
): Pick<Impossible, 'why' | 'others'> {
  const { value, lateWriter } = unsourced;
  const { verb } = sources;
  const failedWriter = lastFailedWriter(history, sources, unsourced);
  if (failedWriter !== undefined) {
    const why = `the operation that ${verb} ${text(value)}${placeOf(history[failedWriter]!)} is recorded as :fail, which means that it had no effect. A timeout must be recorded as :info`;
    return { why, others: [failedWriter] };
  }
  if (lateWriter !== undefined) {
    const why = `no operation had ${participle(verb)} ${text(value)} by then`;
    return { why, others: [lateWriter] };
  }
  const converted = withOtherType(value);
  const isMistyped = converted !== undefined && writersByValue.has(mapKey(converted));
  const hint = isMistyped ? `, but one ${verb} ${text(converted)}, of another type` : '';
  return { why: `no operation ${verb} ${text(value)}${hint}` };
}

/** A number as a string, or the reverse: many clients write the one and read the other. */
function withOtherType(value: unknown): string | number | undefined {
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && String(Number(value)) === value ? Number(value) : undefined;
}

/** The last failed operation that would have been a source of the value. */
function lastFailedWriter<Input, Output>(
  history: History<Input, Output>,
  { brings }: Sources<Input, Output>,
  { value, returned }: Unsourced,
): number | undefined {
  const index = history.findLastIndex(
    ({ input, outcome, invoke }) =>
      outcome === 'fail' &&
      invoke <= returned &&
      brings(input, undefined).some((written) => mapKey(written ?? null) === mapKey(value)),
  );
  return index < 0 ? undefined : index;
}

const placeOf = (operation: Operation) =>
  operation.line === undefined ? '' : ` (${lineText(operation)})`;

/** The time by which the initial value was certainly overwritten. */
function endOfFirstWrite<Input, Output>(
  history: History<Input, Output>,
  { brings }: Sources<Input, Output>,
): number {
  let first = Infinity;
  for (const { input, outcome, output, return: returned } of history)
    if (outcome === 'ok' && returned < first && brings(input, output).length > 0) first = returned;
  return first;
}

const participle = (verb: string) => (verb === 'wrote' ? 'written' : verb);

function firstWritersByValue<Input, Output>(
  history: History<Input, Output>,
  { brings }: Sources<Input, Output>,
): Map<unknown, FirstWriters> {
  const byValue = new Map<unknown, FirstWriters>();
  const invokeOf = (index: number) => history[index]!.invoke;
  for (let index = 0; index < history.length; index++) {
    const { input, outcome, output } = history[index]!;
    if (outcome === 'fail') continue;
    for (const value of brings(input, output)) {
      const key = mapKey(value ?? null);
      const writers = byValue.get(key);
      if (writers === undefined) byValue.set(key, { first: index });
      else if (invokeOf(index) < invokeOf(writers.first))
        byValue.set(key, { first: index, second: writers.first });
      else if (writers.second === undefined || invokeOf(index) < invokeOf(writers.second))
        byValue.set(key, { first: writers.first, second: index });
    }
  }
  return byValue;
}
