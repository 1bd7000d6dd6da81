/**
 * Finds elements that a queue or a stack has skipped. In these examples, each operation returns
 * before the next one begins, and the element 1 is skipped:
 *
 *     enqueue 1, dequeue finds the queue empty
 *     enqueue 1, enqueue 2, dequeue returns 2
 *
 * Such a removal has a *horizon*: every element that was inserted before that time must be gone
 * when the removal returns. An element is skipped if no removal of it had begun by then. Each
 * indeterminate removal may have taken one element. Only values that were inserted exactly once are
 * examined, because the copies of other values cannot be told apart.
 */
import type { CollectionAccess, CollectionHint, History, Impossible } from '../history.ts';
import { text } from '../objects/value.ts';
import { mapKey } from '../plain.ts';
import type { RemovalCheck } from './removals.ts';
import { countUpTo } from './sums.ts';

interface Element {
  readonly value: unknown;
  /** The index of the operation that inserted the element. */
  readonly insert: number;
  /** When that insertion returned. It is `Infinity` if its outcome is unknown. */
  readonly insertedBy: number;
  /** When the first removal of the element began. It is `Infinity` if there is none. */
  removalBegan: number;
}

/** A removal whose result proves that older elements were gone when it returned. */
interface Removal {
  readonly index: number;
  /** Every element whose insertion returned before this time must be gone. */
  readonly horizon: number;
  /** The element that it returned. It is absent if the removal found the collection empty. */
  readonly took?: Element;
}

/** What the history shows about the elements that entered and left the collection. */
interface Traffic {
  /** The elements whose insertion returned. */
  readonly acknowledged: Element[];
  readonly removals: Removal[];
  /** The invocation times of the removals whose outcome is unknown. */
  readonly indeterminate: readonly number[];
}

interface Skip {
  readonly removal: Removal;
  /** An element that was still in the collection, although the removal proves that it was gone. */
  readonly element: Element;
}

export function skippedElement<Value, Input, Output>(
  history: History<Input, Output>,
  { object, initial, verb, noun }: RemovalCheck<Value, Input, Output>,
): Impossible | undefined {
  const traffic = trafficOf(history, object.collection!, initial);
  const skip = firstSkip(history, traffic);
  if (skip === undefined) return undefined;
  const { removal, element } = skip;
  const name = text(element.value);
  const why =
    removal.took === undefined
      ? `${name} had been ${verb}, and the ${noun} still had to hold it`
      : `${name} was ${verb} before ${text(removal.took.value)}, and had to be removed first`;
  return {
    operation: removal.index,
    together: [element.insert, ...(removal.took === undefined ? [] : [removal.took.insert])],
    anomaly: removal.took === undefined ? 'wrong' : 'out of order',
    why,
    extent: extentOfLoss(traffic),
  };
}

function trafficOf<State, Input, Output>(
  history: History<Input, Output>,
  hint: CollectionHint<State, Input, Output>,
  initial: readonly unknown[],
): Traffic {
  const accesses = history.map(({ input, output, outcome }) =>
    outcome === 'fail'
      ? undefined
      : hint.access(input, outcome === 'ok' ? ((output ?? null) as Output) : undefined),
  );
  const elements = elementsOf(history, accesses, initial);
  const removals: Removal[] = [];
  const indeterminate: number[] = [];
  for (const [index, access] of accesses.entries()) {
    const { invoke, outcome } = history[index]!;
    if (access?.type === 'empty') removals.push({ index, horizon: invoke });
    if (access?.type !== 'remove') continue;
    const took = outcome === 'ok' ? elements.get(mapKey(access.value)) : undefined;
    if (outcome === 'info') indeterminate.push(invoke);
    if (took === undefined) continue;
    took.removalBegan = Math.min(took.removalBegan, invoke);
    // A queue returns an element only after all elements that were enqueued before it.
    if (hint.kind === 'queue')
      removals.push({ index, horizon: history[took.insert]!.invoke, took });
  }
  const acknowledged = [...elements.values()].filter(({ insertedBy }) => insertedBy < Infinity);
  return { acknowledged, removals, indeterminate };
}

/** Counts the elements that were skipped and never removed, if there certainly are any. */
function extentOfLoss({ acknowledged, removals, indeterminate }: Traffic): string | undefined {
  const lastHorizon = removals.reduce((last, { horizon }) => Math.max(last, horizon), -Infinity);
  const vanished = acknowledged.filter(
    ({ insertedBy, removalBegan }) => insertedBy < lastHorizon && removalBegan === Infinity,
  );
  const lost = vanished.length - indeterminate.length;
  if (lost <= 0) return undefined;
  const atLeast = indeterminate.length > 0 ? 'At least ' : '';
  return `${atLeast}${lost} of ${acknowledged.length} acknowledged elements ${lost === 1 ? 'is' : 'are'} lost: skipped and never removed.`;
}

/** The values that were inserted exactly once, by their `mapKey`. */
function elementsOf(
  history: History,
  accesses: readonly (CollectionAccess | undefined)[],
  initial: readonly unknown[],
): Map<unknown, Element> {
  const elements = new Map<unknown, Element>();
  // An initial element that is inserted again has two copies too.
  const repeated = new Set(initial.map(mapKey));
  for (const [insert, access] of accesses.entries()) {
    if (access?.type !== 'insert') continue;
    const { value } = access;
    if (elements.has(mapKey(value))) repeated.add(mapKey(value));
    elements.set(mapKey(value), {
      value,
      insert,
      insertedBy: history[insert]!.return,
      removalBegan: Infinity,
    });
  }
  for (const key of repeated) elements.delete(key);
  return elements;
}

/**
 * Goes through the removals in the order of their horizons. The set of elements that must be gone
 * then only grows, so each element is examined once.
 */
function firstSkip(
  history: History,
  { acknowledged, removals, indeterminate }: Traffic,
): Skip | undefined {
  const indeterminateStarts = Float64Array.from(indeterminate).sort();
  acknowledged.sort((a, b) => a.insertedBy - b.insertedBy);
  // Of the elements that must be gone, these two keep those that no removal returns, and the one
  // whose removal begins last.
  const neverRemoved: Element[] = [];
  let removedLast: Element | undefined;
  let next = 0;
  for (const removal of removals.sort((a, b) => a.horizon - b.horizon)) {
    for (; next < acknowledged.length && acknowledged[next]!.insertedBy < removal.horizon; next++) {
      const element = acknowledged[next]!;
      if (element.removalBegan === Infinity) neverRemoved.push(element);
      else if (element.removalBegan > (removedLast?.removalBegan ?? -Infinity))
        removedLast = element;
    }
    const returned = history[removal.index]!.return;
    if (removedLast !== undefined && removedLast.removalBegan > returned)
      return { removal, element: removedLast };
    // Each indeterminate removal that has begun by now may have taken one of these elements.
    const mayBeTaken = countUpTo(indeterminateStarts, returned, true);
    if (mayBeTaken < neverRemoved.length) return { removal, element: neverRemoved[mayBeTaken]! };
  }
  return undefined;
}
