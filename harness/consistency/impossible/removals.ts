/**
 * Finds removals of a value that was never inserted, or that was removed more often than it was
 * inserted.
 */
import type { History, Impossible, SequentialObject } from '../history.ts';
import { text } from '../objects/value.ts';
import { mapKey } from '../plain.ts';
import { withoutSource } from './sources.ts';

export interface RemovalCheck<Element, Input, Output> {
  readonly object: SequentialObject<readonly Element[], Input, Output>;
  readonly initial: readonly Element[];
  /** The verb for an insertion and the object's noun in messages: `enqueued`, `queue`. */
  readonly verb: string;
  readonly noun: string;
}

/** The value that an operation inserts or removes, in a list. Otherwise the list is empty. */
type MovedValues<Input, Output> = (
  input: Input,
  output: Output | undefined,
  type: 'insert' | 'remove',
) => readonly unknown[];

export function invalidRemoval<Element, Input, Output>(
  history: History<Input, Output>,
  { object, initial, verb, noun }: RemovalCheck<Element, Input, Output>,
): Impossible | undefined {
  const moved: MovedValues<Input, Output> = (input, output, type) => {
    const access = object.collection!.access(input, output);
    return access?.type === type && 'value' in access ? [access.value] : [];
  };
  const initialKeys = new Set(initial.map(mapKey));
  const unsourced = withoutSource(history, {
    brings: (input) => moved(input, undefined, 'insert'),
    needs: (input, output) => moved(input, output, 'remove'),
    isInitial: (value) => initialKeys.has(mapKey(value)),
    verb,
    initially: (value) => ({ what: `the ${noun} held it initially`, value: [...initial, value] }),
  });
  return unsourced ?? removedTooOften(history, moved, { initial, verb });
}

function removedTooOften<Input, Output>(
  history: History<Input, Output>,
  moved: MovedValues<Input, Output>,
  { initial, verb }: { readonly initial: readonly unknown[]; readonly verb: string },
): Impossible | undefined {
  const insertions = new Map<unknown, number>();
  const countInsertion = (value: unknown) =>
    insertions.set(mapKey(value), (insertions.get(mapKey(value)) ?? 0) + 1);
  initial.forEach(countInsertion);
  for (const { input, outcome } of history)
    if (outcome !== 'fail') moved(input, undefined, 'insert').forEach(countInsertion);
  const removalsByValue = new Map<unknown, number[]>();
  for (const [index, { input, output, outcome }] of history.entries()) {
    if (outcome !== 'ok') continue;
    for (const value of moved(input, (output ?? null) as Output, 'remove')) {
      const removals = removalsByValue.get(mapKey(value)) ?? [];
      const times = insertions.get(mapKey(value)) ?? 0;
      if (removals.length >= times && times <= togetherMax) {
        const why = `${text(value)} was ${verb} ${timesText(times)}, and already removed`;
        return { operation: index, anomaly: 'a duplicate', why, together: removals };
      }
      removals.push(index);
      removalsByValue.set(mapKey(value), removals);
    }
  }
  return undefined;
}

/**
 * A report with more operations than this explains nothing, so such a history is left to the
 * search.
 */
const togetherMax = 8;
const timesText = (times: number) => (times === 1 ? 'once' : `${times} times`);
