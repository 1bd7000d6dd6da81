/**
 * Stops a call of users' code that never returns (harness/lib/supervised.ts).
 *
 * Only a timeout of `node:vm` can end a loop and let the program go on, and such a timeout costs
 * more than most handlers. So a job first runs without any. If a call does not return, the process
 * is given up, and a new process repeats the job. That process gives a timeout to the same call and
 * to all later ones, so the failure is shrunk and reported like an exception of the code.
 */

import { spawnSync } from 'node:child_process';
import { getHeapStatistics } from 'node:v8';
import { createContext, Script } from 'node:vm';
import { StoppedError, supervision } from '../../harness/lib/supervised.ts';
import { CommandError } from './command-error.ts';
import { exitCodes } from './exit-codes.ts';
import { bytesMax, type Excess, secondsMax, startWatcher } from './watcher-thread.ts';

/** A call that did not return, as plain data. */
export interface StuckCall {
  /** The number of the job's calls before it. */
  readonly index: number;
  readonly excess: Excess;
  /** The frames of its stack trace, each on a new line. */
  readonly frames: string;
}

export interface Supervision {
  /** Must not return. */
  readonly onStuck: (stuck: StuckCall) => void;
  /** Set if the job is repeated because of this call. */
  readonly repeats?: StuckCall | undefined;
  /** The id of the process with which this one must end. */
  readonly parent?: number;
}

/** The environment variable with which a command is repeated. */
const repeatedCall = 'LOCKSTEP_STUCK_CALL';

let job: Supervision | undefined;
let stops = 0;

/** Watches the calls of a new job. */
export function supervise(next: Supervision): void {
  if (job === undefined) {
    supervision.running = new Int32Array(new SharedArrayBuffer(4));
    startWatcher(supervision.running, reportStuck, next.parent);
  }
  job = next;
  stops = 0;
  supervision.calls = 0;
  const { repeats } = next;
  supervision.makeCall =
    repeats &&
    ((call) => (supervision.calls > repeats.index ? withTimeout(call, repeats) : call()));
}

/** Whether the present job has stopped a call. */
export function hasStoppedCall(): boolean {
  return stops > 0;
}

/** For a call that did not return, if repeating its job has not led to a failing run. */
export function stuckError(protocol: string, stuck: StuckCall): CommandError {
  const { message } = errorFor(stuck);
  const hint = `It was stopped here:${stuck.frames}`;
  return new CommandError(exitCodes.usage, `a function of ${protocol} ${message}`, hint);
}

/** Watches a command that calls users' code in its own process, and has printed nothing yet. */
export function superviseCommand(): void {
  const given = process.env[repeatedCall];
  const repeats = given === undefined ? undefined : (JSON.parse(given) as StuckCall);
  const onStuck = (stuck: StuckCall): void => {
    const env = { ...process.env, [repeatedCall]: JSON.stringify({ ...stuck, index: 0 }) };
    const words = [...process.execArgv, ...process.argv.slice(1)];
    const { status } = spawnSync(process.execPath, words, { stdio: 'inherit', env });
    process.exit(status ?? exitCodes.interrupted);
  };
  supervise({ onStuck, repeats });
}

function errorFor({ excess, frames }: StuckCall): StoppedError {
  const error = new StoppedError(
    excess === 'time'
      ? `did not return within ${secondsMax} seconds of processor time`
      : 'did not return, and was filling the memory',
  );
  error.stack = `${error}${frames}`;
  return error;
}

function reportStuck(excess: Excess): void {
  if (job?.repeats !== undefined && supervision.calls > job.repeats.index) return;
  const { stack = '' } = new Error();
  // The frames up to the expression that the thread has evaluated are the supervisor's own.
  const frames = stack.replace(/^[\s\S]*?\n\s+at <anonymous>:.*/, '');
  job?.onStuck({ index: supervision.calls - 1, excess, frames });
}

/** The watcher has judged the call already. Shrinking then repeats it many times. */
const confirmingMillis = 500;
const repeatingMillis = 50;

let script: Script | undefined;
let context: { call?: () => unknown } | undefined;

/**
 * A timeout counts real time, which a busy machine stretches. So the call, which has no side
 * effects, is tried with longer and longer timeouts, until it has had its processor time.
 */
function withTimeout<T>(call: () => T, stuck: StuckCall): T {
  script ??= new Script('call()');
  context ??= createContext({});
  for (let timeout = stuck.excess === 'time' ? 100 : 20; ; timeout *= 2) {
    const cpu = process.cpuUsage();
    const heap = getHeapStatistics().used_heap_size;
    try {
      context.call = call;
      return script.runInContext(context, { timeout, displayErrors: false });
    } catch (error) {
      if (Object(error).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    }
    const { user, system } = process.cpuUsage(cpu);
    const isLate = (user + system) / 1000 > (stops === 0 ? confirmingMillis : repeatingMillis);
    if (!isLate && getHeapStatistics().used_heap_size - heap < bytesMax / 2) continue;
    stops += 1;
    throw errorFor(stuck);
  }
}
