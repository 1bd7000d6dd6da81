/**
 * While requests are raced, the rest of the process is paused: new requests wait, and long timers
 * do not fire. So neither a test's timeout nor a periodic job notices the race.
 */
import { performance } from 'node:perf_hooks';
import promises from 'node:timers/promises';
import { isCalledByApplication } from './source-lines.ts';
import { current, patch, type Work } from './work.ts';

/** A shorter timer may be part of a pool or a queue that the raced requests need. */
const pausedFromMillis = 500;
/** A request has not ended until the timers of the application up to this length have fired. */
const awaitedUpToMillis = 1000;

/** Taken now, because a test's fake timers replace them. */
const { setTimeout: sleep } = promises;
const now = performance.now.bind(performance);
const waiting: (() => void)[] = [];
let pausedAt: number | undefined;
let pauses = 0;
let total = 0;

export const pausedMillis = (): number => total;

export function setPaused(isPaused: boolean): void {
  if (isPaused) pauses++;
  total += now() - (pausedAt ?? now());
  pausedAt = isPaused ? now() : undefined;
  if (!isPaused) for (const resume of waiting.splice(0)) resume();
}

export function afterPause(action: () => void): void {
  if (pausedAt === undefined) action();
  else waiting.push(action);
}

export async function shortTimersOf({ timers }: Work): Promise<void> {
  const deadline = now() + awaitedUpToMillis;
  while (timers.some((timer) => !Reflect.get(timer, '_destroyed')) && now() < deadline)
    await sleep(2);
}

export function patchTimers(): void {
  const mayPause = (callback: unknown, millis: number): boolean =>
    typeof callback === 'function' &&
    millis >= pausedFromMillis &&
    !current.getStore()?.isRepetition;
  patch(globalThis, 'setTimeout', (setTimeout) => (callback, millis, ...args) => {
    let seen = pauses;
    function fireOrRestart(this: NodeJS.Timeout): unknown {
      if (pausedAt === undefined && seen === pauses) return callback.apply(this, args);
      seen = pauses;
      return this.refresh();
    }
    const action = mayPause(callback, millis) ? fireOrRestart : callback;
    const timer = setTimeout(action, millis, ...args);
    const work = current.getStore();
    if (work && !(millis > awaitedUpToMillis) && isCalledByApplication()) work.timers.push(timer);
    return timer;
  });
  patch(globalThis, 'setInterval', (setInterval) => (callback, millis, ...args) => {
    function fireOrSkip(this: NodeJS.Timeout): void {
      if (pausedAt === undefined) callback.apply(this, args);
    }
    return setInterval(mayPause(callback, millis) ? fireOrSkip : callback, millis, ...args);
  });
}
