/**
 * Hides a race from the timers of a process. While an answer is held back, long timeouts stand
 * still. While requests are raced, new requests and periodic jobs wait too.
 */
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { performance } from 'node:perf_hooks';
import timers from 'node:timers';
import promises from 'node:timers/promises';
import { isCalledByApplication } from './source-lines.ts';
import { current, type Method, patch, type Work } from './work.ts';

/** A shorter timer may be part of a pool or a queue that the raced requests need. */
const pausedFromMillis = 500;
/** A request has not ended until the timers of the application up to this length have fired. */
const awaitedUpToMillis = 1000;
/** A periodic job of the application up to this period may take jobs from a queue. */
const pollMillisMax = 2000;
/** A timer that is set this soon after one of its length has fired continues a loop. */
const loopMillis = 20;

/** Taken now, because a test's fake timers replace them. */
export const { setTimeout: sleep } = promises;
const now = performance.now.bind(performance);
const waiting: (() => void)[] = [];
/** The application's periodic timers, with their periods. */
const pollers = new Map<NodeJS.Timeout, number>();
const lastFired = new Map<number, number>();
let isPaused = false;
let heldAt: number | undefined;
let heldMillisBefore = 0;

/** The time for which answers have been held back so far. */
export const heldMillis = (): number =>
  heldMillisBefore + (heldAt === undefined ? 0 : now() - heldAt);

export function setHeld(isHeld: boolean): void {
  heldMillisBefore = heldMillis();
  heldAt = isHeld ? now() : undefined;
}

export function setPaused(value: boolean): void {
  isPaused = value;
  if (!isPaused) for (const resume of waiting.splice(0)) resume();
}

export function afterPause(action: () => void): void {
  if (isPaused) waiting.push(action);
  else action();
}

const isPending = (timer: NodeJS.Timeout): boolean => !Reflect.get(timer, '_destroyed');

export async function shortTimersOf({ timers }: Work): Promise<void> {
  const deadline = now() + awaitedUpToMillis;
  while (timers.some(isPending) && now() < deadline) await sleep(2);
}

/** The longest period of the application's periodic jobs, or 0. */
export const pollMillis = (): number =>
  Math.max(0, ...[...pollers].map(([timer, millis]) => (isPending(timer) ? millis : 0)));

function addPoller(timer: NodeJS.Timeout, millis: number): void {
  for (const poller of pollers.keys()) if (!isPending(poller)) pollers.delete(poller);
  pollers.set(timer, millis);
}

/** Node can restart a timer only for the length in this field. */
function restart(timer: NodeJS.Timeout, millis: number): void {
  Reflect.set(timer, '_idleTimeout', Math.ceil(millis));
  Object.getPrototypeOf(timer).refresh.call(timer);
}

/** The timer fires later by the time for which answers were held back. */
function stoppable(setTimeout: Method, callback: Method, millis: number): NodeJS.Timeout {
  let due = now() - heldMillis() + millis;
  const timer: NodeJS.Timeout = setTimeout(() => {
    const left = due - (now() - heldMillis());
    if (left > loopMillis || isPaused) return restart(timer, Math.max(left, loopMillis));
    callback.call(timer);
  }, millis);
  timer.refresh = () => {
    due = now() - heldMillis() + millis;
    restart(timer, millis);
    return timer;
  };
  return timer;
}

/**
 * A timeout is treated in one of three ways:
 * - A short timer of a request is awaited, because that request has not ended before it fires.
 * - A timer that is set again as soon as it has fired is a poller, which may take queued jobs.
 * - Any other long timer is a limit, such as a test's timeout, and stands still during a race.
 */
function patchedTimeout(setTimeout: Method): Method {
  return (callback, given, ...args) => {
    const millis = Number(given);
    const work = current.getStore();
    if (typeof callback !== 'function') return setTimeout(callback, given, ...args);
    const isAwaited = work && !(millis > awaitedUpToMillis) && isCalledByApplication();
    const mayPoll = !work && millis > loopMillis && millis <= pollMillisMax;
    const isPoller =
      mayPoll && now() - lastFired.get(millis)! < loopMillis && isCalledByApplication();
    function fire(this: NodeJS.Timeout): void {
      if (mayPoll) lastFired.set(millis, now());
      callback.apply(this, args);
    }
    function fireAfterPause(this: NodeJS.Timeout): void {
      if (isPaused) this.refresh();
      else fire.call(this);
    }
    const isLong = millis >= pausedFromMillis && millis < 2 ** 31 && !work?.isRepetition;
    const timer =
      isLong && !isAwaited && !isPoller
        ? stoppable(setTimeout, fire, millis)
        : setTimeout(isLong ? fireAfterPause : fire, given);
    if (isAwaited) work.timers.push(timer);
    if (isPoller) addPoller(timer, millis);
    return timer;
  };
}

function patchedInterval(setInterval: Method): Method {
  return (callback, millis, ...args) => {
    function fireOrSkip(this: NodeJS.Timeout): void {
      if (!isPaused) callback.apply(this, args);
    }
    const isLong = millis >= pausedFromMillis && !current.getStore()?.isRepetition;
    const action = isLong && typeof callback === 'function' ? fireOrSkip : callback;
    const timer = setInterval(action, millis, ...args);
    if (millis <= pollMillisMax && isCalledByApplication()) addPoller(timer, Number(millis));
    return timer;
  };
}

/** HTTP clients, such as axios, limit the time for which a socket is idle. */
function patchSocketTimeouts(): void {
  const seen = new WeakMap<object, number>();
  patch(
    net.Socket.prototype,
    'setTimeout',
    (setTimeout) =>
      function (...args) {
        seen.set(this, heldMillis());
        return setTimeout.apply(this, args);
      },
  );
  patch(
    net.Socket.prototype,
    'emit',
    (emit) =>
      function (this: net.Socket, event, ...args) {
        const wasHeld = event === 'timeout' && heldMillis() > seen.get(this)!;
        return wasHeld ? this.setTimeout(this.timeout!) && true : emit.call(this, event, ...args);
      },
  );
}

/** Node has taken the timers of `AbortSignal.timeout` before the agent starts. */
function patchSignalTimeouts(): void {
  const { setTimeout } = timers;
  patch(AbortSignal, 'timeout', (timeout) => (millis) => {
    // This call rejects a wrong argument.
    const signal = timeout.call(AbortSignal, millis);
    if (millis < pausedFromMillis) return signal;
    const controller = new AbortController();
    const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    setTimeout(() => controller.abort(reason), millis).unref();
    return controller.signal;
  });
}

export function patchTimers(): void {
  // `node:test` takes its timers from the module.
  for (const object of [globalThis, timers]) {
    patch(object, 'setTimeout', patchedTimeout);
    patch(object, 'setInterval', patchedInterval);
  }
  patchSocketTimeouts();
  patchSignalTimeouts();
  syncBuiltinESMExports();
}
