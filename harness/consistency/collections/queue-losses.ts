/**
 * The conditions of Jepsen's `total-queue` checker: every acknowledged element is dequeued, and
 * every dequeued element was offered. Elements may come in any order, and more than once.
 */
import type { Fault } from '../faults.ts';
import type { History } from '../history.ts';
import { queue } from '../objects/queue.ts';
import { contentKey, mapKey } from '../plain.ts';
import { type Counted, type ElementInput, type Judged, judgeByKey } from './element-counts.ts';

interface Element {
  readonly value: unknown;
  attempted: number;
  /** The acknowledged enqueues, and the dequeues. An initial element has the index -1. */
  readonly enqueues: number[];
  readonly dequeues: number[];
}

/** @param initial The elements that the queue has at first. */
export function checkQueueLosses(
  history: History,
  options: { readonly initial?: readonly unknown[]; readonly faults?: readonly Fault[] } = {},
): Counted {
  const { initial = [], faults = [] } = options;
  const setting = { object: queue, types: ['enqueue', 'dequeue'], faults };
  return judgeByKey(history, setting, (part) => ofQueue(part, initial));
}

function ofQueue(history: History<ElementInput>, initial: readonly unknown[]): Judged {
  const elements = new Map<unknown, Element>();
  const elementOf = (value: unknown): Element => {
    const element = elements.get(mapKey(value)) ?? {
      value,
      attempted: 0,
      enqueues: [],
      dequeues: [],
    };
    elements.set(mapKey(value), element);
    return element;
  };
  for (const element of initial.map(elementOf)) element.attempted = element.enqueues.push(-1);
  // Jepsen's clients record an empty queue as a failed dequeue.
  let lastEmpty = -1;
  const emptyAt = (): number => history[lastEmpty]?.invoke ?? -Infinity;
  for (const [index, { input, outcome, output = null, invoke }] of history.entries()) {
    if (input.type === 'enqueue') {
      const element = elementOf(input.value);
      element.attempted++;
      if (outcome === 'ok') element.enqueues.push(index);
    } else if (output !== null) elementOf(output).dequeues.push(index);
    else if (outcome !== 'info' && invoke > emptyAt()) lastEmpty = index;
  }
  const all = [...elements.values()];
  const sum = (of: (element: Element) => number): number =>
    all.reduce((total, element) => total + Math.max(of(element), 0), 0);
  const dueOf = ({ enqueues }: Element): number[] =>
    enqueues.filter((index) => (history[index]?.return ?? -Infinity) < emptyAt());
  const lostOf = (one: Element): number => dueOf(one).length - one.dequeues.length;
  const lost = sum(lostOf);
  const counts = {
    attempted: sum(({ attempted }) => attempted),
    acknowledged: sum(({ enqueues }) => enqueues.length),
    recovered: sum((one) => Math.min(one.dequeues.length, one.attempted) - one.enqueues.length),
    duplicated: sum((one) => (one.attempted > 0 ? one.dequeues.length - one.attempted : 0)),
    neverRead: sum((one) => one.enqueues.length - one.dequeues.length) - lost,
    lost,
    unexpected: sum((one) => (one.attempted > 0 ? 0 : one.dequeues.length)),
  };
  const missing = all.find((one) => lostOf(one) > 0);
  if (missing !== undefined) {
    const sentence = `${contentKey(missing.value)} is lost: it was enqueued, and no dequeue returned it before the queue was empty.`;
    const shown = [dueOf(missing).at(-1)!, lastEmpty].filter((index) => index >= 0);
    return { counts, problem: [sentence, ...shown] };
  }
  const stray = all.find(({ attempted }) => attempted === 0);
  if (stray !== undefined) {
    const sentence = `a dequeue returned ${contentKey(stray.value)}, which no client tried to enqueue.`;
    return { counts, problem: [sentence, stray.dequeues[0]!] };
  }
  if (counts.neverRead === 0) return { counts };
  return {
    counts,
    doubt: 'acknowledged elements may still be in the queue: end the test with a drain',
  };
}
