/**
 * Undoes what repetitions have changed in the application's memory. A job that they left there
 * could be sent at any later time and in any way, and nothing would tell it from one of the suite.
 */
import { createHook, executionAsyncResource } from 'node:async_hooks';
import type http from 'node:http';
import timers from 'node:timers';
import { cutOff } from '../strays.ts';
import { current, isRepeating } from '../work.ts';
import { ageObjects, prepareAging } from './age.ts';
import { hasBlockedJobs } from './blocked-jobs.ts';
import { setBreakpoints, unwatchAssignments, watchAssignments } from './breakpoints.ts';
import { unwatchCollections, watchCollections } from './collections.ts';
import { dropWakeUps, endHandOvers, isWatchingHandOvers, watchHandOvers } from './hand-over.ts';
import { guardHiddenState, unguardHiddenState } from './hidden-state.ts';
import { unloadBrokenModules } from './late-modules.ts';
import { bypassFakeTimers, clearTimers, forgetTakersTimers } from './timers.ts';
import { noteFailure, undoChanges } from './undo-log.ts';
import { findBusyWorkers, markWaitsWithJobs, watchWaits } from './waits.ts';
import { restoreWasm, saveWasm } from './wasm.ts';
import { releaseWorkers, stopWorkers } from './workers.ts';
import { forgetWorkersChanges } from './workers-state.ts';

/** The real function, which is saved at the start because a test may replace it. */
const { setImmediate } = timers;
const waitingFailure = 'a background task keeps waiting with the job of a repetition';
/** Node's operations that end by themselves, such as reading a file. A connection outlives them. */
const operationTypes = /REQ|^(ZLIB|Immediate)$/;
const operations = new WeakSet<object>();

/** The number of the race's last run. It is undefined until the first one. */
let lastRun: number | undefined;
/** The globals of the service that was raced last. */
let globals: typeof globalThis;
/** Tells the command that some memory could not be put back. */
let reportDamage: (reason: string) => void;

function fail(reason: string): void {
  cutOff();
  reportDamage(reason);
}

function watch(onHandOver?: () => void): void {
  watchAssignments(globals);
  watchCollections(globals);
  watchHandOvers(onHandOver);
  guardHiddenState(globals);
  bypassFakeTimers(globals);
}

/** Watches the rest of this turn of the event loop, and then rolls it back. */
function watchLateRepetition(): void {
  prepareAging();
  ageObjects();
  watch(() => fail('a repetition has given a job to a background task after its race'));
  current.run(undefined, () => setImmediate(() => lastRun ?? unwatchMemory()));
}

/** Sees a repetition go on through a callback, as waits.ts does for a promise. */
const callbackHook = createHook({
  init(_id, type, _trigger, resource) {
    if (isRepeating() && operationTypes.test(type)) operations.add(resource);
  },
  before() {
    if (!isWatchingHandOvers() && operations.has(executionAsyncResource())) watchLateRepetition();
  },
});

/** Must be called at the start. */
export function watchLateWork(report: typeof reportDamage): void {
  reportDamage = report;
  watchWaits({
    onLateRepetition: watchLateRepetition,
    onLateJob: () => fail(waitingFailure),
    onDueLocals() {
      if (!isWatchingHandOvers()) watchAssignments(globals);
      return () => {
        if (!isWatchingHandOvers()) unwatchAssignments();
      };
    },
  });
}

/** Jest runs the service in a context that has its own `Array`, `Map` and `Set`. */
function globalsOf(server: http.Server): typeof globalThis {
  const [listener = Function] = server.listeners('request');
  // An application of Express has a `constructor` of its own, which is from Node's context.
  const makeFunction = Object.getPrototypeOf(listener).constructor.constructor;
  return makeFunction === Function ? globalThis : makeFunction('return globalThis')();
}

/** Must be called before each race. `parser` is the path of acorn. */
export async function prepareRollback(parser: string): Promise<void> {
  // Its promises call the listeners of all requests from one loop, outside of their contexts.
  if ('__zone_symbol__Promise' in globalThis)
    throw new Error(
      'zone.js hides which request has started a background task. Leave it out of the tests',
    );
  await setBreakpoints(parser);
  prepareAging();
}

/** Must be called before each repetition, with the number of its run. */
export function watchMemory(server: http.Server, run: number): void {
  if (lastRun === undefined) {
    stopWorkers();
    saveWasm();
    callbackHook.enable();
  }
  if (run !== lastRun) ageObjects();
  lastRun = run;
  globals = globalsOf(server);
  watch();
}

/** Undoes the changes so far. */
export function rollBackMemory(): void {
  clearTimers();
  dropWakeUps();
  findBusyWorkers();
  const lasting = unloadBrokenModules();
  if (lasting !== undefined)
    noteFailure(
      `only a repetition has loaded ${lasting}, which may have opened a file or started an interval. Load it at the start`,
    );
  const failure = undoChanges();
  if (failure !== undefined) fail(failure);
}

/** As `rollBackMemory`, for the last time in a race. Must be called before the suite goes on. */
export function unwatchMemory(): void {
  unwatchAssignments();
  unwatchCollections();
  unguardHiddenState();
  const sleepsWithJob = forgetTakersTimers();
  if (hasBlockedJobs() || sleepsWithJob) noteFailure(waitingFailure);
  rollBackMemory();
  forgetWorkersChanges();
  markWaitsWithJobs();
  restoreWasm();
  lastRun = undefined;
  endHandOvers();
  releaseWorkers('ending');
}
