/** A tick counter for tables whose entries expire. It stops while the table is empty, so an idle node has no timer. */
import { sortedMap } from '../lib/collections/sorted-map.ts';
import { setTimer } from '../lib/effects.ts';
import type { LimitEffect } from './message.ts';

export const tick: readonly LimitEffect[] = [setTimer('tick', 1)];

/** Advances the clock, and removes the expired entries. */
export function nextTick<T>(
  before: number,
  entries: ReadonlyMap<string, T>,
  isOver: (entry: T, now: number) => boolean,
) {
  const now = before + 1;
  const left = sortedMap([...entries].filter(([, entry]) => !isOver(entry, now)));
  return { now, left, effects: left.size === 0 ? [] : tick };
}
