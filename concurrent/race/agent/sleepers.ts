/**
 * A *sleeper* is a background task whose timer was pending when a race ended. The race has not
 * waited for it, so it may yet find the repetitions' jobs in a queue. A test cannot be a sleeper,
 * because it waits for its answer during a race. This file marks the code of sleepers, and
 * strays.ts refuses their outside calls.
 */
import { promiseHooks } from 'node:v8';
import { randomWord, withoutRandomText } from '../secrets.ts';
import { callerKind } from './memory/watched-code.ts';
import { isApplicationOnStack } from './source-lines.ts';
import { agentId, current, registerWork, type Work } from './work.ts';

/** The shortest time that workers get to take their jobs. A shorter timer has fired by then. */
export const queueMillis = 300;

/** The stand-ins for a request under which sleepers run, by who has set the timer. */
const ofApplication = registerWork(`${agentId}.`);
const ofPackage = registerWork(`${agentId}.`);
/** The real functions, which are saved at the start because fake timers replace them. */
const real = { queueMicrotask, nextTick: process.nextTick };
let endedRaceCount = 0;
/** The URLs that sleepers have read since one of them last woke. */
const readUrls = new Set<string>();
/** The hosts at which a sleeper has read one URL twice. */
const hostsWithJobs = new Set<string>();

export function noteEndOfRace(): void {
  endedRaceCount++;
}

export const isSleeper = (work: Work | undefined): boolean =>
  work === ofApplication || work === ofPackage;

/**
 * Whether the running code is the application's, and belongs to a sleeper. A package's timer counts
 * only if it has called the application, as a scheduler does. A client's heartbeat does not count.
 */
export function isSleeperOfApplication(work: Work | undefined): boolean {
  return work === ofApplication || (work === ofPackage && isApplicationOnStack());
}

/**
 * Notes a sleeper's call with a method such as GET, and returns whether it may carry a job. A task
 * that polls reads each URL once when it wakes. The jobs of repetitions are copies of each other,
 * apart from random ids.
 */
export function isRepeatedRead(host: string, path: string): boolean {
  const url = host + withoutRandomText(path, randomWord);
  if (readUrls.has(url)) hostsWithJobs.add(host);
  readUrls.add(url);
  return hostsWithJobs.has(host);
}

/**
 * Marks the code that awaits a promise which the running timer resolves, as in a loop around
 * `await sleep(5000)`. That code runs in the microtasks that follow the timer.
 */
function markContinuations(): void {
  const stop = promiseHooks.onBefore(() => {
    if (current.getStore() === undefined) current.enterWith(ofApplication);
  });
  real.queueMicrotask(() => real.nextTick(stop));
}

/** Runs the action of a timer that has fired. */
export type Waker = (action: () => void) => void;

const runAsUsual: Waker = (action) => action();

/** Returns the waker for a timer that is being set, and for which a race does not wait. */
export function wakerFor(millis: number, isSetByApplication: () => boolean): Waker {
  const work = current.getStore();
  if (!(millis > queueMillis) || work?.isRepetition) return runAsUsual;
  // A request's own timer finds no job of a repetition in memory that is rolled back.
  if (work !== undefined && !isSleeper(work) && callerKind(2) === 'watched') return runAsUsual;
  const countAtStart = endedRaceCount;
  const sleeper = isSetByApplication() ? ofApplication : ofPackage;
  return (action) => {
    const isOfOpenRequest = work !== undefined && !isSleeper(work) && !work.isAnswered;
    if (endedRaceCount === countAtStart || isOfOpenRequest) return action();
    readUrls.clear();
    if (sleeper === ofApplication && work === undefined) markContinuations();
    current.run(sleeper, action);
  };
}
