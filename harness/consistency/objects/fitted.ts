/**
 * Adapts a named object to a history: one instance per key if the inputs have keys, and a snapshot
 * set if all members are read.
 */
import type { History } from '../history.ts';
import type { AnyObject } from '../linearizability/steps.ts';
import { perKey } from './per-key.ts';
import { snapshotSet } from './set.ts';

export function fitted(object: AnyObject, history: History, isKeyed: boolean): AnyObject {
  const one = wholeOf(object, history);
  const first = history[0]?.input as { readonly key?: unknown } | undefined;
  return isKeyed || first?.key === undefined ? one : perKey(one);
}

function wholeOf(object: AnyObject, history: History): AnyObject {
  const isRead = ({ input }: History[number]) => (input as { type?: unknown }).type === 'members';
  const isWhole = object.name === 'set' && history.some(isRead);
  return isWhole ? { ...snapshotSet, initial: object.initial } : object;
}
