/**
 * Sweeps tables whose entries expire. The timer stops while a table is empty. It does not measure
 * time, because timers fire late.
 */
import { sortedMap } from '../lib/collections/sorted-map.ts';
import { setTimer } from '../lib/effects.ts';
import type { LimitEffect } from './message.ts';

export const tick: readonly LimitEffect[] = [setTimer('tick', 1)];

/** Removes the expired entries. */
export function sweep<T>(
  now: number,
  entries: ReadonlyMap<string, T>,
  isOver: (entry: T, now: number) => boolean,
) {
  const left = sortedMap([...entries].filter(([, entry]) => !isOver(entry, now)));
  return { left, effects: left.size === 0 ? [] : tick };
}
