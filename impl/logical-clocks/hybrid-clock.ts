/**
 * Hybrid logical clocks (Kulkarni et al., OPODIS 2014): the largest physical time that a process
 * knows of, and a count of the events with that same time. They are ordered like Lamport's clocks,
 * and stay near to real time as long as no process accepts the time of a faulty clock.
 */
export interface HybridTime {
  /** In milliseconds, as physical clocks show it. */
  readonly time: number;
  readonly count: number;
}

export const firstHybrid: HybridTime = { time: 0, count: 0 };

export function isEarlier(one: HybridTime, other: HybridTime): boolean {
  return one.time < other.time || (one.time === other.time && one.count < other.count);
}

export interface PhysicalClock {
  readonly now: number;
  /** The largest skew between correct clocks. */
  readonly driftMax: number;
}

/**
 * Whether the time is too far ahead for any correct clock. The caller decides what to do with the
 * message.
 */
export function isTooFar(heard: HybridTime, { now, driftMax }: PhysicalClock): boolean {
  return heard.time > now + driftMax;
}

/**
 * The clock of the next event, if the physical clock shows `now`. `heard`: the clock of the
 * received message, if any.
 */
export function hybridAfter(last: HybridTime, now: number, heard = last): HybridTime {
  const latest = isEarlier(last, heard) ? heard : last;
  if (now > latest.time) return { time: now, count: 0 };
  return { time: latest.time, count: latest.count + 1 };
}
