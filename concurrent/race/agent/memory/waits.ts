/**
 * A *wait* is an `await` or a `then` whose code has not run yet. One that outlasts a race may hold
 * a repetition's job in its variables, whatever it waits for. A worker is idle if it is back in the
 * waits that it has left for its jobs. Any other wait of such a worker must not end.
 */
import { promiseHooks } from 'node:v8';
import { saveCallers } from '../source-lines.ts';
import { isRepeating } from '../work.ts';
import { hasTakenJob, hasWokenWorker, isWatchingHandOvers, noteBusyWorker } from './hand-over.ts';
import { enterCode, type Locals, leaveCode, localsOfWait, settleLocals } from './locals.ts';
import { isBeforeFirstRequest, isOlderThanRace, now, positionOf } from './sleeps.ts';
import { isWatched, roleAt } from './watched-code.ts';

interface Wait {
  /** See `placeOf`. */
  readonly place: () => string | undefined;
  readonly beganAt: number;
  /** Whether it has begun before the first request. */
  readonly isEarly: boolean;
  readonly isOfRepetition: boolean;
  readonly locals: Locals | undefined;
  holdsJob?: true;
}

export interface WaitListener {
  /** Called before the service's code goes on with a repetition, while no memory is watched. */
  onLateRepetition(): void;
  /** Called before a worker goes on with a job from an earlier race. */
  onLateJob(): void;
  /** Called before a worker goes on whose local variables are due. Its result is called after. */
  onDueLocals(): () => void;
}

/** Node's hook, `then`, `catch`, and the code that waits. */
const callersMax = 4;
const frameOfHook = /\.(then|catch|finally) \(<anonymous>\)|[( ]node:internal\/promise_hooks/;

const waits = new WeakMap<object, Wait>();
const takersWaits = new Set<Wait>();
/** The waits that began before the first request, and have ended after it. */
const leftEarly: Wait[] = [];
/** The waits that began before this race, and have ended in it. */
const leftInRace: Wait[] = [];

/**
 * The stack's line for a wait, or undefined if it is not in watched code. Neither is a wait of
 * `Promise.race`, which may stay behind in a signal to stop.
 */
function placeOf(callers: readonly string[]): string | undefined {
  const frame = callers.find((one) => !frameOfHook.test(one)) ?? '';
  return isWatched(roleAt(frame)) ? `at ${positionOf(frame)}` : undefined;
}

function take(promise: object): Wait | undefined {
  const wait = waits.get(promise);
  waits.delete(promise);
  takersWaits.delete(wait!);
  return wait;
}

/** Must be called at the start, because a worker begins to wait long before a race. */
export function watchWaits(listener: WaitListener): void {
  let afterCode: (() => void) | undefined;
  promiseHooks.createHook({
    init(promise, parent) {
      if (parent === undefined) return;
      const callers = saveCallers(1, callersMax);
      const wait = {
        place: () => placeOf(callers()),
        locals: localsOfWait(),
        beganAt: now(),
        isEarly: isBeforeFirstRequest(),
        isOfRepetition: isRepeating(),
      };
      waits.set(promise, wait);
      if (!wait.isOfRepetition && hasTakenJob()) takersWaits.add(wait);
    },
    before(promise) {
      const wait = take(promise);
      if (wait === undefined) return;
      if (wait.holdsJob) listener.onLateJob();
      if (enterCode(wait.place, wait.locals)) afterCode = listener.onDueLocals();
      if (wait.isEarly && !isBeforeFirstRequest()) leftEarly.push(wait);
      if (isWatchingHandOvers()) {
        if (isOlderThanRace(wait)) leftInRace.push(wait);
      } else if (wait.isOfRepetition && wait.place()) listener.onLateRepetition();
    },
    after() {
      leaveCode();
      afterCode?.();
      afterCode = undefined;
    },
    // `await 1` makes a promise that has a parent too.
    settled: take,
  });
}

function byPlace(all: Iterable<Wait>): ReadonlyMap<string, readonly Wait[]> {
  const groups = new Map<string, Wait[]>();
  for (const wait of all) {
    const place = wait.place();
    if (place === undefined) continue;
    if (!groups.has(place)) groups.set(place, []);
    groups.get(place)!.push(wait);
  }
  return groups;
}

/** A worker was busy if it has woken where no idle one waits. Must be called before a rollback. */
export function findBusyWorkers(): void {
  if (!hasWokenWorker()) return;
  const idle = byPlace([...leftEarly, ...takersWaits]);
  if ([...byPlace(leftInRace).keys()].some((place) => !idle.has(place))) noteBusyWorker();
}

/** Marks the waits of the workers that are not idle. Must be called after the last rollback. */
export function markWaitsWithJobs(): void {
  const idle = takersWaits.size > 0 ? [byPlace(leftEarly), byPlace(leftInRace)] : [];
  settleLocals(takersWaits);
  for (const [place, group] of byPlace(takersWaits)) {
    const isIdle = idle.some((left) => group.length <= (left.get(place)?.length ?? 0));
    if (!isIdle) for (const wait of group) wait.holdsJob = true;
  }
  takersWaits.clear();
  leftInRace.length = 0;
}
