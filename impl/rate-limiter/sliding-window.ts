/**
 * A sliding window counter: for each key, what passed in this window and in the previous one. The
 * previous count is weighted by its overlap with a window that ends now, as if its requests had
 * been even. So nearly twice the limit can pass within one window length, but never more than
 * through a token bucket of the same size.
 */
import type { Rate } from './bucket.ts';

/** `tokens` in each window of `ticks`. */
type Limit = Pick<Rate, 'tokens' | 'ticks'>;

export interface Windows {
  /** The number of this window, counted from the time 0. */
  readonly window: number;
  readonly before: number;
  readonly current: number;
}

/** The counters of a key that is not stored. */
export const unused: Windows = { window: 0, before: 0, current: 0 };

/** The counters as of `now`. */
export function windowsAt(windows: Windows, now: number, { ticks }: Limit): Windows {
  const window = Math.floor(now / ticks);
  if (window === windows.window) return windows;
  return { window, before: window === windows.window + 1 ? windows.current : 0, current: 0 };
}

/** Whether both counters are zero, so that the key can be forgotten. */
export function isOver(windows: Windows, now: number, limit: Limit): boolean {
  const { before, current } = windowsAt(windows, now, limit);
  return before + current === 0;
}

/**
 * The counters after `wanted` tokens pass, or undefined if they may not.
 * @spec SlidingWindow!Take
 */
export function take(
  windows: Windows,
  now: number,
  wanted: number,
  limit: Limit,
): Windows | undefined {
  const { window, before, current } = windowsAt(windows, now, limit);
  const { tokens, ticks } = limit;
  // Both sides are multiplied by `ticks`, to stay in integers.
  const left = before * (ticks - (now % ticks));
  if (left + (current + wanted) * ticks > tokens * ticks) return undefined;
  return { window, before, current: current + wanted };
}
