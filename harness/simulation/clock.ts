/**
 * Simulated time. A world that runs on a clock has a true time, from which each node's clocks are
 * derived. Without a clock the true time stays 0, and a node's clocks advance only when one of its
 * timers fires, to that timer's due time. A node has clocks only if the world runs on a clock or
 * the protocol reads it, so other worlds pay nothing.
 */
import { type Effect, type NodeId, type Time, undeclaredTime } from '../../impl/protocol.ts';
import { pendingSyncs } from './disk.ts';
import { changedClock, type NodeClock, type NodeWorld, type World } from './world.ts';

/**
 * Rates and monotonic readings are kept in thousandths of a tick, so that all arithmetic is exact.
 */
export const exactRate = 1000;

export const newClock: NodeClock = {
  since: 0,
  reading: 0,
  rate: exactRate,
  offset: 0,
  due: new Map(),
};

/** The true time. It is 0 in a world without a clock. */
export function trueTime(world: World): number {
  return world.clock?.now ?? 0;
}

/** The monotonic clock at a true time, in thousandths of a tick. */
export function readingAt({ since, reading, rate }: NodeClock, now: number): number {
  return reading + (now - since) * rate;
}

/**
 * What a node's clocks show in this world. Mappings and workloads use it.
 *
 * @param world The current world.
 * @param node The node's name. The monotonic clock of a node that is down shows 0, as it will at
 * the restart.
 * @example
 * const isExpired = timeOf(world, 's1').monotonic >= lease.expires;
 */
export function timeOf(world: World, node: NodeId): Time {
  const { up = false, clock = newClock } = world.nodes.get(node) ?? {};
  const now = trueTime(world);
  const monotonic = up ? Math.floor(readingAt(clock, now) / exactRate) : 0;
  return { monotonic, wall: Math.max(0, now + clock.offset) };
}

/** The last argument of the node's handlers. */
export function handlerTime(world: World, node: NodeId): Time {
  return world.protocol.readsClock === true ? Object.freeze(timeOf(world, node)) : undeclaredTime;
}

export function isPaused(world: World, node: NodeId): boolean {
  return world.clock !== undefined && pauseEnd(world.nodes.get(node)) > world.clock.now;
}

function pauseEnd(node: NodeWorld | undefined): number {
  return node?.clock?.pausedUntil ?? -1;
}

/**
 * The first true time at which the node's monotonic clock has reached the timer's due time. It may
 * be in the past.
 */
export function dueTime(clock: NodeClock, timer: string): number {
  const missing = (clock.due.get(timer) ?? 0) * exactRate - clock.reading;
  return clock.since + Math.ceil(missing / clock.rate);
}

/**
 * The true time beyond which a world on a clock cannot advance before a node has taken a step or
 * resumed. Timers fire when they are due, and syncs complete in the tick in which they began.
 * Infinity if there is no such time.
 */
export function timeLimit(world: World): number {
  const now = trueTime(world);
  let limit = Number.POSITIVE_INFINITY;
  for (const node of world.nodes.values()) {
    const { up, clock = newClock, timers, disk } = node;
    if (!up) continue;
    if (pauseEnd(node) > now) limit = Math.min(limit, pauseEnd(node));
    else if (pendingSyncs(disk).length > 0) return now;
    else for (const timer of timers.keys()) limit = Math.min(limit, dueTime(clock, timer));
  }
  return Math.max(now, limit);
}

/**
 * The clock with the due times that these effects set and cancel. `monotonic` is the time of their
 * step.
 */
export function withDueTimes(
  clock: NodeClock,
  monotonic: number,
  effects: readonly Effect[],
): NodeClock {
  if (!effects.some(({ kind }) => kind === 'setTimer' || kind === 'cancelTimer')) return clock;
  const due = new Map(clock.due);
  for (const effect of effects) {
    if (effect.kind === 'cancelTimer') due.delete(effect.timer);
    if (effect.kind === 'setTimer')
      due.set(effect.timer, monotonic + Math.max(0, Math.ceil(effect.ticks)));
  }
  return changedClock(clock, { due });
}

/**
 * The clock of a node that crashes or starts at `now`. The rate and the wall clock belong to the
 * machine, and stay.
 */
export function resetClock({ rate, offset }: NodeClock, now: number): NodeClock {
  return { ...newClock, since: now, rate, offset };
}
