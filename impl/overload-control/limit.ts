/**
 * An adaptive concurrency limit. If it is too low a stage idles, and if it is too high requests
 * queue inside it. The limit follows latency by additive increase and multiplicative decrease
 * (AIMD; Chiu and Jain, 1989), as TCP's window follows loss.
 */

export interface ConcurrencyLimit {
  readonly limit: number;
  /** The fast requests since the limit last changed. */
  readonly fast: number;
  /**
   * The requests that remain from before the last decrease. Their latency says nothing about the
   * new limit.
   */
  readonly stale: number;
}

export interface LearningLimits {
  /** The target latency of a stage, in beats. */
  readonly targetBeats: number;
  readonly limitMax: number;
}

/** Adjusts the limit for a request that took `beats`, and leaves `others` in the stage. */
export function adjust(
  current: ConcurrencyLimit,
  { beats, others }: { readonly beats: number; readonly others: number },
  { targetBeats, limitMax }: LearningLimits,
): ConcurrencyLimit {
  const { limit, fast, stale } = current;
  if (stale > 0) return { ...current, stale: stale - 1 };
  if (beats > targetBeats)
    return { limit: Math.max(1, Math.floor(limit / 2)), fast: 0, stale: others };
  // Low latency at low utilization does not show that a higher limit is safe.
  if (2 * (others + 1) < limit) return current;
  if (fast + 1 < limit) return { ...current, fast: fast + 1 };
  return { ...current, limit: Math.min(limit + 1, limitMax), fast: 0 };
}
