/**
 * The options of the datagram transport. Both endpoints must have the same. Durations are in ticks.
 */
import type { Controller } from '../congestion-control/controller.ts';
import { newReno } from '../congestion-control/new-reno.ts';
import { checkPositive } from '../lib/validation/options.ts';

export interface Limits {
  /** The number of streams in each direction. They are numbered from 0. */
  readonly streams: number;
  /** The limit on the stream data of one packet. */
  readonly frameBytes: number;
  /** How far a sender may be ahead of the reader on one stream, and on all streams together. */
  readonly streamWindowBytes: number;
  readonly connectionWindowBytes: number;
  /** The limit on the bytes of a stream that are written and not yet sent. */
  readonly sendBufferBytes: number;
  /** The limit on the ranges that a receiver remembers and acknowledges. */
  readonly rangesMax: number;
  /** A packet is lost once one with a number this much higher is acknowledged. */
  readonly packetThreshold: number;
  /** The congestion window, in packets, at first and at most. */
  readonly initialWindow: number;
  readonly windowMax: number;
  /**
   * The bounds of the probe timeout. The lower one also applies before the first round trip, and
   * the upper one gives way to a longer round trip.
   */
  readonly probeTicksMin: number;
  readonly probeTicksMax: number;
  /** The time between path challenges. */
  readonly challengeTicks: number;
}

export interface Settings extends Limits {
  /** `newReno` or `cubic` of impl/congestion-control. */
  readonly controller: Controller;
}

const defaults = {
  streams: 8,
  frameBytes: 1200,
  streamWindowBytes: 1 << 16,
  connectionWindowBytes: 1 << 18,
  sendBufferBytes: 1 << 16,
  rangesMax: 32,
  packetThreshold: 3,
  initialWindow: 10,
  windowMax: 256,
  probeTicksMin: 10,
  probeTicksMax: 100,
  challengeTicks: 15,
} satisfies Limits;

/** Throws RangeError if an option is out of range. */
export function settingsOf({ controller = newReno, ...given }: Partial<Settings>): Settings {
  const limits = { ...defaults, ...given };
  checkPositive(limits);
  const rules = {
    'initialWindow must be at most windowMax': limits.initialWindow <= limits.windowMax,
    'probeTicksMin must be at most probeTicksMax': limits.probeTicksMin <= limits.probeTicksMax,
  } satisfies object;
  for (const [rule, holds] of Object.entries(rules)) if (!holds) throw new RangeError(rule);
  return { ...limits, controller };
}
