/**
 * The retransmission timeout (RTO) of RFC 6298: the smoothed round-trip time (RTT) plus four times
 * its variation. All times are in the caller's unit.
 */

export interface RetransmissionTime {
  /** The RTO. */
  readonly timeout: number;
  /** SRTT and RTTVAR; absent before the first sample. */
  readonly smoothed?: { readonly trip: number; readonly variation: number };
  /** One segment at a time is timed: the acknowledgement that covers it, and when it was sent. */
  readonly measured?: { readonly end: number; readonly since: number };
}

/** The bounds of the RTO. */
export interface Limits {
  /** Also the initial RTO. */
  readonly least: number;
  readonly most: number;
}

/**
 * Takes an RTT sample (section 2). `granularity` is G, the resolution of the clock: on a steady
 * path it is the only margin.
 */
export function afterRoundTrip(
  { smoothed }: RetransmissionTime,
  trip: number,
  { least, most }: Limits,
  granularity = 0,
): RetransmissionTime {
  const next =
    smoothed === undefined
      ? { trip, variation: trip / 2 }
      : {
          variation: 0.75 * smoothed.variation + 0.25 * Math.abs(smoothed.trip - trip),
          trip: 0.875 * smoothed.trip + 0.125 * trip,
        };
  const margin = Math.max(granularity, 4 * next.variation);
  const timeout = Math.min(most, Math.max(least, next.trip + margin));
  return { timeout, smoothed: next };
}

/**
 * Karn's rule (section 3): the acknowledgement of a retransmitted segment may be for either copy,
 * so it gives no sample.
 */
export function afterRetransmission({ smoothed, timeout }: RetransmissionTime): RetransmissionTime {
  return { timeout, ...(smoothed && { smoothed }) };
}

/** Exponential backoff (section 5.5). The longer RTO stays until the next sample. */
export function afterTimeout(time: RetransmissionTime, { most }: Limits): RetransmissionTime {
  return { ...afterRetransmission(time), timeout: Math.min(most, 2 * time.timeout) };
}
