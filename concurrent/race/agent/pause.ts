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

/** The shortest timer that is paused. A shorter one may drive a pool that a repetition needs. */
const pausedFromMillis = 500;
/** The longest timer of the application that must fire before its request counts as ended. */
const awaitedUpToMillis = 1000;
/** The longest period of a *poller*: a periodic job that may take work from a queue. */
const pollMillisMax = 2000;
/** The time within which a timer must follow one of equal length to count as part of a loop. */
const loopMillis = 20;
/** The length from which a timer overflows. Node then fires it at once. */
const overflowMillis = 2 ** 31;

/** The real functions, which are saved at the start because fake timers replace them. */
export const { setTimeout: sleep } = promises;
const now = performance.now.bind(performance);
/** The actions that wait for the end of the pause. */
const waiting: (() => void)[] = [];
/** The application's periodic timers, with their periods. */
const pollers = new Map<NodeJS.Timeout, number>();
/** For each length of a timer that may be a poller: when such a timer has last fired. */
const lastFired = new Map<number, number>();
/** Whether requests are being raced. */
let isPaused = false;
/** The time since which an answer is held back, or undefined if none is. */
let heldSince: number | undefined;
/** The total length of the earlier holds. */
let heldMillisBefore = 0;

/** The time for which answers have been held back so far. */
export const heldMillis = (): number =>
  heldMillisBefore + (heldSince === undefined ? 0 : now() - heldSince);

export function setHeld(isHeld: boolean): void {
  heldMillisBefore = heldMillis();
  heldSince = isHeld ? now() : undefined;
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

/** Resolves when the short timers of the work have fired, or after `awaitedUpToMillis`. */
export async function shortTimersOf({ awaitedTimers }: Work): Promise<void> {
  const deadline = now() + awaitedUpToMillis;
  while (awaitedTimers.some(isPending) && now() < deadline) await sleep(2);
}

/** The longest period of the application's periodic jobs, or 0. */
export const pollMillis = (): number =>
  Math.max(0, ...[...pollers].map(([timer, millis]) => (isPending(timer) ? millis : 0)));

function addPoller(timer: NodeJS.Timeout, millis: number): void {
  for (const poller of pollers.keys()) if (!isPending(poller)) pollers.delete(poller);
  pollers.set(timer, millis);
}

/** Restarts the timer with another length. Node's `refresh` reads that from `_idleTimeout`. */
function restart(timer: NodeJS.Timeout, millis: number): void {
  Reflect.set(timer, '_idleTimeout', Math.ceil(millis));
  Object.getPrototypeOf(timer).refresh.call(timer);
}

/** A clock that stands still while an answer is held back. */
const suiteTime = (): number => now() - heldMillis();

/** Sets a timeout on the clock of `suiteTime`. A real timer that fires early is set again. */
function setStoppableTimeout(setTimeout: Method, callback: Method, millis: number): NodeJS.Timeout {
  let due = suiteTime() + millis;
  const timer: NodeJS.Timeout = setTimeout(() => {
    const left = due - suiteTime();
    if (left > loopMillis || isPaused) return restart(timer, Math.max(left, loopMillis));
    callback.call(timer);
  }, millis);
  timer.refresh = () => {
    due = suiteTime() + millis;
    restart(timer, millis);
    return timer;
  };
  return timer;
}

/** Whether a timer of this length has only just fired. */
function continuesLoop(millis: number): boolean {
  const firedAt = lastFired.get(millis);
  return firedAt !== undefined && now() - firedAt < loopMillis;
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
    // The comparison is negated so that a missing length, which gives NaN, counts as short.
    const isAwaited = work && !(millis > awaitedUpToMillis) && isCalledByApplication();
    const mayPoll = !work && millis > loopMillis && millis <= pollMillisMax;
    const isPoller = mayPoll && continuesLoop(millis) && isCalledByApplication();
    function fire(this: NodeJS.Timeout): void {
      if (mayPoll) lastFired.set(millis, now());
      callback.apply(this, args);
    }
    function fireAfterPause(this: NodeJS.Timeout): void {
      if (isPaused) this.refresh();
      else fire.call(this);
    }
    const isLong = millis >= pausedFromMillis && millis < overflowMillis && !work?.isRepetition;
    const timer =
      isLong && !isAwaited && !isPoller
        ? setStoppableTimeout(setTimeout, fire, millis)
        : setTimeout(isLong ? fireAfterPause : fire, given);
    if (isAwaited) work.awaitedTimers.push(timer);
    if (isPoller) addPoller(timer, millis);
    return timer;
  };
}

/** A long interval skips its turns during a race, unless a repetition has set it. */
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

/**
 * Restarts a socket's idle timeout if an answer was held back while it ran. HTTP clients such as
 * axios set this timeout, and would otherwise give up on a request that is being raced.
 */
function patchSocketTimeouts(): void {
  /** For each socket: the value of `heldMillis` when its timeout was set. */
  const heldMillisAtStart = new WeakMap<object, number>();
  patch(
    net.Socket.prototype,
    'setTimeout',
    (setTimeout) =>
      function (...args) {
        heldMillisAtStart.set(this, heldMillis());
        return setTimeout.apply(this, args);
      },
  );
  patch(
    net.Socket.prototype,
    'emit',
    (emit) =>
      function (this: net.Socket, event, ...args) {
        const wasHeld = event === 'timeout' && heldMillis() > heldMillisAtStart.get(this)!;
        if (!wasHeld) return emit.call(this, event, ...args);
        this.setTimeout(this.timeout!);
        return true;
      },
  );
}

/** Rebuilds a long `AbortSignal.timeout` on the patched timers. Node's own uses the real ones. */
function patchSignalTimeouts(): void {
  const { setTimeout } = timers;
  patch(AbortSignal, 'timeout', (timeout) => (millis) => {
    // The original is always called, so that it throws for a wrong argument.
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
