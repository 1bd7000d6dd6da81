/**
 * A synchronized clock with TrueTime's interface (Corbett et al., OSDI 2012, section 3): a reading
 * is an interval that contains the true time. Any node can hold one: it calls `poll` at its start
 * and on `pollTimer`, and passes replies to `receiveReply`. Only the monotonic clock is used, so a
 * step of the node's wall clock has no effect.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import { type Send, type SetTimer, send, setTimer } from '../lib/effects.ts';
import type { NodeId, Step } from '../protocol.ts';
import { type Interval, intersection } from './marzullo.ts';
import type { TimeReply, TimeRequest } from './message.ts';
import type { ClockSettings } from './options.ts';
import { distance, intervalOf, type Sample, sampleOf } from './sample.ts';
import { offsetAt, type Slew, steered } from './slew.ts';

export interface Clock {
  readonly self: NodeId;
  /** Must differ from that of every earlier clock of this node. */
  readonly epoch: number;
  /** The best sample of each server. */
  readonly samples: ReadonlyMap<NodeId, Sample>;
  /** Null until the clock is first synchronized. */
  readonly slew: Slew | null;
}

export interface Reading extends Interval {
  /**
   * The slewed clock, which never goes back within an epoch. While it catches up, it may be outside
   * the interval.
   */
  readonly time: number;
}

export const pollTimer = 'poll';

export function newClock(self: NodeId, epoch: number): Clock {
  return { self, epoch, samples: new Map(), slew: null };
}

/**
 * Asks every server for the time. A clock that is not synchronized asks again sooner, with
 * exponential backoff: it waits a quarter of the time since its last correction, or since its
 * start.
 * @spec ClockSync!Poll
 */
export function poll(
  settings: ClockSettings,
  clock: Clock,
  monotonic: number,
): Step<Clock, Send<TimeRequest> | SetTimer> {
  const { self: source, epoch } = clock;
  const requests = settings.timeServers.map((dest) =>
    send({ type: 'TimeRequest', source, dest, epoch, origin: monotonic }),
  );
  const isSynchronized = read(settings, clock, monotonic) !== undefined;
  const backoff = Math.min(
    Math.floor((monotonic - (clock.slew?.since ?? 0)) / 4),
    settings.pollTicks,
  );
  const ticks = isSynchronized ? settings.pollTicks : Math.max(settings.pollRetryTicks, backoff);
  return { state: clock, effects: [...requests, setTimer(pollTimer, ticks)] };
}

/**
 * A late or duplicated reply is safe, because its delay is counted.
 * @spec ClockSync!ReceiveReply
 */
export function receiveReply(
  settings: ClockSettings,
  clock: Clock,
  { reply, monotonic }: { readonly reply: TimeReply; readonly monotonic: number },
): Clock | undefined {
  if (reply.epoch !== clock.epoch) return undefined;
  const known = clock.samples.get(reply.source);
  const sample = sampleOf(reply, monotonic);
  if (known !== undefined && !replaces(settings, [known, sample], monotonic)) return undefined;
  const sampled = { ...clock, samples: withEntry(clock.samples, reply.source, sample) };
  const interval = intervalAt(settings, sampled, monotonic);
  if (interval === undefined) return sampled;
  const target = Math.floor((interval.earliest + interval.latest) / 2) - monotonic;
  return { ...sampled, slew: steered(clock.slew, { target, monotonic }, settings.slewOneIn) };
}

/**
 * The clock filter keeps the sample with the smaller error, for eight polls (RFC 5905, section 10).
 * If two samples contradict each other, the server was wrong in one of them and may have been
 * repaired, so the newer one counts.
 */
function replaces(
  { driftOneIn, pollTicks }: ClockSettings,
  [known, sample]: readonly [Sample, Sample],
  monotonic: number,
): boolean {
  const errorOf = (one: Sample): number => distance(one, monotonic, driftOneIn);
  if (errorOf(sample) <= errorOf(known) || sample.sent >= known.sent + 8 * pollTicks) return true;
  const contradicts = Math.abs(sample.offset - known.offset) > errorOf(sample) + errorOf(known);
  return contradicts && sample.sent > known.sent;
}

/** TrueTime's `now()`. Undefined while too few servers agree. */
export function read(
  settings: ClockSettings,
  clock: Clock,
  monotonic: number,
): Reading | undefined {
  const interval = intervalAt(settings, clock, monotonic);
  if (interval === undefined || clock.slew === null) return undefined;
  return { ...interval, time: monotonic + offsetAt(clock.slew, monotonic, settings.slewOneIn) };
}

function intervalAt(
  { driftOneIn, falsetickersMax }: ClockSettings,
  { samples }: Clock,
  monotonic: number,
): Interval | undefined {
  const intervals = [...samples.values()].map((one) => intervalOf(one, monotonic, driftOneIn));
  return intersection(intervals, falsetickersMax);
}
