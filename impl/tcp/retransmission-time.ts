/**
 * How long to wait for an acknowledgement: RFC 6298. Round trips are measured, and the wait is their average and four times
 * what they differ from it. All times are in milliseconds.
 */

export interface RetransmissionTime {
  /** RTO: until the oldest segment is sent again. */
  readonly timeout: number;
  /** SRTT and RTTVAR; absent before the first round trip. */
  readonly smoothed?: { readonly trip: number; readonly variation: number };
  /** One segment at a time is measured: the number behind it, and when it was sent. */
  readonly measured?: { readonly end: number; readonly since: number };
}

export interface Limits {
  /** Also the first timeout. */
  readonly least: number;
  readonly most: number;
}

/** Section 2. */
export function afterRoundTrip(
  { smoothed }: RetransmissionTime,
  trip: number,
  { least, most }: Limits,
): RetransmissionTime {
  const next =
    smoothed === undefined
      ? { trip, variation: trip / 2 }
      : {
          variation: 0.75 * smoothed.variation + 0.25 * Math.abs(smoothed.trip - trip),
          trip: 0.875 * smoothed.trip + 0.125 * trip,
        };
  const timeout = Math.min(most, Math.max(least, next.trip + 4 * next.variation));
  return { timeout, smoothed: next };
}

/**
 * Sections 3 and 5.5. Karn's rule: an acknowledgement of a segment that was sent twice does not tell for which of the two it
 * is, so no round trip is taken from it. The longer timeout stays until one is measured.
 */
export function afterTimeout(
  { smoothed, timeout }: RetransmissionTime,
  { most }: Limits,
): RetransmissionTime {
  return { timeout: Math.min(most, 2 * timeout), ...(smoothed && { smoothed }) };
}

/** Section 5.7: if the timer expired during the handshake, data starts with three times the initial RTO. */
export function afterHandshake(
  time: RetransmissionTime,
  { least, most }: Limits,
): RetransmissionTime {
  return time.timeout > least ? { ...time, timeout: Math.min(most, 3 * least) } : time;
}
