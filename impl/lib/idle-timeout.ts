/**
 * The idle timeout of a store whose transactions hold locks or snapshots for remote clients. A
 * transaction is aborted when it has made no progress for a while. A repeated request is no
 * progress: a client that can send but cannot receive repeats its request for ever.
 */
import { type CancelTimer, cancelTimer, type SetTimer, setTimer } from './effects.ts';

/**
 * The transactions whose clients must send the next request, each with the number of requests that
 * it has executed.
 */
export type Progress = ReadonlyMap<string, number>;

/**
 * The configured timeout, or the default: several of a client's retry intervals. Throws RangeError
 * unless it is positive.
 */
export function idleTicksOf(idleTicks = 100): number {
  if (!Number.isSafeInteger(idleTicks) || idleTicks < 1)
    throw new RangeError('idleTicks must be a whole number, and at least 1');
  return idleTicks;
}

/** The effects that keep a timer `expire <transaction>` running for each transaction of `after`. */
export function idleTimers(
  before: Progress,
  after: Progress,
  idleTicks: number,
): readonly (SetTimer | CancelTimer)[] {
  const advanced = [...after.keys()].filter((tx) => after.get(tx) !== before.get(tx));
  const ended = [...before.keys()].filter((tx) => !after.has(tx));
  return [
    ...advanced.map((tx) => setTimer(`expire ${tx}`, idleTicks)),
    ...ended.map((tx) => cancelTimer(`expire ${tx}`)),
  ];
}
