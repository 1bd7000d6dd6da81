/**
 * Capped exponential backoff with jitter. The jitter is a hash of the client, the request and the
 * retry, so it needs no random state: a run replays exactly, and clients that failed together still
 * retry at different times.
 */
import { murmur3 } from '../hash/murmur3.ts';

export interface Backoff {
  /** The time from the first attempt to the first retry. `Infinity` disables retries. */
  readonly retryTicks: number;
  /** The wait doubles with each retry, up to this cap. By default the wait is constant. */
  readonly retryTicksMax?: number | undefined;
  /** The largest fraction, from 0 to 1, by which a wait is shortened. The default is 0. */
  readonly jitter?: number | undefined;
}

/** The wait after the given number of retries, before jitter. */
export function backoffTicks(
  { retryTicks, retryTicksMax = retryTicks }: Backoff,
  retries: number,
): number {
  return retries === 0 ? retryTicks : Math.min(retryTicks * 2 ** retries, retryTicksMax);
}

/**
 * The wait with jitter, at least one tick. `request` is any text that identifies the request, such
 * as `c1 7`.
 */
export function jitteredTicks(backoff: Backoff, retries: number, request: string): number {
  const ticks = backoffTicks(backoff, retries);
  if (!backoff.jitter || !Number.isFinite(ticks)) return ticks;
  const fraction = murmur3(request, retries) / 2 ** 32;
  return ticks - Math.floor(ticks * backoff.jitter * fraction);
}
