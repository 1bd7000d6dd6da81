/**
 * The options of a synchronized clock. The default drift and poll interval are TrueTime's, and the
 * slew rate is ntpd's, for ticks of 10 ms.
 */
import type { NodeId } from '../protocol.ts';

export interface ClockOptions {
  readonly timeServers: readonly NodeId[];
  /**
   * How many servers may be wrong by more than their stated error. Default and at most: just under
   * half of them.
   */
  readonly falsetickersMax?: number;
  /** How far a correct server's wall clock may be from the true time; default 1. */
  readonly errorTicks?: number;
  /** A monotonic clock gains or loses at most one tick in this many; default 5,000, or 200 ppm. */
  readonly driftOneIn?: number;
  /** Slewing corrects one tick in this many; default 2,000, or 500 ppm. */
  readonly slewOneIn?: number;
  /** The time between polls; default 3,000. */
  readonly pollTicks?: number;
  /**
   * The shortest such time while the clock is not synchronized. It backs off to `pollTicks`;
   * default 20.
   */
  readonly pollRetryTicks?: number;
}

export type ClockSettings = Required<ClockOptions>;

const defaults = {
  errorTicks: 1,
  driftOneIn: 5_000,
  slewOneIn: 2_000,
  pollTicks: 3_000,
  pollRetryTicks: 20,
} satisfies Partial<ClockOptions>;

const minimums = {
  falsetickersMax: 0,
  errorTicks: 0,
  driftOneIn: 2,
  slewOneIn: 1,
  pollTicks: 1,
  pollRetryTicks: 1,
} satisfies Partial<ClockOptions>;

/** Throws RangeError if an option is out of range. */
export function clockSettings(options: ClockOptions): ClockSettings {
  const minority = Math.floor((options.timeServers.length - 1) / 2);
  const settings = { ...defaults, falsetickersMax: minority, ...options };
  if (minority < 0) throw new RangeError('there must be a time server');
  for (const [name, minimum] of Object.entries(minimums)) {
    const value = settings[name as keyof typeof minimums];
    if (!Number.isSafeInteger(value) || value < minimum)
      throw new RangeError(`${name} must be a whole number, and at least ${minimum}`);
  }
  if (settings.falsetickersMax > minority)
    throw new RangeError('falsetickersMax must be less than half of the time servers');
  return settings;
}
