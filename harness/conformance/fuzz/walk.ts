/**
 * A walk extends a world by moves that the scope allows, with only the checks that are cheap. It reports no failure
 * itself: it stops at a suspicion, which the checked run of replay must confirm.
 */
import type { Envelope, NodeId } from '../../../impl/protocol.ts';
import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import { pendingSyncs } from '../../simulation/disk.ts';
import { enabledTimers } from '../../simulation/enabled.ts';
import type { Event } from '../../simulation/event.ts';
import { openOperations } from '../../simulation/history.ts';
import { assumptionOf, linkOf } from '../../simulation/link.ts';
import { indexOfMessage, withNetwork } from '../../simulation/network.ts';
import { changed, type World } from '../../simulation/world.ts';
import type { Model, Scope } from '../model.ts';
import { checkNodeStep, hasNodeProperties } from '../replay/node-properties.ts';
import { orThrown } from '../replay/step-checker.ts';
import type { Cut } from './cuts.ts';
import type { Move, Trail } from './trail.ts';

/** A world, with what a walk needs to continue from it. */
export interface Place {
  readonly world: World;
  readonly trail: Trail | undefined;
  /** For each node that has crashed, its state before its last crash. */
  readonly pasts: ReadonlyMap<NodeId, unknown>;
}

type Timer = Extract<Event, { type: 'timer' }>;

export class Walk {
  readonly scope: Scope;
  world: World;
  /** Set once a program has thrown or a property of a node is false. The walk then takes no further move. */
  isSuspect = false;
  /** The last node whose state has changed. */
  lastChanged: NodeId | undefined;
  readonly #model: Model;
  readonly #onStep: (step: Applied) => void;
  readonly #reorders: boolean;
  #trail: Trail | undefined;
  #moves: Move[] = [];
  #pasts: Place['pasts'];

  constructor(model: Model, from: Place, onStep: (step: Applied) => void) {
    this.scope = model.replay;
    this.world = from.world;
    this.#model = model;
    this.#onStep = onStep;
    this.#reorders = this.scope.faults.includes('reordering');
    this.#trail = from.trail;
    this.#pasts = from.pasts;
  }

  place(): Place {
    if (this.#moves.length > 0) this.#trail = { before: this.#trail, moves: this.#moves };
    this.#moves = [];
    return { world: this.world, trail: this.#trail, pasts: this.#pasts };
  }

  /** Returns undefined if the event is not enabled. The caller must choose events within the scope. */
  take(event: Event | undefined): Applied | undefined {
    if (event === undefined || this.isSuspect) return undefined;
    let step: Applied | undefined;
    const found = orThrown(() => {
      step = applyDetailed(this.world, event);
      return step && hasNodeProperties(this.#model) ? checkNodeStep(this.#model, step) : undefined;
    });
    this.isSuspect = found !== undefined;
    if (step !== undefined || this.isSuspect) this.#moves.push(event);
    if (step === undefined) return undefined;
    const was = step.before.nodes.get(step.node);
    const is = step.after.nodes.get(step.node);
    if (was?.up === true && is?.up === false)
      this.#pasts = new Map(this.#pasts).set(step.node, was.state);
    else if (was?.state !== is?.state) this.lastChanged = step.node;
    this.world = step.after;
    this.#onStep(step);
    return step;
  }

  mayLose(message: Envelope): boolean {
    return this.scope.faults.includes('loss') && assumptionOf(this.world, message).lossy;
  }

  /** Whether a copy of the message may arrive at any time after it was sent. */
  mayRevive(message: Envelope): boolean {
    const { order, duplicating } = assumptionOf(this.world, message);
    const duplicates = duplicating && this.scope.faults.includes('duplication');
    return duplicates && order === 'any' && this.#reorders;
  }

  /** Puts a message of `everSent` in flight, unless it is there. It must satisfy `mayRevive`. */
  revive(message: Envelope): void {
    const { network, time } = this.world;
    if (this.isSuspect || indexOfMessage(network.inFlight, message) >= 0) return;
    const inFlight = [...network.inFlight, message];
    this.world = changed(withNetwork(this.world, { inFlight }), { time: time + 1 });
    this.#moves.push({ type: 'revive', message });
  }

  /** Up to `limit` messages that may arrive next and are not held, oldest first. On an ordered link, a held one blocks the rest. */
  arrivals(isHeld: Cut, limit: number): readonly Envelope[] {
    const { world } = this;
    const ready: Envelope[] = [];
    let served: Set<string> | undefined;
    for (const message of world.network.inFlight) {
      if (!this.#reorders || assumptionOf(world, message).order === 'fifo') {
        served ??= new Set();
        if (served.size === served.add(linkOf(message)).size) continue;
      }
      if (world.nodes.get(message.dest)?.up !== true || isHeld(message)) continue;
      if (ready.push(message) === limit) break;
    }
    return ready;
  }

  /** The oldest pending sync of the first node that has one, other than `slow`. */
  nextSync(slow?: NodeId): Event | undefined {
    for (const [node, { up, disk }] of this.world.nodes) {
      const tag = up && node !== slow && disk.pending.length > 0 && pendingSyncs(disk)[0];
      if (typeof tag === 'string') return { type: 'sync', node, tag };
    }
    return undefined;
  }

  /** Restarts the nodes that are down, and heals a partition that the workload has made. */
  repair(): void {
    for (const [node, { up }] of this.world.nodes) if (!up) this.take({ type: 'restart', node });
    if (this.world.network.blocked.size > 0) this.take({ type: 'heal' });
  }

  /**
   * Runs without new faults until `isDone`: messages in order, and timers only when none can arrive, the earliest first.
   * Returns whether it got there within `eventsMax`.
   */
  proceed(
    isDone: (world: World) => boolean,
    eventsMax: number,
    isHeld: Cut = () => false,
  ): boolean {
    const started = new Map<string, number>();
    let now = 0;
    const dueOf = ({ node, timer }: Timer): number =>
      (started.get(`${node} ${timer}`) ?? 0) + (this.world.nodes.get(node)?.timers.get(timer) ?? 0);
    const nextTimer = (): Timer | undefined => {
      const timers = enabledTimers(this.world, this.scope);
      const first = timers.reduce((a, b) => (a && dueOf(a) <= dueOf(b) ? a : b), timers[0]);
      if (first !== undefined) now = Math.max(now, dueOf(first));
      return first;
    };
    for (let left = eventsMax; left > 0 && !isDone(this.world); left--) {
      const [message] = this.arrivals(isHeld, 1);
      const event = this.nextSync() ?? (message ? { type: 'deliver', message } : nextTimer());
      const step = this.take(event);
      if (step === undefined) return false;
      if (now === 0) continue;
      // A node whose messages are all held would use up the events with its heartbeats.
      const sent = step.effects.flatMap((effect) => (effect.kind === 'send' ? effect.message : []));
      const wait = event?.type === 'timer' && sent.length > 0 && sent.every(isHeld) ? 4 * now : 0;
      for (const effect of step.effects)
        if (effect.kind === 'setTimer') started.set(`${step.node} ${effect.timer}`, now + wait);
    }
    return isDone(this.world);
  }
}

export const isAnswered = (world: World): boolean => openOperations(world).length === 0;
