/**
 * Ends the work that repetitions have put off with a timer, before the last restore of their race.
 * Its statements are then undone with all others.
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

/** Lets the repetitions' last statements run, and then rolls the memory back. */
export async function finishLateWork(context: RaceContext): Promise<void> {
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
    for (let round = 0; round < roundsMax && performance.now() < deadline; round++) {
      if (!(await ask('fireTimers')) && count === 0) break;
      count = 0;
      await proxy.until(isIdle, deadline - performance.now());
      await proxy.until(() => false, quietMillis);
    }
    await ask('rollBackMemory');
  } finally {
    traffic.claim = () => false;
    await proxy.until(isIdle, lastStatementMillis);
    // These would keep the restore waiting for their locks.
    for (const link of links()) if (link.wire.isBusy || link.wire.isInTransaction) link.destroy();
  }
}
