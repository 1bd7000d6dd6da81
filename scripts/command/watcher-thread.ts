/**
 * A thread that watches the main thread, which notices nothing while it computes. It interrupts a
 * call that takes too much time or memory, and ends a worker process whose parent has gone.
 */
import { getHeapStatistics } from 'node:v8';
import { Worker } from 'node:worker_threads';

/** The processor time of one call. */
export const secondsMax = 4;
/** The memory that one call may allocate and keep. */
export const bytesMax = getHeapStatistics().heap_size_limit / 8;

export type Excess = 'time' | 'memory';

const hook = 'lockstep.supervisor';

/**
 * A long garbage collection must not count as a loop. So after half of the time, the thread waits
 * for an answer from the main thread, which comes only while JavaScript runs, and then counts the
 * second half.
 */
const program = `
const { running, parent } = require('node:worker_threads').workerData;
const millisUsed = () => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
};
const hasParent = () => {
  try {
    return process.ppid === parent && process.kill(parent, 0);
  } catch {
    return false;
  }
};
let call, since, bytes, hasAnswered, isWaiting;
function evaluate(expression, then) {
  const session = new (require('node:inspector').Session)();
  session.connectToMainThread();
  isWaiting = true;
  session.post('Runtime.evaluate', { expression }, () => {
    session.disconnect();
    isWaiting = false;
    then();
  });
}
setInterval(() => {
  if (parent !== undefined && !hasParent()) process.kill(process.pid, 'SIGKILL');
  if (isWaiting) return;
  const now = Atomics.load(running, 0);
  if (now !== call || now === 0) {
    [call, since, bytes, hasAnswered] = [now, millisUsed(), process.memoryUsage.rss(), false];
    return;
  }
  const isLarge = process.memoryUsage.rss() - bytes > ${bytesMax};
  const isLate = millisUsed() - since > ${secondsMax * 500};
  const words = JSON.stringify([call, isLarge ? 'memory' : 'time']);
  if (isLarge || (isLate && hasAnswered))
    evaluate("process[Symbol.for('${hook}')](..." + words + ')', () => (call = 0));
  else if (isLate) evaluate('0', () => ([since, hasAnswered] = [millisUsed(), true]));
}, 20);
`;

/**
 * `running` is the cell of harness/lib/supervised.ts. `onExcess` is called on the main thread, on
 * top of the stack of the call. A worker process passes the id of its parent.
 */
export function startWatcher(
  running: Int32Array,
  onExcess: (excess: Excess) => void,
  parent?: number,
): void {
  Reflect.set(process, Symbol.for(hook), (call: number, excess: Excess) => {
    if (running[0] === call) onExcess(excess);
  });
  const workerData = { running, parent };
  new Worker(program, { eval: true, workerData, execArgv: [], env: {} }).unref();
}
