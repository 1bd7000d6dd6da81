/**
 * Settling is the fault-free end of a run, used to check liveness: heal the network, restart all
 * nodes, and schedule them fairly. This is one fair schedule, so a world that settles here may fail
 * to settle under another.
 */
import type { Envelope, NodeId } from '../../impl/protocol.ts';
import { type Applied, applyDetailed } from './apply.ts';
import { dueTime, exactRate, isPaused, timeLimit, trueTime } from './clock.ts';
import { pendingSyncs } from './disk.ts';
import { nextOnClock } from './enabled.ts';
import type { Event } from './event.ts';
import { keyOf, numberedWorldKeys, worldKey } from './key.ts';
import { assumptionOf, isBlocked, isInInbox, linkOf } from './link.ts';
import { deliverable, staysDeliverable } from './network.ts';
import { sameData } from './same.ts';
import type { NodeWorld, World } from './world.ts';

export interface Settled {
  readonly world: World;
  /** The events of settling, which continue the run's event list. */
  readonly events: readonly Event[];
  readonly steps: readonly Applied[];
  /**
   * `quiet`: no message is in flight and no timer is set. `livelock`: a world repeated, so this
   * schedule cycles forever (periodic timers also cause that). `unfinished`: `eventsMax` was
   * reached.
   */
  readonly end: 'quiet' | 'livelock' | 'unfinished';
  /** With `livelock`: the cycle is `steps` from this index on. */
  readonly cycle?: number;
}

export interface SettleOptions {
  readonly eventsMax?: number;
  /** Nodes that are not restarted. Messages to them are dropped where the link allows it. */
  readonly down?: readonly NodeId[];
  /** Partitions are not healed, and clocks keep their drift. */
  readonly keepsFaults?: boolean;
  /** Ends settling, as `unfinished`, at the first world for which it returns true. */
  readonly until?: (world: World) => boolean;
}

/**
 * Completes pending syncs successfully, then delivers the oldest copy of each link in turn. Time
 * advances only when nothing can be delivered, to the next timer that is due (ties are broken by
 * name, then by node). In a `set` network every message is delivered once more, and once for each
 * time it is sent again. A world on a clock stays on it: drift ends, and `elapse` events, which do
 * not count towards `eventsMax`, lead from timer to timer.
 */
export function settle(world: World, options: SettleOptions = {}): Settled {
  const { eventsMax = 10_000, down = [], keepsFaults = false, until } = options;
  const schedule = new Schedule(world, down, keepsFaults);
  const shortKey = numberedWorldKeys();
  const unclocked = new Map<NodeWorld, NodeWorld>();
  const seen = new Map<string, number>();
  const steps: Applied[] = [];
  let current = world;
  let waits = 0;
  const end = (how: Settled['end']): Settled => ({
    world: current,
    events: steps.map(({ event }) => event),
    steps,
    end: how,
  });
  for (;;) {
    const key = shortKey(timeless(current, unclocked), schedule.key(current));
    const before = seen.get(key);
    if (before !== undefined) return { ...end('livelock'), cycle: before };
    seen.set(key, steps.length);
    const event = schedule.next(current);
    if (event === undefined) return end('quiet');
    if (event.type === 'elapse') waits += 1;
    if (steps.length - waits >= eventsMax || until?.(current) === true) return end('unfinished');
    const step = applyDetailed(current, event);
    if (step === undefined) throw new Error(`unreachable: ${keyOf(event)} is not enabled`);
    schedule.record(step);
    steps.push(step);
    current = step.after;
  }
}

/**
 * The `cycle` of a result, found again without the short keys of `settle`. Once a world repeats, so
 * do all that follow, so it is enough to look for the last one.
 */
export function plainCycleOf({ world, steps }: Settled): number | undefined {
  const schedule = new Schedule(steps[0]?.before ?? world, [], false);
  const schedules = steps.map((step) => {
    const key = schedule.key(step.before);
    schedule.record(step);
    return key;
  });
  const lastSchedule = schedule.key(world);
  const last = timeless(world, new Map());
  const index = steps.findIndex(({ before }, at) => {
    if (schedules[at] !== lastSchedule) return false;
    const earlier = timeless(before, new Map());
    // Whole keys grow with the run, so they are built last.
    const isAlike =
      earlier.network.everSent.length === last.network.everSent.length &&
      sameData(earlier.nodes, last.nodes);
    return isAlike && worldKey(earlier) === worldKey(last);
  });
  return index < 0 ? undefined : index;
}

/**
 * A world on a clock without its absolute times, which a protocol that does not read the clock
 * cannot observe.
 */
function timeless(world: World, known: Map<NodeWorld, NodeWorld>): World {
  if (world.clock === undefined || world.protocol.readsClock === true) return world;
  const nodes = new Map<NodeId, NodeWorld>();
  for (const [name, node] of world.nodes) {
    if (!known.has(node)) {
      const { clock: _, ...rest } = node;
      known.set(node, rest);
    }
    nodes.set(name, known.get(node) as NodeWorld);
  }
  return { ...world, nodes, clock: undefined };
}

/** The ticks until each timer is due and each pause ends. */
function remainingTimes(world: World): string {
  const now = trueTime(world);
  const parts: string[] = [];
  for (const [node, { clock }] of world.nodes) {
    if (clock === undefined) continue;
    parts.push(`${node} ${clock.rate} ${Math.max(0, (clock.pausedUntil ?? 0) - now)}`);
    for (const timer of clock.due.keys())
      parts.push(`${timerKey(node, timer)}@${dueTime(clock, timer) - now}`);
  }
  return parts.sort().join();
}

/**
 * A quiet world on a clock ends with this much idle time, so that a deadline that nothing will meet
 * is missed.
 */
const idleTicks = 1_000_000;

/** The state of the fair scheduler: the link served last, and the due times of timers. */
class Schedule {
  /** Due times of timers that are set, by `timer node`, in ticks from the start of settling. */
  readonly #due = new Map<string, number>();
  /** In a `set` network, the messages that are still to be delivered, oldest first. */
  #pending: readonly Envelope[];
  #now = 0;
  #served = '';
  #hasIdled = false;
  readonly #down: readonly NodeId[];
  readonly #keepsFaults: boolean;

  constructor(world: World, down: readonly NodeId[], keepsFaults: boolean) {
    this.#keepsFaults = keepsFaults;
    this.#down = down;
    this.#pending = world.options.network === 'set' ? world.network.everSent : [];
    for (const [node, { timers }] of world.nodes) {
      for (const [timer, ticks] of timers) this.#due.set(timerKey(node, timer), ticks);
    }
  }

  /** Together with the world's key: equal keys have equal futures. */
  key(world: World): string {
    if (world.clock !== undefined)
      return `${this.#served}\n${remainingTimes(world)}\n${this.#hasIdled}`;
    const due = [...this.#due].map(([timer, at]) => `${timer}@${at - this.#now}`);
    return `${this.#served}\n${due.sort().join()}\n${this.#pending.map(keyOf).join()}`;
  }

  next(world: World): Event | undefined {
    if (world.network.blocked.size > 0 && !this.#keepsFaults) return { type: 'heal' };
    for (const [node, { up }] of world.nodes)
      if (!up && !this.#down.includes(node)) return { type: 'restart', node };
    const lost = world.network.inFlight.find(
      (message) => !isUp(world, message.dest) && assumptionOf(world, message).lossy,
    );
    if (lost !== undefined) return { type: 'drop', message: lost };
    for (const [node, { disk, clock }] of world.nodes) {
      if (clock !== undefined && clock.rate !== exactRate && !this.#keepsFaults)
        return { type: 'drift', node, rate: 1 };
      const [tag] = pendingSyncs(disk);
      if (tag !== undefined && !isPaused(world, node)) return { type: 'sync', node, tag };
    }
    const message = this.#nextMessage(world);
    if (message !== undefined) return { type: 'deliver', message };
    return world.clock === undefined ? this.#nextTimer(world) : this.#nextOnClock(world);
  }

  record({ event, node, effects, before }: Applied): void {
    if (event.type === 'deliver') {
      this.#served = linkOf(event.message);
      if (staysDeliverable(before, event.message)) {
        this.#pending = this.#pending.filter((message) => message !== event.message);
      }
    }
    if (event.type === 'elapse') this.#hasIdled = !Number.isFinite(timeLimit(before));
    if (event.type === 'timer') {
      this.#now = Math.max(this.#now, this.#due.get(timerKey(node, event.timer)) ?? 0);
      this.#due.delete(timerKey(node, event.timer));
    }
    for (const effect of effects) {
      if (effect.kind === 'setTimer') {
        this.#due.set(timerKey(node, effect.timer), this.#now + effect.ticks);
      } else if (effect.kind === 'cancelTimer') {
        this.#due.delete(timerKey(node, effect.timer));
      } else if (effect.kind === 'send' && staysDeliverable(before, effect.message)) {
        this.#pending = [...this.#pending, effect.message];
      }
    }
  }

  /** The oldest message of the next link, in alphabetical round-robin order. */
  #nextMessage(world: World): Envelope | undefined {
    const oldest = new Map<string, Envelope>();
    for (const message of [...this.#pending, ...world.network.inFlight]) {
      if (
        isUp(world, message.dest) &&
        !isPaused(world, message.dest) &&
        !isBlocked(world, message) &&
        !oldest.has(linkOf(message)) &&
        // In a shared inbox, the message also waits for those of the other senders.
        (!isInInbox(world, message) || deliverable(world, message) !== undefined)
      )
        oldest.set(linkOf(message), message);
    }
    const links = [...oldest.keys()].sort();
    const turn = links.find((link) => link > this.#served) ?? links[0];
    return turn === undefined ? undefined : oldest.get(turn);
  }

  #nextOnClock(world: World): Event | undefined {
    return (
      nextOnClock(world) ?? (this.#hasIdled ? undefined : { type: 'elapse', ticks: idleTicks })
    );
  }

  #nextTimer(world: World): Event | undefined {
    let first: { readonly node: NodeId; readonly timer: string; readonly due: number } | undefined;
    for (const [node, { timers }] of world.nodes) {
      for (const timer of timers.keys()) {
        const due = this.#due.get(timerKey(node, timer)) ?? 0;
        const isEarlier =
          first === undefined || due < first.due || (due === first.due && timer < first.timer);
        if (isEarlier) first = { node, timer, due };
      }
    }
    return first === undefined
      ? undefined
      : { type: 'timer', node: first.node, timer: first.timer };
  }
}

function isUp(world: World, node: NodeId): boolean {
  return world.nodes.get(node)?.up === true;
}

function timerKey(node: NodeId, timer: string): string {
  return `${timer} ${node}`;
}
