/**
 * Finds elements that a queue or stack skipped: it returned empty while it held one, or a queue
 * returned a newer one first. Only values inserted exactly once are reported. Each indeterminate
 * removal may have taken one element.
 */
import type { CollectionAccess, History, Impossible } from '../history.ts';
import { text } from '../objects/value.ts';
import { mapKey } from '../plain.ts';
import type { RemovalCheck } from './removals.ts';
import { countUpTo } from './sums.ts';

interface Element {
  readonly value: unknown;
  readonly insert: number;
  /** When its insertion returned, and when its removal began; `Infinity` for never. */
  readonly since: number;
  until: number;
}

/** A removal after which every element inserted before `horizon` must be gone. */
interface Removal {
  readonly index: number;
  readonly horizon: number;
  /** Absent if the removal found the collection empty. */
  readonly took?: Element;
}

export function skippedElement<Value, Input, Output>(
  history: History<Input, Output>,
  { object, initial, verb, noun }: RemovalCheck<Value, Input, Output>,
): Impossible | undefined {
  const hint = object.collection!;
  const accesses = history.map(({ input, output, outcome }) =>
    outcome === 'fail'
      ? undefined
      : hint.access(input, outcome === 'ok' ? ((output ?? null) as Output) : undefined),
  );
  const elements = elementsOf(history, accesses, initial);
  const removals: Removal[] = [];
  const unknown: number[] = [];
  for (const [index, access] of accesses.entries()) {
    const { invoke, outcome } = history[index]!;
    if (access?.type === 'empty') removals.push({ index, horizon: invoke });
    if (access?.type !== 'remove') continue;
    const took = outcome === 'ok' ? elements.get(mapKey(access.value)) : undefined;
    if (outcome === 'info') unknown.push(invoke);
    if (took === undefined) continue;
    took.until = Math.min(took.until, invoke);
    if (hint.kind === 'queue')
      removals.push({ index, horizon: history[took.insert]!.invoke, took });
  }
  const acknowledged = [...elements.values()].filter(({ since }) => since < Infinity);
  const found = firstSkip(history, removals, { acknowledged, unknown });
  if (found === undefined) return undefined;
  const { removal, element } = found;
  const name = text(element.value);
  const why =
    removal.took === undefined
      ? `${name} had been ${verb}, and the ${noun} still had to hold it`
      : `${name} was ${verb} before ${text(removal.took.value)}, and had to be removed first`;
  const horizon = removals.reduce((latest, one) => Math.max(latest, one.horizon), -Infinity);
  const gone = acknowledged.filter(({ since, until }) => since < horizon && until === Infinity);
  const lost = gone.length - unknown.length;
  const extent = `${unknown.length > 0 ? 'At least ' : ''}${lost} of ${acknowledged.length} acknowledged elements ${lost === 1 ? 'is' : 'are'} lost: skipped and never removed.`;
  return {
    operation: removal.index,
    together: [element.insert, ...(removal.took === undefined ? [] : [removal.took.insert])],
    anomaly: removal.took === undefined ? 'wrong' : 'out of order',
    why,
    extent: lost > 0 ? extent : undefined,
  };
}

function elementsOf(
  history: History,
  accesses: readonly (CollectionAccess | undefined)[],
  initial: readonly unknown[],
): Map<unknown, Element> {
  const elements = new Map<unknown, Element>();
  const repeated = new Set(initial.map(mapKey));
  for (const [insert, access] of accesses.entries()) {
    if (access?.type !== 'insert') continue;
    const { value } = access;
    if (elements.has(mapKey(value))) repeated.add(mapKey(value));
    elements.set(mapKey(value), { value, insert, since: history[insert]!.return, until: Infinity });
  }
  for (const key of repeated) elements.delete(key);
  return elements;
}

function firstSkip(
  history: History,
  removals: Removal[],
  { acknowledged, unknown }: { acknowledged: Element[]; unknown: readonly number[] },
): { removal: Removal; element: Element } | undefined {
  const unknownSince = Float64Array.from(unknown).sort();
  acknowledged.sort((a, b) => a.since - b.since);
  const neverRemoved: Element[] = [];
  let removedLast: Element | undefined;
  let next = 0;
  for (const removal of removals.sort((a, b) => a.horizon - b.horizon)) {
    for (; next < acknowledged.length && acknowledged[next]!.since < removal.horizon; next++) {
      const one = acknowledged[next]!;
      if (one.until === Infinity) neverRemoved.push(one);
      else if (one.until > (removedLast?.until ?? -Infinity)) removedLast = one;
    }
    const returned = history[removal.index]!.return;
    if (removedLast !== undefined && removedLast.until > returned)
      return { removal, element: removedLast };
    const element = neverRemoved[countUpTo(unknownSince, returned, true)];
    if (element !== undefined) return { removal, element };
  }
  return undefined;
}
