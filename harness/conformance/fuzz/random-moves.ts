/**
 * The random moves from which phases and rounds are built. Each stays within the scope. A method
 * that returns a boolean tells whether the walk has moved.
 */
import type { Effect, Envelope, NodeId } from '../../../impl/protocol.ts';
import { trial } from '../../simulation/apply.ts';
import {
  crashPointsOf,
  enabledEvents,
  enabledTimers,
  isCrashTolerated,
} from '../../simulation/enabled.ts';
import { type Event, faultOf } from '../../simulation/event.ts';
import type { Fault } from '../../simulation/fault.ts';
import { withNetwork } from '../../simulation/network.ts';
import { sameData } from '../../simulation/same.ts';
import { clockFaults } from '../model/timed/clock-scope.ts';
import { kindOf } from '../replay/features.ts';
import type { Random } from '../run/random.ts';
import { changeBy, unlessThrown } from '../run/what-if.ts';
import type { Cut } from './cuts.ts';
import type { Focus } from './focus.ts';
import type { Mix } from './mix.ts';
import { odds } from './odds.ts';
import type { Walk } from './walk.ts';

/**
 * Faults that need no event of their own here: held messages stand for them, or they accompany a
 * step.
 */
const indirect: readonly Fault[] = ['loss', 'partition', 'crash in the middle of a step'];

/** The probabilities that single moves depend on. */
export type MoveMix = Pick<Mix, 'crash' | 'tear' | 'reorder' | 'overlap' | 'write'>;

export class RandomMoves {
  readonly #walk: Walk;
  readonly #random: Random;
  readonly #mix: MoveMix;

  constructor(walk: Walk, random: Random, mix: MoveMix) {
    this.#walk = walk;
    this.#random = random;
    this.#mix = mix;
  }

  offer(): Extract<Event, { type: 'call' }> | undefined {
    const { chance, pick } = this.#random;
    const events = this.#walk.offers(chance(this.#mix.write) ? 'writes' : undefined);
    return pick(events.filter((event) => event.type === 'call'));
  }

  /**
   * Where inputs drive the protocol, each type is equally likely, however many of it the workload
   * offers.
   */
  input(focus: Focus): Event | undefined {
    const { pick } = this.#random;
    const inputs = this.#walk.offers().filter(({ type }) => type !== 'call');
    if (focus === 'clients') return pick(inputs);
    const kind = pick([...new Set(inputs.map(kindOf))]);
    return pick(inputs.filter((event) => kindOf(event) === kind));
  }

  call(): boolean {
    if (!this.step(this.offer())) return false;
    if (this.#random.chance(this.#mix.overlap)) this.step(this.offer());
    return true;
  }

  /** Takes a step of a node, which a crash may interrupt. */
  step(event: Event | undefined): boolean {
    const walk = this.#walk;
    const { chance, pick } = this.#random;
    const isCrash = chance(this.#mix.crash);
    const isTorn = chance(this.#mix.tear);
    if (event === undefined || !(isCrash || isTorn)) return walk.take(event) !== undefined;
    const effects = unlessThrown(() => trial(walk.world, event))?.effects ?? [];
    const points = crashPointsOf(walk.world, event, walk.scope, effects).filter(
      (point) => isCrash || isBeforeLaterWrite(effects, point),
    );
    return walk.take(points.length > 0 ? pick(points) : event) !== undefined;
  }

  /** Lets a timer fire. On a clock, the cut holds messages back while time passes. */
  timeout(cut: Cut): boolean {
    return this.#walk.world.clock === undefined ? this.#fireTimer() : this.#wait(cut);
  }

  #fireTimer(): boolean {
    const { world, scope } = this.#walk;
    const { chance, pick } = this.#random;
    const timers = enabledTimers(world, scope);
    const first = pick(timers);
    const timer =
      first && scope.isRare?.(first.timer) && chance(odds.redrawRareTimer) ? pick(timers) : first;
    if (!this.step(timer)) return false;
    const isSet = () => enabledTimers(this.#walk.world, scope).some((t) => sameData(t, timer));
    while (chance(odds.repeatTimer) && isSet()) if (!this.step(timer)) break;
    return true;
  }

  /**
   * On a clock, timers fire only when they are due. Time passes while messages are held, and may
   * stop between two of them.
   */
  #wait(cut: Cut): boolean {
    const walk = this.#walk;
    const { chance, pick } = this.#random;
    const { world } = walk;
    walk.proceed(() => false, pick([0, 1, 1, 3, 10, 30]), { cut });
    if (walk.world === world || chance(odds.waitBetweenTimers))
      walk.take({ type: 'elapse', ticks: pick([1, 1, 3, 10, 100]) });
    return walk.world !== world;
  }

  /**
   * The crashes, the faults of disks, and the duplicates that cannot be added after the original
   * has arrived.
   */
  faults(among = this.#walk.scope.faults): readonly Event[] {
    const walk = this.#walk;
    const faults = walk.scope.faults.filter(
      (fault) => among.includes(fault) && !indirect.includes(fault),
    );
    // Listing the events of the messages in flight would take most of the time.
    const inFlight = faults.includes('duplication')
      ? walk.world.network.inFlight.filter((message) => !walk.mayRevive(message))
      : [];
    // The model's assumption may depend on those messages.
    const mayCrash = (_: unknown, node: NodeId) => isCrashTolerated(walk.world, walk.scope, node);
    const scope = { ...walk.scope, faults, mayCrash };
    return enabledEvents(withNetwork(walk.world, { inFlight }), scope).filter(faultOf);
  }

  /** Each type of event is equally likely. */
  injectFault(): boolean {
    const walk = this.#walk;
    const { chance, pick } = this.#random;
    const events = [...this.faults(), ...clockFaults(walk.world, walk.scope, () => 0.5).flat()];
    const type = pick([...new Set(events.map((event) => event.type))]);
    if (walk.take(pick(events.filter((event) => event.type === type))) === undefined) return false;
    if (walk.scope.faults.includes('old backup') && chance(odds.secondFault)) this.injectFault();
    if (chance(odds.repairAfterFault)) walk.repair();
    return true;
  }

  /**
   * Delivers an old message that would still change its receiver, often with its neighbours to that
   * receiver or of its broadcast.
   */
  deliverLate(to?: NodeId): boolean {
    const walk = this.#walk;
    const { chance, below } = this.#random;
    const all = walk.world.network.everSent;
    const everSent = to === undefined ? all : all.filter(({ dest }) => dest === to);
    for (let tries = Math.min(12, everSent.length); tries > 0; tries--) {
      const index = Math.max(below(everSent.length), below(everSent.length));
      const first = everSent[index] as Envelope;
      // The last try takes any message: one that changes nothing may still get a wrong answer, or
      // cause an exception.
      if (!walk.mayRevive(first) || (tries > 1 && !changeBy(walk.world, first))) continue;
      const near = chance(odds.duplicateNeighbours)
        ? everSent.slice(Math.max(0, index - 2), index + 5)
        : [first];
      const shared = chance(odds.neighboursByReceiver) ? 'dest' : 'type';
      for (const message of near) {
        if (message[shared] !== first[shared] || !walk.mayRevive(message)) continue;
        walk.revive(message);
        this.step({ type: 'deliver', message });
      }
      return true;
    }
    return false;
  }

  /** Delivers what the cut lets through, mostly in order, and completes syncs. */
  flow(eventsMax: number, cut: Cut): void {
    const walk = this.#walk;
    const { chance, pick } = this.#random;
    const slowDisk: NodeId | undefined = chance(odds.slowDisk)
      ? pick(walk.world.protocol.nodes)
      : undefined;
    for (let left = eventsMax; left > 0; left--) {
      const sync = walk.nextSync(slowDisk);
      const limit = chance(this.#mix.reorder) ? Number.POSITIVE_INFINITY : 1;
      const message = sync && chance(odds.syncFirst) ? undefined : pick(walk.arrivals(cut, limit));
      if (!this.step(message ? { type: 'deliver', message } : sync)) return;
    }
  }
}

function isBeforeLaterWrite(effects: readonly Effect[], point: Event): boolean {
  const at = 'crashAfter' in point ? (point.crashAfter ?? 0) : 0;
  return at > 0 && effects[at]?.kind !== 'send' && effects[at]?.kind !== 'complete';
}
