/**
 * Ends the work that repetitions have put off with a timer, or handed to a background task, before
 * the last restore of their race. Its statements are then undone with all others.
 */
import type { Held, Link } from './link.ts';
import { isRepetition, isTaker } from './protocol.ts';
import type { RaceContext } from './run.ts';
import { obstacleOf } from './run-claims.ts';

/** The limit on how many timers in a row fire early. A loop without an end stops there. */
const roundsMax = 20;
/** The time that the code of a timer gets to make a statement, or to set its next timer. */
const quietMillis = 25;
/** The rounds for which a worker's statement is awaited after the rollback. */
const takerRounds = 6;
const lateMillisMax = 2000;
const lastStatementMillis = 200;

export async function finishLateWork(context: RaceContext): Promise<void> {
  const { ask } = context;
  const isRepeated = (owner: string): boolean => isRepetition(owner) || isTaker(owner);
  await finish(context, isRepeated, () => ask('fireTimers'));
  // A worker may take a job until the rollback, and then need a new connection for it.
  const hasHandedOver = await ask('rollBackMemory');
  let waits = hasHandedOver ? takerRounds : 0;
  await finish(
    context,
    isRepeated,
    async () => (await ask('fireTakersTimers', 2 ** 31)) || waits-- > 0,
  );
}

/** Must be called between runs, or waiting workers would use up the service's connections. */
export const finishTakers = (context: RaceContext): Promise<void> =>
  finish(context, isTaker, async () => false);

/** Lets the statements of these owners run. `startMore` returns whether it has started any work. */
async function finish(
  context: RaceContext,
  isRepeated: (owner: string) => boolean,
  startMore: () => Promise<boolean>,
): Promise<void> {
  const { proxy, traffic, ask } = context;
  let count = 0;
  function claim(held: Held): boolean {
    if (!isRepeated(held.owner)) return false;
    count++;
    if (obstacleOf(held, [], context) === undefined) held.link.release(held);
    else held.link.destroy();
    return true;
  }
  const links = (): readonly Link[] =>
    [...proxy.links].filter(({ last }) => isRepeated(last?.owner ?? ''));
  const isIdle = (): boolean => links().every(({ wire }) => !wire.isBusy);
  const deadline = performance.now() + lateMillisMax;
  traffic.claim = claim;
  try {
    traffic.deferred = traffic.deferred!.filter((held) => !claim(held));
    for (let round = 0; round < roundsMax && performance.now() < deadline; round++) {
      // A worker may be asleep in a transaction, and would not survive the loss of its connection.
      const isAsleep = links().some(
        ({ last, wire }) => isTaker(last!.owner) && wire.isInTransaction,
      );
      // The short timers go first, since a long one may lead another worker to an outside call.
      if (isAsleep) await ask('fireTakersTimers', quietMillis * 2 ** round);
      if (!(await startMore()) && !isAsleep && count === 0) break;
      count = 0;
      await proxy.until(isIdle, deadline - performance.now());
      await proxy.until(() => false, quietMillis);
    }
  } finally {
    traffic.claim = () => false;
    // For the same reason, its last statement gets time to end.
    await proxy.until(isIdle, lastStatementMillis);
    // These would keep the restore waiting for their locks.
    for (const link of links()) if (link.wire.isBusy || link.wire.isInTransaction) link.destroy();
  }
}
