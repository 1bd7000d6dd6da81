/**
 * The timing of one random history on a clock. The schedule draws when each message arrives, the
 * next workload event occurs, a node restarts and a partition heals. Time passes only while none of
 * these is due, and the chooser (choices.ts) orders the events of one tick. Durations are scaled to
 * one of the protocol's own timeouts, because only relative to a timeout is a load heavy or a
 * message late.
 */

import type { NodeId } from '../../../impl/protocol.ts';
import { timeLimit, trueTime } from '../../simulation/clock.ts';
import { enabledEvents } from '../../simulation/enabled.ts';
import type { Event } from '../../simulation/event.ts';
import type { World } from '../../simulation/world.ts';
import { timerKind } from '../model/common-properties.ts';
import type { Scope } from '../model/model.ts';
import { clockFaults, extremeRates, startClock } from '../model/timed/clock-scope.ts';
import { type CopyTimes, copyTimes } from '../run/copy-times.ts';
import { type WeightedEvent, workloadOf } from './event-weights.ts';
import { mix } from './features.ts';
import type { Pace, Plan } from './plan.ts';

/** For a plan without a pace that continues a run on a clock. */
const usualPace: Pace = { load: 3, timeout: 0, latency: 1 };
/** The time scale until the protocol has set a timer. */
const defaultTimeout = 10;
/** Late messages, downtimes and partitions last up to this many timeouts. */
const outageMax = 3;

export class ClockSchedule {
  readonly #scope: Scope;
  readonly #plan: Plan;
  readonly #pace: Pace;
  /** The shortest duration seen for each kind of timer. */
  readonly #timeouts = new Map<string, number>();
  // The times for which things are scheduled.
  #arrivals: CopyTimes = new Map();
  readonly #restarts = new Map<NodeId, number>();
  #healsAt: number | undefined;
  /** The time of the next call or input. */
  #loadAt = 0;
  /** The state of `#roll`. Each choice of the plan seeds it anew. */
  #randomState = 0;

  /** `scope` has the faults of the plan. */
  constructor(scope: Scope, plan: Plan) {
    this.#scope = scope;
    this.#plan = plan;
    this.#pace = plan.pace ?? usualPace;
  }

  /** The first events of a history. Drift needs time to show, so clocks drift from the start. */
  opening(world: World): readonly Event[] {
    const drift = this.#scope.clock?.drift;
    const events = [startClock(this.#scope.clock)];
    if (drift === undefined || !this.#scope.faults.includes('clock drift')) return events;
    this.#randomState = this.#plan.choices[0] ?? 0;
    for (const node of world.nodes.keys()) {
      // Each of the two extreme rates has a probability of 0.4. The remaining nodes do not drift.
      const rate = extremeRates(drift)[Math.floor(this.#roll() * 2.5)];
      if (rate !== undefined) events.push({ type: 'drift', node, rate });
    }
    return events;
  }

  /** Called before each choice. Draws the times of everything that is new in this world. */
  prepare(world: World, choice: number): void {
    const now = trueTime(world);
    this.#randomState = choice;
    for (const [node, { up, timers }] of world.nodes) {
      for (const [timer, ticks] of timers) this.#noteTimeout(timer, ticks);
      if (up) this.#restarts.delete(node);
      else if (!this.#restarts.has(node)) this.#restarts.set(node, now + this.#drawOutage());
    }
    const { inFlight, blocked } = world.network;
    this.#healsAt = blocked.size === 0 ? undefined : (this.#healsAt ?? now + this.#drawOutage());
    this.#arrivals = copyTimes(this.#arrivals, inFlight, () => now + this.#drawDelay(world));
  }

  /** Called after each chosen event. */
  note(event: Event, world: World): void {
    if (event.type !== 'call' && event.type !== 'input') return;
    // The gap varies around its mean, and is rounded up or down at random to a whole tick.
    const gap = (this.#timeScale() / this.#pace.load) * (0.5 + this.#roll());
    this.#loadAt = trueTime(world) + Math.floor(gap + this.#roll());
  }

  /** The `elapse` to the next event. Undefined if one is due now, or none ever will be. */
  wait(world: World, isIdle: (event: Event) => boolean): Event | undefined {
    const now = trueTime(world);
    let next = timeLimit(world);
    if (next === now) return undefined;
    // Reordering decides which messages can be delivered. No other fault has a scheduled time.
    const faults = this.#scope.faults.filter((fault) => fault === 'reordering');
    for (const event of enabledEvents(world, { faults, crashesMax: 0 }))
      next = Math.min(next, this.#scheduledTime(event) ?? next);
    const isLoad = (event: Event): boolean =>
      (event.type === 'call' || event.type === 'input') && !isIdle(event);
    if (next > Math.max(now, this.#loadAt) && workloadOf(this.#scope, world).some(isLoad))
      next = this.#loadAt;
    return next > now && Number.isFinite(next) ? { type: 'elapse', ticks: next - now } : undefined;
  }

  /** Whether an enabled event may be chosen now. */
  isDue(world: World, event: Event): boolean {
    return event.type !== 'elapse' && (this.#scheduledTime(event) ?? 0) <= trueTime(world);
  }

  /**
   * The drifts, jumps and pauses that the plan allows. Most are at the bounds, where a wrong margin
   * shows.
   */
  faults(world: World): readonly WeightedEvent[] {
    const { partition: weight } = this.#plan.weights;
    return clockFaults(world, this.#scope, () => this.#roll()).flatMap((events) =>
      events.map((event) => ({
        event,
        weight: (event.type === 'drift' ? weight / 4 : weight) / events.length,
      })),
    );
  }

  #scheduledTime(event: Event): number | undefined {
    if (event.type === 'deliver') return this.#arrivals.get(event.message)?.[0];
    if (event.type === 'restart') return this.#restarts.get(event.node);
    if (event.type === 'heal') return this.#healsAt;
    return event.type === 'call' || event.type === 'input' ? this.#loadAt : undefined;
  }

  #noteTimeout(timer: string, ticks: number): void {
    const kind = timerKind(timer);
    if (ticks > 0) this.#timeouts.set(kind, Math.min(ticks, this.#timeouts.get(kind) ?? ticks));
  }

  /** The timeout of the protocol that the plan's pace selects. */
  #timeScale(): number {
    const sorted = [...this.#timeouts.values()].sort((a, b) => a - b);
    return sorted[Math.floor(this.#pace.timeout * sorted.length)] ?? defaultTimeout;
  }

  #drawOutage(): number {
    return Math.floor(this.#roll() ** 2 * outageMax * this.#timeScale());
  }

  #drawDelay({ clock }: World): number {
    const usual = Math.floor(
      this.#roll() * (Math.ceil((clock?.delay ?? 0) * this.#pace.latency) + 1),
    );
    if (this.#roll() >= this.#plan.late) return usual;
    return usual + Math.ceil(this.#roll() * outageMax * this.#timeScale());
  }

  /** The next number from 0 to 1 that the current choice determines. */
  #roll(): number {
    this.#randomState = mix(this.#randomState, 1);
    return (this.#randomState % 4096) / 4096;
  }
}
