/**
 * Detects that one call waits for another, as at a lock. Between microtasks the scheduler cannot
 * see that. The hooks slow down every promise, so only runs that may have no other race use them.
 */
import { promiseHooks } from 'node:v8';
import type { Control } from './control.ts';

/** Starts watching, and returns a function that stops. */
export function watchWaiting(control: Control, onWait: () => void): () => void {
  /** The call that has created each pending promise. */
  const creators = new WeakMap<object, number>();
  const compare = (promise: object): void => {
    const creator = creators.get(promise);
    const call = control.owner?.call;
    if (creator && call && creator !== call) onWait();
  };
  return promiseHooks.createHook({
    init(promise, parent) {
      creators.set(promise, control.owner?.call ?? 0);
      compare(parent);
    },
    settled(promise) {
      compare(promise);
      creators.delete(promise);
    },
  }) as () => void;
}
