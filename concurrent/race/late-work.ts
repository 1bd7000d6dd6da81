/**
 * Ends the work that repetitions have put off with a timer, or that waits for a slow operation,
 * before the last restore of their race. Its statements are then undone with all others.
 */
import type { Held, Link } from './link.ts';
import { isRepetition } from './protocol.ts';
import type { RaceContext } from './run.ts';
import { obstacleOf } from './run-claims.ts';

/** The limit on how many timers in a row fire early. A loop without an end stops there. */
const roundsMax = 20;
/** The time that the code of a timer gets to make a statement, or to set its next timer. */
const quietMillis = 25;
const lateMillisMax = 2000;
const lastStatementMillis = 200;
const computingMillisMax = 10_000;

/** Ends the repetitions' work, and rolls the memory back. Throws if some of that work goes on. */
export async function finishLateWork(context: RaceContext): Promise<void> {
  const deadline = performance.now() + computingMillisMax;
  // The first rollback removes the jobs that are still queued, so only the running ones remain.
  do {
    await runLastStatements(context);
    const isComputing = await context.ask('isComputing');
    await context.ask('rollBackMemory');
    if (!isComputing) return;
  } while (performance.now() < deadline);
  throw new Error('the slow operations of repetitions, such as hashes, take more than 10 s');
}

async function runLastStatements(context: RaceContext): Promise<void> {
  const { proxy, traffic, ask } = context;
  let count = 0;
  function claim(held: Held): boolean {
    if (!isRepetition(held.owner)) return false;
    count++;
    if (obstacleOf(held, [], context) === undefined) held.link.release(held);
    else held.link.destroy();
    return true;
  }
  const links = (): readonly Link[] =>
    [...proxy.links].filter(({ last }) => isRepetition(last?.owner ?? ''));
  const isIdle = (): boolean => links().every(({ wire }) => !wire.isBusy);
  const deadline = performance.now() + lateMillisMax;
  traffic.claim = claim;
  try {
    traffic.deferred = traffic.deferred!.filter((held) => !claim(held));
    for (let round = 0; round < roundsMax && performance.now() < deadline; ) {
      if ((await ask('fireTimers')) || count > 0) round++;
      else if (!(await ask('isComputing')) && count === 0) break;
      count = 0;
      await proxy.until(isIdle, deadline - performance.now());
      await proxy.until(() => false, quietMillis);
    }
  } finally {
    traffic.claim = () => false;
    await proxy.until(isIdle, lastStatementMillis);
    // These would keep the restore waiting for their locks.
    for (const link of links()) if (link.wire.isBusy || link.wire.isInTransaction) link.destroy();
  }
}
