/**
 * A deterministic run on one exact clock, for measurements such as the share of requests answered
 * in time. The caller scripts the calls and faults. Each timer fires when it is due, and each
 * message takes `delay` ticks. Programs that read the clock see this time.
 */
import type { Effect, Envelope, NodeId, Outcome, Protocol } from '../../impl/protocol.ts';
import { apply, applyDetailed } from './apply.ts';
import { pendingSyncs } from './disk.ts';
import type { Event } from './event.ts';
import { assumptionOf, queueOf } from './link.ts';
import { createWorld } from './start.ts';
import type { LinkAssumption, World, WorldOptions } from './world.ts';

/** A scheduled event. A call without a node is made by the first client that is up and idle. */
export interface TimedEvent {
  readonly at: number;
  readonly event: Event | { readonly type: 'call'; readonly operation: unknown };
}

export interface TimedOptions {
  readonly events: readonly TimedEvent[];
  /** The last tick of the run. */
  readonly until: number;
  /**
   * How many ticks a message takes, or that it is lost; default 1. On a FIFO link none overtakes
   * another.
   */
  readonly delay?: (message: Envelope, now: number) => number | 'lost';
  /** How many ticks a sync takes; default 1. */
  readonly syncTicks?: number;
  /** Default: connections that break (FIFO, lossy). */
  readonly link?: WorldOptions['link'];
}

export interface TimedOperation {
  readonly client: NodeId;
  readonly operation: unknown;
  readonly began: number;
  /** Absent while the operation is open. If the client crashes, it stays open forever. */
  readonly ended?: number;
  readonly outcome?: Outcome;
}

/** The result of `timedRun`: the clients' operations, every step, and the final world. */
export interface TimedRun {
  readonly operations: readonly TimedOperation[];
  readonly steps: readonly TimedStep[];
  readonly world: World;
}

export interface TimedStep {
  readonly at: number;
  readonly node: NodeId;
  readonly event: Event;
  readonly effects: readonly Effect[];
  /**
   * The node's state after this step, for measuring queues and windows. Undefined while the node is
   * down.
   */
  readonly state: unknown;
}

const connection: LinkAssumption = { order: 'fifo', lossy: true, duplicating: false };

/**
 * Runs a protocol on one exact clock. Throws RangeError for a time that is not a whole number, and
 * Error if one of `events` is not enabled at its time.
 *
 * @example
 * const events = [{ at: 5, event: { type: 'call', operation } }];
 * const { operations } = timedRun(protocol, { until: 100, events });
 */
export function timedRun(protocol: Protocol, options: TimedOptions): TimedRun {
  const { link = () => connection } = options;
  const run = new Run(createWorld(protocol, { link }), options);
  run.play();
  return { operations: run.operations, steps: run.steps, world: run.world };
}

/**
 * An external event must be enabled. An internal one may be stale: its timer was reset, or its node
 * is down.
 */
interface Due {
  readonly from: 'outside' | 'inside';
  readonly event: TimedEvent['event'];
}

class Run {
  readonly steps: TimedStep[] = [];
  readonly operations: TimedOperation[] = [];
  world: World;
  readonly #options: TimedOptions;
  /** By tick, in the order in which they were planned. */
  readonly #plan = new Map<number, Due[]>();
  readonly #timers = new Map<string, number>();
  /** When the last message of a link arrives. */
  readonly #arrivals = new Map<string, number>();
  /** The index in `operations` of each client's open operation. */
  readonly #open = new Map<NodeId, number>();
  #now = 0;
  #clocksAt = 0;

  constructor(world: World, options: TimedOptions) {
    this.world = world;
    this.#options = options;
    for (const { at, event } of options.events) this.#add(at, { from: 'outside', event });
    for (const [node, { timers, disk }] of world.nodes) {
      for (const [timer, ticks] of timers) this.#set(node, timer, ticks);
      for (const tag of pendingSyncs(disk)) this.#sync(node, tag);
    }
    for (const message of world.network.inFlight) this.#send(message);
  }

  play(): void {
    for (; this.#now <= this.#options.until; this.#now++) {
      // An event that becomes due at once is appended to the list that is being iterated.
      for (const due of this.#plan.get(this.#now) ?? []) this.#take(due);
      this.#plan.delete(this.#now);
    }
  }

  #add(at: number, due: Due): void {
    if (!Number.isSafeInteger(at) || at < this.#now)
      throw new RangeError(
        `the time ${at} is not a whole tick at or after the current tick ${this.#now}`,
      );
    const others = this.#plan.get(at);
    if (others === undefined) this.#plan.set(at, [due]);
    else others.push(due);
  }

  #set(node: NodeId, timer: string, ticks: number): void {
    this.#timers.set(`${timer} ${node}`, this.#now + ticks);
    this.#add(this.#now + ticks, { from: 'inside', event: { type: 'timer', node, timer } });
  }

  #send(message: Envelope): void {
    const { delay = () => 1 } = this.#options;
    const ticks = delay(message, this.#now);
    if (ticks === 'lost') {
      this.#add(this.#now, { from: 'inside', event: { type: 'drop', message } });
      return;
    }
    const assumption = assumptionOf(this.world, message);
    const link = queueOf(message, assumption);
    const isOrdered = assumption.order === 'fifo';
    const at = Math.max(this.#now + ticks, isOrdered ? (this.#arrivals.get(link) ?? 0) : 0);
    if (isOrdered) this.#arrivals.set(link, at);
    this.#add(at, { from: 'inside', event: { type: 'deliver', message } });
  }

  #take({ from, event: planned }: Due): void {
    const event = this.#withNode(planned);
    if (event.type === 'timer' && from === 'inside') {
      const key = `${event.timer} ${event.node}`;
      if (this.#timers.get(key) !== this.#now) return;
      this.#timers.delete(key);
    }
    this.#passTime();
    const step = applyDetailed(this.world, event);
    if (step === undefined) {
      if (from === 'outside')
        throw new Error(`event not enabled at tick ${this.#now}: ${event.type}`);
      if (event.type === 'deliver') this.#take({ from, event: { ...event, type: 'drop' } });
      return;
    }
    const { node, effects, after } = step;
    this.world = after;
    this.steps.push({ at: this.#now, node, event, effects, state: after.nodes.get(node)?.state });
    if (event.type === 'call') this.#begin(event);
    if (after.nodes.get(node)?.up === false) this.#stop(node);
    for (const effect of effects) this.#follow(node, effect);
  }

  #withNode(event: TimedEvent['event']): Event {
    if (event.type !== 'call' || 'node' in event) return event;
    const { clients } = this.world.protocol;
    const node = clients.find(
      (client) => !this.#open.has(client) && this.world.nodes.get(client)?.up === true,
    );
    if (node === undefined) throw new Error(`no client is free at ${this.#now}`);
    return { ...event, node };
  }

  #begin({ node, operation }: Extract<Event, { type: 'call' }>): void {
    this.#open.set(node, this.operations.length);
    this.operations.push({ client: node, operation, began: this.#now });
  }

  #stop(node: NodeId): void {
    for (const timer of this.#timers.keys())
      if (timer.endsWith(` ${node}`)) this.#timers.delete(timer);
    this.#open.delete(node);
  }

  #follow(node: NodeId, effect: Effect): void {
    const isUp = this.world.nodes.get(node)?.up === true;
    if (effect.kind === 'send') this.#send(effect.message);
    else if (effect.kind === 'complete') this.#end(node, effect.outcome);
    else if (!isUp) return;
    else if (effect.kind === 'setTimer') this.#set(node, effect.timer, effect.ticks);
    else if (effect.kind === 'cancelTimer') this.#timers.delete(`${effect.timer} ${node}`);
    else if (effect.kind === 'sync') this.#sync(node, effect.tag);
  }

  #sync(node: NodeId, tag: string): void {
    const { syncTicks = 1 } = this.#options;
    this.#add(this.#now + syncTicks, { from: 'inside', event: { type: 'sync', node, tag } });
  }

  /** Advances the clocks of programs that read them to the current tick. */
  #passTime(): void {
    const ticks = this.#now - this.#clocksAt;
    this.world = apply(this.world, { type: 'elapse', ticks }) ?? this.world;
    this.#clocksAt = this.#now;
  }

  #end(node: NodeId, outcome: Outcome): void {
    const index = this.#open.get(node);
    if (index === undefined) return;
    this.#open.delete(node);
    const operation = this.operations[index] as TimedOperation;
    this.operations[index] = { ...operation, ended: this.#now, outcome };
  }
}
