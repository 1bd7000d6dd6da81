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

export function invalidRemoval<Element, Input, Output>(
  history: History<Input, Output>,
  { object, initial, verb, noun }: RemovalCheck<Element, Input, Output>,
): Impossible | undefined {
  const access = (input: Input, output: Output | undefined, type: string) => {
    const found = object.collection!.access(input, output);
    return found?.type === type && 'value' in found ? [found.value] : [];
  };
  const first = new Set(initial.map(mapKey));
  const unsourced = withoutSource(history, {
    brings: (input) => access(input, undefined, 'insert'),
    needs: (input, output) => access(input, output, 'remove'),
    isInitial: (value) => first.has(mapKey(value)),
    verb,
    initially: (value) => ({ what: `the ${noun} held it initially`, value: [...initial, value] }),
  });
  return unsourced ?? removedTooOften(history, { access, initial, verb });
}

function removedTooOften<Input, Output>(
  history: History<Input, Output>,
  {
    access,
    initial,
    verb,
  }: {
    access(input: Input, output: Output | undefined, type: string): readonly unknown[];
    initial: readonly unknown[];
    verb: string;
  },
): Impossible | undefined {
  const put = new Map<unknown, number>();
  const count = (value: unknown) => put.set(mapKey(value), (put.get(mapKey(value)) ?? 0) + 1);
  initial.forEach(count);
  for (const { input, outcome } of history)
    if (outcome !== 'fail') access(input, undefined, 'insert').forEach(count);
  const taken = new Map<unknown, number[]>();
  for (const [index, { input, output, outcome }] of history.entries()) {
    if (outcome !== 'ok') continue;
    for (const value of access(input, (output ?? null) as Output, 'remove')) {
      const before = taken.get(mapKey(value)) ?? [];
      const times = put.get(mapKey(value)) ?? 0;
      if (before.length >= times && times <= togetherMax) {
        const why = `${text(value)} was ${verb} ${timesText(times)}, and already removed`;
        return { operation: index, anomaly: 'a duplicate', why, together: before };
      }
      before.push(index);
      taken.set(mapKey(value), before);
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
