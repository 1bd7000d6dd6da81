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
 * The two earliest invoked writers of a value. Two are needed because an operation cannot be its
 * own source.
 */
interface Origin {
  readonly first: number;
  readonly second?: number;
}

export function withoutSource<Input, Output>(
  history: History<Input, Output>,
  sources: Sources<Input, Output>,
): Impossible | undefined {
  const origins = originsOf(history, sources);
  const replaced = sources.replaces ? firstReplaced(history, sources) : Infinity;
  for (let index = 0; index < history.length; index++) {
    const { input, outcome, output, invoke, return: returned } = history[index]!;
    if (outcome !== 'ok') continue;
    // An absent output means null (plain.ts), not unknown.
    for (const value of sources.needs(input, (output ?? null) as Output)) {
      if (sources.isInitial(value, input)) continue;
      const origin = origins.get(mapKey(value));
      const source = origin?.first === index ? origin.second : origin?.first;
      if (source !== undefined && history[source]!.invoke <= returned) continue;
      const shown = text(value);
      const initially = invoke <= replaced ? sources.initially(value) : undefined;
      const found = { operation: index, ...(initially && { initially }) };
      const failed = failedSource(history, sources, { value, before: returned });
      if (failed !== undefined) {
        const why = `the operation that ${sources.verb} ${shown}${placeOf(history[failed]!)} is recorded as :fail, which means that it had no effect. A timeout must be recorded as :info`;
        return { ...found, why, others: [failed] };
      }
      if (source === undefined) {
        const twin = withOtherType(value);
        const isMistyped = twin !== undefined && origins.has(mapKey(twin));
        const hint = isMistyped ? `, but one ${sources.verb} ${text(twin)}, of another type` : '';
        return { ...found, why: `no operation ${sources.verb} ${shown}${hint}` };
      }
      const why = `no operation had ${participle(sources.verb)} ${shown} by then`;
      return { ...found, why, others: [source] };
    }
  }
  return undefined;
}

/** A number as a string, or the reverse: many clients write the one and read the other. */
function withOtherType(value: unknown): string | number | undefined {
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && String(Number(value)) === value ? Number(value) : undefined;
}

/** The last failed operation that would have been a source of the value. */
function failedSource<Input, Output>(
  history: History<Input, Output>,
  { brings }: Sources<Input, Output>,
  { value, before }: { readonly value: unknown; readonly before: number },
): number | undefined {
  const index = history.findLastIndex(
    ({ input, outcome, invoke }) =>
      outcome === 'fail' &&
      invoke <= before &&
      brings(input, undefined).some((one) => mapKey(one ?? null) === mapKey(value)),
  );
  return index < 0 ? undefined : index;
}

const placeOf = (operation: Operation) =>
  operation.line === undefined ? '' : ` (${lineText(operation)})`;

/** The time by which the initial value was certainly overwritten. */
function firstReplaced<Input, Output>(
  history: History<Input, Output>,
  { brings }: Sources<Input, Output>,
): number {
  let first = Infinity;
  for (const { input, outcome, output, return: returned } of history)
    if (outcome === 'ok' && returned < first && brings(input, output).length > 0) first = returned;
  return first;
}

const participle = (verb: string) => (verb === 'wrote' ? 'written' : verb);

function originsOf<Input, Output>(
  history: History<Input, Output>,
  { brings }: Sources<Input, Output>,
): Map<unknown, Origin> {
  const origins = new Map<unknown, Origin>();
  const began = (index: number) => history[index]!.invoke;
  for (let index = 0; index < history.length; index++) {
    const { input, outcome, output } = history[index]!;
    if (outcome === 'fail') continue;
    for (const value of brings(input, output)) {
      const key = mapKey(value ?? null);
      const known = origins.get(key);
      if (known === undefined) origins.set(key, { first: index });
      else if (began(index) < began(known.first))
        origins.set(key, { first: index, second: known.first });
      else if (known.second === undefined || began(index) < began(known.second))
        origins.set(key, { first: known.first, second: index });
    }
  }
  return origins;
}
