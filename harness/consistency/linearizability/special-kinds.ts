/**
 * The specialised algorithms that are tried before the search. Each declines histories that it does
 * not cover.
 */
import type { Budget } from '../budget.ts';
import { checkCollection } from '../collections/check-collection.ts';
import type { History } from '../history.ts';
import type { Finding } from './finding.ts';
import { checkRegister } from './register-zones.ts';
import type { AnyObject } from './steps.ts';

/** Returns `undefined` if none of them decides. Results are indices into `history`. */
export function judgeFast(
  history: History,
  object: AnyObject,
  budget: Budget,
): Finding | undefined {
  return checkRegister(history, object, budget) ?? checkCollection(history, object, budget);
}
