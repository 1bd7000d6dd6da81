/**
 * Finds out whether a verdict is due to an object's `key`. The search keeps one state for each key,
 * so a key that leaves out a part of the state makes it continue from the wrong state. That can
 * reject a correct history, or accept a wrong one.
 */
import type { History } from '../history.ts';
import { checkLinearizable } from './linearizability.ts';
import type { AnyObject } from './steps.ts';

/** Without keys the search remembers little, so it gets few steps, and may decide nothing. */
const stepsMin = 5_000;
const stepsPerOperation = 20;

/**
 * Searches the history with the object's `key`, and again with no two states merged. If the
 * verdicts differ, returns the mistake as a sentence.
 */
export function keyMistakeIn(history: History, object: AnyObject): string | undefined {
  const { partition } = object;
  const stepsMax = stepsMin + stepsPerOperation * history.length;
  const verdictWith = (key: AnyObject['key']): string => {
    // The other hints are left out, so that only the key can make a difference.
    const plain: AnyObject = {
      name: object.name,
      initial: object.initial,
      apply: (state, input, observed) => object.apply(state, input, observed),
      key,
      describe: (input, output, outcome) => object.describe(input, output, outcome),
      ...(partition && { partition: (input) => partition.call(object, input) }),
    };
    try {
      return checkLinearizable(history, plain, { afterInfo: 'go on', stepsMax }).verdict;
    } catch {
      // A user's object may not cope with an order that the usual search never tries.
      return 'unknown';
    }
  };
  const apart = verdictWith(identityKey());
  if (apart === 'unknown') return undefined;
  const merged = verdictWith((state) => object.key(state));
  if (merged === 'unknown' || merged === apart) return undefined;
  const effect = apart === 'ok' ? 'rejects a correct history' : 'accepts a wrong history';
  return `\`key\` of ${object.name} gives different states the same key, so the checker ${effect}. The key must contain the whole state. Note that String omits the fields of an object, and JSON.stringify the contents of a Map or Set`;
}

/** Two states have the same key only if they are the same value or the same object. */
function identityKey(): AnyObject['key'] {
  const numbers = new Map<unknown, number>();
  return (state) => {
    if (!numbers.has(state)) numbers.set(state, numbers.size);
    return String(numbers.get(state));
  };
}
