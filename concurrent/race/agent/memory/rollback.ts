/**
 * Undoes what repetitions have changed in the application's memory. A job that they left there
 * could be sent at any later time and in any way, and nothing would tell it from one of the suite.
 */
import type http from 'node:http';
import timers from 'node:timers';
import { cutOff } from '../strays.ts';
import { current } from '../work.ts';
import { ageObjects, prepareAging } from './age.ts';
import {
  rewatchLongLoops,
  setBreakpoints,
  unwatchAssignments,
  watchAssignments,
} from './breakpoints.ts';
import { unwatchCollections, watchCollections } from './collections.ts';
import { reportHandOversTo } from './hand-over.ts';
import { guardHiddenState, unguardHiddenState } from './hidden-state.ts';
import { beginRun, showChanges } from './hiding.ts';
import { unloadBrokenModules } from './late-modules.ts';
import { forgetOperations } from './operations.ts';
import { forgetPromises } from './resolvers.ts';
import { bypassFakeTimers, clearTimers } from './timers.ts';
import { noteFailure, setLogging, undoChanges } from './undo-log.ts';
import { type PeerOf, watchWakeUps } from './wake-ups.ts';
import { restoreWasm, saveWasm } from './wasm.ts';
import { releaseWorkers, stopWorkers } from './workers.ts';

/** The real function, which is saved at the start because a test may replace it. */
const { setImmediate } = timers;

/** The number of the race's last run. It is undefined until the first one. */
let lastRun: number | undefined;
/** The globals of the service that was raced last. */
let globals: typeof globalThis;
/** Tells the command that some memory could not be put back. */
let reportDamage: (reason: string) => void;

function watch(): void {
  setLogging(true);
  watchAssignments(globals);
  watchCollections(globals);
  guardHiddenState(globals);
  bypassFakeTimers(globals);
}

/** Watches the rest of this turn of the event loop, and then rolls it back. */
function watchLateRepetition(): void {
  prepareAging();
  ageObjects();
  watch();
  current.run(undefined, () => setImmediate(() => lastRun ?? unwatchMemory()));
}

/** Must be called at the start. */
export function watchLateWork(report: typeof reportDamage, peerOf: PeerOf): void {
  reportDamage = report;
  reportHandOversTo(report);
  watchWakeUps(watchLateRepetition, peerOf);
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
  }
  showChanges();
  if (run !== lastRun) {
    beginRun();
    ageObjects();
  }
  lastRun = run;
  globals = globalsOf(server);
  watch();
}

/** Undoes the changes so far. */
export function rollBackMemory(): void {
  showChanges();
  clearTimers();
  const lasting = unloadBrokenModules();
  if (lasting !== undefined)
    noteFailure(
      `only a repetition has loaded ${lasting}, which may have opened a file or started an interval. Load it at the start`,
    );
  const failure = undoChanges();
  rewatchLongLoops();
  if (failure === undefined) return;
  cutOff();
  reportDamage(
    `${failure}. It may hold jobs of repeated requests, so its later calls to other services and its writes to files were refused`,
  );
}

/** As `rollBackMemory`, for the last time in a race. Must be called before the suite goes on. */
export function unwatchMemory(): void {
  unwatchAssignments();
  unwatchCollections();
  unguardHiddenState();
  rollBackMemory();
  restoreWasm();
  forgetPromises();
  forgetOperations();
  lastRun = undefined;
  setLogging(false);
  releaseWorkers('ending');
}
