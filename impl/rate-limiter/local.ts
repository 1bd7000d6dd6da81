/**
 * A limiter on one node, for a single process or a gateway that sees all requests. It sends no
 * messages. After a crash, every key has its whole allowance.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import { withFallbackClock } from '../lib/fallback-clock.ts';
import type { Program, Time } from '../protocol.ts';
import { answer, refuse } from './answer.ts';
import { full, isFull, type Rate } from './bucket.ts';
import { sweep, tick } from './clock.ts';
import type { Answer, LimitEffect, Setting, Take } from './message.ts';
import { isOver, take as takeFromWindow, unused } from './sliding-window.ts';
import { take as takeFromBucket, ticksUntil } from './token-bucket.ts';

/**
 * A limiting algorithm with its state for one key. `isOver` says that the state can be forgotten.
 */
interface Algorithm<Count> {
  readonly most: number;
  take(count: Count | undefined, now: number, wanted: number): Count | undefined;
  deny(count: Count | undefined, now: number, wanted: number): Answer;
  isOver(count: Count, now: number): boolean;
}

const tokenBucket = (rate: Rate): Algorithm<number> => ({
  most: rate.burst,
  take: (fullAt = full, now, wanted) => takeFromBucket(fullAt, now, wanted, rate),
  deny: (fullAt = full, now, wanted) => ({ wait: ticksUntil(fullAt, now, wanted, rate) }),
  isOver: (fullAt, now) => isFull(fullAt, now, rate),
});

const slidingWindow = (rate: Rate): Algorithm<typeof unused> => ({
  most: rate.tokens,
  take: (windows = unused, now, wanted) => takeFromWindow(windows, now, wanted, rate),
  deny: () => 'denied',
  isOver: (windows, now) => isOver(windows, now, rate),
});

export interface Local<Count = unknown> {
  /** The monotonic clock at the last change. */
  readonly now: number;
  readonly counts: ReadonlyMap<string, Count>;
}

export type LocalProgram = Program<Local, never, never, Take, never, LimitEffect>;

export function localProgram(type: 'bucket' | 'window', setting: Setting): LocalProgram {
  const { rate, keysMax } = setting;
  // biome-ignore lint/suspicious/noExplicitAny: the counts of one limiter are all of one kind.
  const algorithm: Algorithm<any> = type === 'bucket' ? tokenBucket(rate) : slidingWindow(rate);
  const { most } = algorithm;
  const program: LocalProgram = {
    start: () => ({ state: { now: 0, counts: new Map() }, effects: [] }),
    call(state, wanted, { monotonic: now }: Time) {
      const { counts } = state;
      const refusal = refuse(state, wanted, { keys: counts, keysMax, most });
      if (refusal !== undefined) return refusal;
      const { key, tokens } = wanted;
      const count = algorithm.take(counts.get(key), now, tokens);
      if (count === undefined)
        return { state, effects: [answer(algorithm.deny(counts.get(key), now, tokens))] };
      return {
        state: { now, counts: withEntry(counts, key, count) },
        effects: [answer('passed'), ...(counts.size === 0 ? tick : [])],
      };
    },
    receive: () => undefined,
    timeout(state, _timer, { monotonic: now }: Time) {
      const { left: counts, effects } = sweep(now, state.counts, algorithm.isOver);
      return { state: { now, counts }, effects };
    },
  };
  return withFallbackClock(program, { ticks: ({ now }: Local, timer) => now + (timer ? 1 : 0) });
}
