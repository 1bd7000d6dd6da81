/**
 * Undoes what repetitions have changed in the application's memory. A job that they left there
 * could be sent at any later time and in any way, and nothing would tell it from one of the suite.
 */
import type http from 'node:http';
import { ageObjects, prepareAging } from './age.ts';
import { hasBlockedJobs } from './blocked-jobs.ts';
import { setBreakpoints, unwatchAssignments, watchAssignments } from './breakpoints.ts';
import { unwatchCollections, watchCollections } from './collections.ts';
import { endHandOvers, watchPromises } from './hand-over.ts';
import { guardHiddenState, unguardHiddenState } from './hidden-state.ts';
import { unloadBrokenModules } from './late-modules.ts';
import { bypassFakeTimers, clearTimers, forgetTakersTimers } from './timers.ts';
import { noteFailure, undoChanges } from './undo-log.ts';
import { restoreWasm, saveWasm } from './wasm.ts';
import { releaseWorkers, stopWorkers } from './workers.ts';

/** The number of the race's last run. It is undefined until the first one. */
let lastRun: number | undefined;

/** Jest runs the service in a context that has its own `Array`, `Map` and `Set`. */
function globalsOf(server: http.Server): typeof globalThis {
  const [listener = Function] = server.listeners('request');
  // An application of Express has a `constructor` of its own, which is from Node's context.
  const makeFunction = Object.getPrototypeOf(listener).constructor.constructor;
  return makeFunction === Function ? globalThis : makeFunction('return globalThis')();
}

/** Must be called before each race. `parser` is the path of acorn. */
export async function prepareRollback(parser: string): Promise<void> {
  await setBreakpoints(parser);
  prepareAging();
}

/** Must be called before each repetition, with the number of its run. */
export function watchMemory(server: http.Server, run: number): void {
  if (lastRun === undefined) {
    stopWorkers();
    saveWasm();
  }
  if (run !== lastRun) ageObjects();
  lastRun = run;
  const globals = globalsOf(server);
  watchAssignments(globals);
  watchCollections(globals);
  watchPromises();
  guardHiddenState(globals);
  bypassFakeTimers(globals);
}

/** Undoes the changes so far. Returns why some memory is not as it was, or undefined if all is. */
export function rollBackMemory(): string | undefined {
  clearTimers();
  const lasting = unloadBrokenModules();
  if (lasting !== undefined)
    noteFailure(
      `only a repetition has loaded ${lasting}, which may have opened a file or started an interval. Load it at the start`,
    );
  return undoChanges();
}

/** As `rollBackMemory`, for the last time in a race. Must be called before the suite goes on. */
export function unwatchMemory(): string | undefined {
  unwatchAssignments();
  unwatchCollections();
  unguardHiddenState();
  const sleepsWithJob = forgetTakersTimers();
  if (hasBlockedJobs() || sleepsWithJob)
    noteFailure('a background task keeps waiting with the job of a repetition');
  const failure = rollBackMemory();
  restoreWasm();
  lastRun = undefined;
  endHandOvers();
  releaseWorkers('ending');
  return failure;
}
