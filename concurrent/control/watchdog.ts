/**
 * Reports a turn that never ends: a synchronous loop, or an endless chain of microtasks. Nothing
 * else on the main thread runs then, not even the test runner's timeout. A second thread counts the
 * processor time of the current turn, and interrupts the main thread through the inspector. The
 * loop cannot be unwound safely, so the process ends.
 */

import { writeSync } from 'node:fs';
import { isMainThread, Worker } from 'node:worker_threads';
import { reasonLine } from '../../harness/reasons.ts';
import { realProcess } from './real-process.ts';
import { sourceLine } from './source-line.ts';

/** Inside a host, `process.pid` is a simulated one. */
const { pid } = realProcess;
const reportKey = 'lockstep.concurrent.endlessTurn';

/** The cells of the shared memory. A limit of 0 means that no run is in progress. */
const turnCell = 0;
const limitCell = 1;

const program = `
const { workerData: cells } = require('node:worker_threads');
const used = () => { const { user, system } = process.cpuUsage(); return (user + system) / 1000; };
let turn, since;
const poll = setInterval(() => {
  const current = Atomics.load(cells, ${turnCell});
  const limit = Atomics.load(cells, ${limitCell});
  if (current !== turn || limit === 0) [turn, since] = [current, used()];
  if (limit === 0 || used() - since < limit) return;
  since = Infinity;
  const session = new (require('node:inspector').Session)();
  session.connectToMainThread();
  session.post('Runtime.evaluate', { expression: "process[Symbol.for('${reportKey}')]()" });
}, 250);
`;

/** Jest loads this module again for each test file, and all copies share one thread. */
const sharedKey = Symbol.for('lockstep.concurrent.watchdog');
const shared: { readonly cells: Int32Array; isStarted: boolean } = Reflect.get(
  realProcess,
  sharedKey,
) ?? {
  cells: new Int32Array(new SharedArrayBuffer(8)),
  isStarted: false,
};
Object.defineProperty(realProcess, sharedKey, { value: shared });
const { cells } = shared;

/**
 * Starts the thread, once for the process. It cannot interrupt a test that itself runs in a worker
 * thread.
 */
function start(): void {
  if (shared.isStarted || !isMainThread) return;
  shared.isStarted = true;
  const options = { eval: true, workerData: cells, execArgv: [], env: {} };
  // A process that may not start threads runs without the watchdog.
  try {
    new Worker(program, options).on('error', () => {}).unref();
  } catch {}
}

export function countTurn(): void {
  cells[turnCell]!++;
}

/**
 * Runs work of Lockstep's own, and then starts the turn's clock anew. The work must be done only
 * once, or it would hide a loop that causes it.
 */
export function unwatched<T>(action: () => T): T {
  const limit = Atomics.exchange(cells, limitCell, 0);
  try {
    return action();
  } finally {
    countTurn();
    cells[limitCell] = limit;
  }
}

/** Watches turns until the returned function is called. `describe` gives the steps so far. */
export function watchTurns(
  control: { outside(body: () => void): void },
  millisMax: number,
  describe: () => string,
): () => void {
  start();
  Reflect.set(realProcess, Symbol.for(reportKey), () => {
    const headline = `[unknown] One turn has used ${millisMax} ms of processor time, and is at ${sourceLine() ?? 'an unknown line'}.`;
    const advice = 'The process ends, because a loop cannot be stopped.';
    // Inside the run, the text would be held back as a log, and a host may signal no real process.
    control.outside(() => {
      writeSync(2, `${headline}\n${advice}\n\n${describe()}\n\n${reasonLine('endless-turn')}\n`);
      // Test runners replace `process.exit`.
      realProcess.kill(pid, 'SIGKILL');
    });
  });
  countTurn();
  cells[limitCell] = Math.min(millisMax, 2 ** 31 - 1);
  return () => {
    cells[limitCell] = 0;
  };
}
