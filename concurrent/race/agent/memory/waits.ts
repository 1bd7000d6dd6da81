/**
 * A *wait* is an `await` or a `then` whose code has not run yet. One that outlasts a race may hold
 * a repetition's job in its variables, whatever it waits for. A worker is idle if it is back in the
 * waits that it has left for its jobs. Any other wait of such a worker must not end.
 */
import { promiseHooks } from 'node:v8';
import { saveCallers } from '../source-lines.ts';
import { isRepeating } from '../work.ts';
import { hasTakenJob, isWatchingHandOvers } from './hand-over.ts';
import { takeLoopsWithJobs } from './local-batches.ts';
import { isBeforeFirstRequest, isOlderThanRace, now, positionOf } from './sleeps.ts';
import { isWatched, roleAt } from './watched-code.ts';

interface Wait {
  readonly callers: () => readonly string[];
  readonly beganAt: number;
  /** Whether it has begun before the first request. */
  readonly isEarly: boolean;
  readonly isOfRepetition: boolean;
  holdsJob?: true;
}

export interface WaitListener {
  /** Called before the service's code goes on with a repetition, while no memory is watched. */
  onLateRepetition(): void;
  /** Called before a worker goes on with a job from an earlier race. */
  onLateJob(): void;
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
 * The position of the wait, or undefined if it is not in watched code. Neither is a wait of
 * `Promise.race`, which may stay behind in a signal to stop.
 */
function placeOf({ callers }: Wait): string | undefined {
  const frame = callers().find((one) => !frameOfHook.test(one)) ?? '';
  return isWatched(roleAt(frame)) ? positionOf(frame) : undefined;
}

function take(promise: object): Wait | undefined {
  const wait = waits.get(promise);
  waits.delete(promise);
  takersWaits.delete(wait!);
  return wait;
}

/** Must be called at the start, because a worker begins to wait long before a race. */
export function watchWaits(listener: WaitListener): void {
  promiseHooks.createHook({
    init(promise, parent) {
      if (parent === undefined) return;
      const wait = {
        callers: saveCallers(1, callersMax),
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
      if (wait.isEarly && !isBeforeFirstRequest()) leftEarly.push(wait);
      if (isWatchingHandOvers()) {
        if (isOlderThanRace(wait)) leftInRace.push(wait);
      } else if (wait.isOfRepetition && placeOf(wait)) listener.onLateRepetition();
    },
    // `await 1` makes a promise that has a parent too.
    settled: take,
  });
}

function byPlace(all: Iterable<Wait>): ReadonlyMap<string, readonly Wait[]> {
  const groups = new Map<string, Wait[]>();
  for (const wait of all) {
    const place = placeOf(wait);
    if (place === undefined) continue;
    if (!groups.has(place)) groups.set(place, []);
    groups.get(place)!.push(wait);
  }
  return groups;
}

/** Marks the waits of the workers that are not idle. Must be called at the end of a race. */
export function markWaitsWithJobs(): void {
  const idle = takersWaits.size > 0 ? [byPlace(leftEarly), byPlace(leftInRace)] : [];
  const isInLoopWithJobs = takeLoopsWithJobs();
  for (const [place, group] of byPlace(takersWaits)) {
    const isIdle = idle.some((left) => group.length <= (left.get(place)?.length ?? 0));
    if (!isIdle || isInLoopWithJobs(`at ${place}`)) for (const wait of group) wait.holdsJob = true;
  }
  takersWaits.clear();
  leftInRace.length = 0;
}
