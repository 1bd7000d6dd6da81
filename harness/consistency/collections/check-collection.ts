/**
 * Log-linear checks for queues, stacks and priority queues of distinct values, and for sets whose
 * elements are added once. Lee and Mathur (Efficient Decrease-and-Conquer Linearizability
 * Monitoring, 2025, arXiv 2410.04581) show which histories can be decided this fast. Each algorithm
 * is described in its own file.
 *
 * An indeterminate removal need not have happened, so a linearization without it suffices. Failing
 * that, every remaining value is allowed to have been taken by such a removal; if even that has no
 * linearization, the history has none. In between it matters which removal took which value:
 * unknown-removals.ts guesses, and otherwise the general search decides.
 */
import type { Budget } from '../budget.ts';
import type { History } from '../history.ts';
import type { Finding } from '../linearizability/finding.ts';
import type { AnyObject } from '../linearizability/steps.ts';
import { type Gathered, gather } from './collection.ts';
import { elementOrder } from './element-order.ts';
import { placeEmpties, withEmpties } from './empties.ts';
import { priorityOrder } from './priority-order.ts';
import { queueOrder } from './queue-order.ts';
import { snapshotOrder } from './snapshot-order.ts';
import { nest, withBriefValues } from './stack-order.ts';
import { guessRemovals, type RemovalKind } from './unknown-removals.ts';

/**
 * Returns `undefined` if the history is not of this kind, or is undecided. With `isOptional`
 * (operations that either happened as observed or not at all) only violations are meaningful: a
 * returned order is not a linearization of the history.
 */
export function checkCollection(
  history: History,
  object: AnyObject,
  budget: Budget,
  isOptional?: (index: number) => boolean,
): Finding | undefined {
  const hint = object.collection;
  if (!hint?.isEmpty(object.initial)) return undefined;
  if (hint.kind === 'set')
    return isOptional === undefined ? elementOrder(history, object) : undefined;
  if (hint.kind === 'snapshot-set') return snapshotOrder(history, object, isOptional);
  const gathered = gather(history, object, budget, isOptional);
  if (gathered === undefined || !('values' in gathered)) return gathered;
  const without = solve(history, hint.kind, gathered);
  if (without.type === 'order' || gathered.unknownRemoves === Number.POSITIVE_INFINITY)
    return without;
  const generous = solve(history, hint.kind, withUnknownRemoves(gathered));
  if (generous.type === 'none' || isOptional !== undefined)
    return generous.type === 'none' ? generous : undefined;
  const values = guessRemovals(history, hint.kind, gathered);
  const guessed = values && solve(history, hint.kind, { ...gathered, values });
  return guessed?.type === 'order' ? guessed : undefined;
}

function withUnknownRemoves(gathered: Gathered): Gathered {
  const values = gathered.values.map((held) =>
    held.remove === undefined
      ? {
          ...held,
          removeInvoke: Math.min(
            held.removeInvoke,
            Math.max(gathered.unknownRemoves, held.insertInvoke),
          ),
        }
      : held,
  );
  return { ...gathered, values };
}

function solve(history: History, kind: RemovalKind, { values, empties }: Gathered): Finding {
  if (kind === 'priority-queue') return priorityOrder(history, values, empties);
  const placed = placeEmpties(history, values, empties);
  if (!Array.isArray(placed)) return placed;
  if (kind === 'queue') {
    const found = queueOrder(history, values);
    if (found.type === 'none') return found;
    return { type: 'order', order: withEmpties(found.order, values, placed) };
  }
  const nested = nest(values);
  if (!('components' in nested)) return nested;
  const order: number[] = [];
  let next = 0;
  for (const component of nested.components) {
    for (; next < placed.length && placed[next]!.at <= component.from; next++)
      order.push(placed[next]!.operation);
    for (const operation of component.order) order.push(operation);
  }
  for (const { operation } of placed.slice(next)) order.push(operation);
  return { type: 'order', order: withBriefValues(history, order, values) };
}
