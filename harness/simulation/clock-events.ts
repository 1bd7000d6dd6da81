/**
 * The events that start the clock, pass time and disturb a node's clocks, and the timing rules for
 * all other steps. The rules are enforced here and not by the generator, so every event list is a
 * legal run, however it was shrunk.
 */
import type { NodeId, Time } from '../../impl/protocol.ts';
import {
  dueTime,
  exactRate,
  isPaused,
  newClock,
  readingAt,
  resetClock,
  timeLimit,
  timeOf,
  trueTime,
} from './clock.ts';
import type { ClockEvent, Event } from './event.ts';
import { memoized } from './memoize.ts';
import { nodeOf, withNode } from './step.ts';
import {
  changed,
  changedClock,
  type NodeClock,
  type NodeWorld,
  type World,
  withClock,
} from './world.ts';

/** The world after a clock event, or undefined if the event is not enabled. */
export function applyClockEvent(world: World, event: ClockEvent): World | undefined {
  if (event.type === 'startClock') return startClock(world, event.delay ?? 0);
  if (event.type === 'elapse') return elapse(world, event.ticks);
  const clock = disturbedClock(world, event);
  return clock && withNode(world, event.node, withClock(nodeOf(world, event.node), clock));
}

function startClock(world: World, delay: number): World | undefined {
  if (world.time > 0 || world.clock !== undefined || world.options.network === 'set')
    return undefined;
  const started = withClocks(world, ({ timers }) => ({
    ...newClock,
    due: new Map([...timers].map(([timer, ticks]) => [timer, Math.max(0, Math.ceil(ticks))])),
  }));
  return changed(started, { clock: { now: 0, delay } });
}

function elapse(world: World, ticks: number): World | undefined {
  if (!isDuration(ticks)) return undefined;
  if (world.clock !== undefined) {
    const now = Math.min(world.clock.now + ticks, timeLimit(world));
    return now > world.clock.now ? changed(world, { clock: { ...world.clock, now } }) : undefined;
  }
  if (world.protocol.readsClock !== true) return undefined;
  return withClocks(world, ({ up, clock = newClock }) =>
    up ? advanced(clock, ticks) : { ...clock, offset: clock.offset + ticks },
  );
}

function isDuration(ticks: number): boolean {
  return Number.isSafeInteger(ticks) && ticks > 0;
}

function withClocks(world: World, clockOf: (node: NodeWorld) => NodeClock): World {
  const nodes = new Map<NodeId, NodeWorld>();
  for (const [name, node] of world.nodes) nodes.set(name, withClock(node, clockOf(node)));
  return changed(world, { nodes });
}

function advanced(clock: NodeClock, ticks: number): NodeClock {
  return { ...clock, reading: clock.reading + ticks * exactRate, offset: clock.offset + ticks };
}

export type ClockFault = Extract<ClockEvent, { readonly node: NodeId }>;

/**
 * The node's clock after a fault, or undefined if that is not enabled. A rate or an offset replaces
 * the one before it, so removing an event never takes a clock beyond a model's bounds.
 */
export function disturbedClock(world: World, event: ClockFault): NodeClock | undefined {
  const node = world.nodes.get(event.node);
  if (world.clock === undefined || node?.clock === undefined) return undefined;
  const { clock, up: isUp } = node;
  const { now } = world.clock;
  switch (event.type) {
    case 'drift': {
      const rate = Math.round(event.rate * exactRate);
      if (!isDuration(rate) || rate === clock.rate) return undefined;
      return changedClock(clock, { since: now, reading: readingAt(clock, now), rate });
    }
    case 'jump': {
      const { offset } = event;
      return Number.isSafeInteger(offset) && offset !== clock.offset
        ? changedClock(clock, { offset })
        : undefined;
    }
    case 'pause':
      // A node runs for at least one tick between two pauses. Otherwise they would add up to a
      // longer one.
      if (!isUp || !isDuration(event.ticks) || (clock.pausedUntil ?? -1) >= now) return undefined;
      return changedClock(clock, { pausedUntil: now + event.ticks });
  }
}

/**
 * The world with the node's clocks set for the step that this event causes. Undefined if it cannot
 * be taken now.
 */
export function atStep(world: World, name: NodeId, event: Event): World | undefined {
  const node = world.nodes.get(name);
  if (node?.clock === undefined) return world;
  const recorded = 'now' in event ? event.now : undefined;
  if (world.clock !== undefined && (recorded !== undefined || isPaused(world, name)))
    return undefined;
  let ready: NodeWorld | undefined = node;
  if (event.type === 'timer') {
    const { timer } = event;
    ready = memoized(world, node, `due ${timer}`, () => atTimer(world, name, timer));
  } else if (event.type === 'restart' && world.clock !== undefined)
    ready = { ...node, clock: resetClock(node.clock, world.clock.now) };
  if (ready !== undefined && recorded !== undefined) ready = atRecorded(ready, recorded);
  return ready === node ? world : ready && withNode(world, name, ready);
}

function atTimer(world: World, name: NodeId, timer: string): NodeWorld | undefined {
  const node = world.nodes.get(name);
  const at = node?.clock?.due.get(timer);
  if (node?.clock === undefined || at === undefined) return undefined;
  const due = new Map(node.clock.due);
  due.delete(timer);
  const clock = changedClock(node.clock, { due });
  if (world.clock !== undefined)
    return dueTime(node.clock, timer) <= trueTime(world) ? withClock(node, clock) : undefined;
  return { ...node, clock: advanced(clock, Math.max(0, at - timeOf(world, name).monotonic)) };
}

function atRecorded(node: NodeWorld, { monotonic, wall }: Time): NodeWorld | undefined {
  const { clock = newClock } = node;
  const reading = monotonic * exactRate;
  return reading < clock.reading
    ? undefined
    : { ...node, clock: { ...clock, reading, offset: wall } };
}
