/**
 * The retry policy as pure functions, for use as a library: timeouts, backoff and the retry budget.
 * Durations are in ticks, and the caller supplies randomness. Only one layer of a call tree should
 * retry: the last one before the server.
 */

export interface Policy {
  /**
   * The timeout of one attempt. With `Infinity`, the only attempt gets all the remaining time, so
   * the layer never retries.
   */
  readonly tryTicks: number;
  /**
   * The longest expected round trip. The callee's deadline is this much shorter than the attempt's
   * timeout.
   */
  readonly wayTicks: number;
  /** The first backoff is shorter than this. The limit doubles with each attempt. */
  readonly pauseTicks: number;
  /** The cap of that limit. */
  readonly pauseTicksMax: number;
  /**
   * The tokens that a retry or a hedge costs. Each call deposits one, so 10 allows 10 % extra load.
   * 0 disables the budget.
   */
  readonly retryCost: number;
  /** The capacity of the token bucket, which limits a burst of retries. */
  readonly budgetMax: number;
}

/**
 * How an attempt failed. `refused`: it was not executed and never will be; `after` is the server's
 * Retry-After.
 */
export type Failure =
  | { readonly type: 'refused'; readonly after: number }
  | { readonly type: 'unknown' };

interface Progress {
  /** Whether the call is idempotent. */
  readonly again: boolean;
  readonly attempts: number;
  /** The ticks that remain for further attempts. */
  readonly left: number;
}

interface AttemptTimes {
  readonly timeoutTicks: number;
  /** The callee's deadline. It is early enough for a refusal to arrive before the timeout. */
  readonly calleeTicks: number;
  /** What remains after the timeout. */
  readonly left: number;
}

/** Divides the remaining time for one attempt. Returns undefined if too little remains. */
export function attemptTimes(left: number, policy: Policy): AttemptTimes | undefined {
  const timeoutTicks = Math.min(policy.tryTicks, left);
  const calleeTicks = timeoutTicks - policy.wayTicks;
  return calleeTicks > 0 ? { timeoutTicks, calleeTicks, left: left - timeoutTicks } : undefined;
}

/**
 * Capped exponential backoff with full jitter, on top of the server's Retry-After. `random` is in
 * [0, 1). Returns undefined if a retry is unsafe, or if no time would remain for it.
 */
export function backoffAfter(
  { again, attempts, left }: Progress,
  failure: Failure,
  policy: Policy,
  random: number,
): number | undefined {
  if (failure.type === 'unknown' && !again) return undefined;
  // The exponent is capped, because 0 times Infinity is not a number.
  const growth = 2 ** Math.min(attempts - 1, 53);
  const limit = Math.min(policy.pauseTicksMax, policy.pauseTicks * growth);
  const retryAfter = failure.type === 'refused' ? failure.after : 0;
  const ticks = retryAfter + Math.floor(random * limit);
  return attemptTimes(left - ticks, policy) && ticks;
}

/**
 * Each call deposits a token. The bucket starts empty, so a restart during an outage cannot add
 * retries.
 */
export function deposit(budget: number, { budgetMax }: Policy): number {
  return Math.min(budget + 1, budgetMax);
}

/** Pays for a retry or a hedge. Returns undefined if the budget is too low. */
export function withdraw(budget: number, { retryCost }: Policy): number | undefined {
  return budget >= retryCost ? budget - retryCost : undefined;
}
