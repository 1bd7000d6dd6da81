/**
 * What one exchange with a server says about the true time (Cristian 1989; RFC 5905, section 8).
 * The offset is exact only if request and reply took equally long. No measurement can tell, so half
 * of the round trip counts as error.
 */
import type { Interval } from './marzullo.ts';
import type { TimeReply } from './message.ts';

export interface Sample {
  /** The monotonic clock when the request was sent. */
  readonly sent: number;
  /** The estimate of the true time minus the monotonic clock: NTP's theta. */
  readonly offset: number;
  /** The round-trip time: NTP's delta. */
  readonly delay: number;
  /** The error that the server has stated. */
  readonly error: number;
}

/** `received` is the monotonic clock when the reply arrives (T4). */
export function sampleOf({ origin, time, error }: TimeReply, received: number): Sample {
  const offset = Math.floor((time - origin + (time - received)) / 2);
  return { sent: origin, offset, delay: received - origin, error };
}

/**
 * The bound on the sample's error at this reading of the monotonic clock: NTP's root distance. It
 * grows with the sample's age, because the clock drifts. A reading hides a fraction of a tick,
 * which adds 1 to the error and to the age.
 */
export function distance(sample: Sample, monotonic: number, driftOneIn: number): number {
  const drift = Math.ceil((monotonic - sample.sent + 1) / (driftOneIn - 1));
  return sample.error + Math.ceil(sample.delay / 2) + 1 + drift;
}

/** Contains the true time, unless the server is a falseticker. */
export function intervalOf(sample: Sample, monotonic: number, driftOneIn: number): Interval {
  const estimate = monotonic + sample.offset;
  const radius = distance(sample, monotonic, driftOneIn);
  return { earliest: estimate - radius, latest: estimate + radius };
}
