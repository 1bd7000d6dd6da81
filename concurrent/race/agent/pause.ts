/**
 * Hides a race from the timers of a process. The command puts the process into two states:
 * - It is *held* while the suite waits for Lockstep, such as for an answer that is kept back.
 * - It is also *paused* while requests are raced. New requests of the suite then wait.
 *
 * A timer is *pausable* if it has at least `pausableFromMillis`, and no repetition has set it. The
 * effect of the two states on a timeout depends on its kind (see `TimeoutKind`):
 *
 * | kind    | while held             | while paused                   |
 * | ------- | ---------------------- | ------------------------------ |
 * | awaited | fires                  | starts anew, if it is pausable |
 * | poller  | fires                  | starts anew, if it is pausable |
 * | limit   | its clock stands still | does not fire                  |
 * | plain   | fires                  | fires                          |
 *
 * A timer that fires by this table may still have to wait, if it is a worker's (memory/workers.ts).
 */
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { performance } from 'node:perf_hooks';
import timers from 'node:timers';
import promises from 'node:timers/promises';
import {
  isPending,
  noteSleep,
  noteTimer,
  protectTimersIn,
  restart,
  saveTimers,
} from './memory/timers.ts';
import { gateOf } from './memory/workers.ts';
import { isCalledByApplication } from './source-lines.ts';
import { current, isRepeating, type Method, patch, type Work } from './work.ts';

/** The shortest pausable timer. A shorter timer may drive a pool that a repetition needs. */
const pausableFromMillis = 500;
/** The longest timer of the application that must fire before its request counts as ended. */
const awaitedUpToMillis = 1000;
/** The longest period of a *poller*: a periodic job that may take work from a queue. */
const pollMillisMax = 2000;
/** The length that a timeout must exceed to count as a poller. */
const pollMillisMin = 20;
/** The time within which a timeout must follow another of equal length to form a loop with it. */
const loopGapMillis = 20;
/** The time by which a limit may fire early. */
const limitToleranceMillis = 20;
/** The shortest time after which a limit that could not fire is checked again. */
const recheckMillis = 20;
/** The length from which a timer overflows. Node then fires it at once. */
const overflowMillis = 2 ** 31;

/** The real functions, which are saved at the start because fake timers replace them. */
export const { setTimeout: sleep } = promises;
export const now = performance.now.bind(performance);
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

/** Runs the action at once, or at the end of the pause if the process is paused. */
export function afterPause(action: () => void): void {
  if (isPaused) waiting.push(action);
  else action();
}

/** Resolves when the awaited timeouts of the work have fired, or after `awaitedUpToMillis`. */
export async function awaitTimersOf({ awaitedTimers }: Work): Promise<void> {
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

/** A clock that stands still while an answer is held back. */
const suiteTime = (): number => now() - heldMillis();

/** Sets a timeout on the clock of `suiteTime`. A real timer that fires early is set again. */
function setStoppableTimeout(setTimeout: Method, callback: Method, millis: number): NodeJS.Timeout {
  let due = suiteTime() + millis;
  const timer: NodeJS.Timeout = setTimeout(() => {
    const left = due - suiteTime();
    if (left > limitToleranceMillis || isPaused)
      return restart(timer, Math.max(left, recheckMillis));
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
  return firedAt !== undefined && now() - firedAt < loopGapMillis;
}

type TimeoutKind =
  /** The application has set it for a request, which has not ended before the timeout fires. */
  | 'awaited'
  /** The application sets it again as soon as it has fired, so it may take jobs from a queue. */
  | 'poller'
  /** Any other pausable timeout. It is taken for a time limit, such as a test's timeout. */
  | 'limit'
  /** Any other timeout. */
  | 'plain';

const isPausableTimeout = (millis: number, work: Work | undefined): boolean =>
  millis >= pausableFromMillis && millis < overflowMillis && !work?.isRepetition;

/** Whether a timeout belongs to no request, and has the length of a poller. */
const mayBePoller = (millis: number, work: Work | undefined): boolean =>
  work === undefined && millis > pollMillisMin && millis <= pollMillisMax;

/** The kind of a new timeout. The patched `setTimeout` must call this directly. */
function classifyTimeout(millis: number, work: Work | undefined): TimeoutKind {
  // This function and the patched `setTimeout` are on the stack.
  const agentFrames = 2;
  // A missing length gives NaN, and Node fires such a timeout at once.
  const firesSoon = Number.isNaN(millis) || millis <= awaitedUpToMillis;
  if (work !== undefined && firesSoon && isCalledByApplication(agentFrames)) return 'awaited';
  const isInLoop = mayBePoller(millis, work) && continuesLoop(millis);
  if (isInLoop && isCalledByApplication(agentFrames)) return 'poller';
  return isPausableTimeout(millis, work) ? 'limit' : 'plain';
}

function noteSlept(work: Work | undefined): void {
  if (work !== undefined) work.hasSlept = true;
}

function patchedTimeout(setTimeout: Method): Method {
  return (callback, delayArgument, ...args) => {
    const millis = Number(delayArgument);
    const work = current.getStore();
    if (typeof callback !== 'function') return setTimeout(callback, delayArgument, ...args);
    const kind = classifyTimeout(millis, work);
    const isPausable = isPausableTimeout(millis, work);
    const mustWait = gateOf(kind === 'poller');
    function fire(this: NodeJS.Timeout): void {
      if (mustWait(isPausable && isPaused)) return void this.refresh();
      noteSlept(work);
      if (mayBePoller(millis, work)) lastFired.set(millis, now());
      callback.apply(this, args);
    }
    if (kind === 'limit') return setStoppableTimeout(setTimeout, fire, millis);
    const timer = setTimeout(fire, delayArgument);
    noteTimer(timer, 'timeout');
    if (kind === 'awaited') work!.awaitedTimers.push(timer);
    if (kind === 'poller') addPoller(timer, millis);
    return timer;
  };
}

/** A pausable interval skips its turns while the process is paused. */
function patchedInterval(setInterval: Method): Method {
  return (callback, millis, ...args) => {
    if (typeof callback !== 'function') return setInterval(callback, millis, ...args);
    const work = current.getStore();
    const isPoller = millis <= pollMillisMax && isCalledByApplication(1);
    const isPausable = millis >= pausableFromMillis && !isRepeating();
    const mustWait = gateOf(true);
    function fireOrSkip(this: NodeJS.Timeout): void {
      if (mustWait(isPausable && isPaused)) return;
      noteSlept(work);
      callback.apply(this, args);
    }
    const timer = setInterval(fireOrSkip, millis, ...args);
    noteTimer(timer, 'interval');
    if (isPoller) addPoller(timer, Number(millis));
    return timer;
  };
}

/**
 * Of the timeouts of `node:timers/promises`, only a request's long one stands still during a hold,
 * because a race would refuse the call that follows it.
 */
function patchPromiseTimers(): void {
  patch(promises, 'setTimeout', (setTimeout) => (millis, ...rest) => {
    const work = current.getStore();
    const isLimit = work && millis > awaitedUpToMillis && isPausableTimeout(millis, work);
    const due = suiteTime() + Number(millis);
    const isStopped = gateOf(false);
    const mustWait = (): boolean =>
      (isLimit && due - suiteTime() > limitToleranceMillis) || isStopped();
    // Each further timeout fails if the signal has been aborted in the meantime.
    function goOn(value: unknown): unknown {
      if (mustWait()) return noteSleep(setTimeout, [recheckMillis, ...rest]).then(goOn);
      noteSlept(work);
      return value;
    }
    return noteSleep(setTimeout, [millis, ...rest]).then(goOn);
  });
  patch(promises.scheduler, 'wait', () => (millis, options) => {
    return promises.setTimeout(millis, undefined, options);
  });
  patch(promises, 'setInterval', (setInterval) => (...args) => {
    const mustWait = gateOf(true);
    return (async function* () {
      for await (const value of setInterval(...args)) if (!mustWait()) yield value;
    })();
  });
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

/** Rebuilds `AbortSignal.timeout` on the patched timers, which Node's own bypasses. */
function patchSignalTimeouts(): void {
  const { setTimeout } = timers;
  patch(AbortSignal, 'timeout', (timeout) => (millis) => {
    // The original is always called, so that it throws for a wrong argument.
    timeout.call(AbortSignal, millis);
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
    protectTimersIn(object);
  }
  saveTimers();
  patchPromiseTimers();
  patchSocketTimeouts();
  patchSignalTimeouts();
  syncBuiltinESMExports();
}
