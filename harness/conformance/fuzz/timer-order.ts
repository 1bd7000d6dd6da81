/**
 * The order of timers while a walk waits for an answer: the earliest first, as on a clock.
 * Heartbeats and retries that achieve nothing would be most of the events, so they are put off.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';
import { enabledTimers, nextOnClock } from '../../simulation/enabled.ts';
import type { Event } from '../../simulation/event.ts';
import type { FaultScope } from '../../simulation/fault.ts';
import type { World } from '../../simulation/world.ts';
import type { Cut } from './cuts.ts';

interface Timing {
  readonly node: NodeId;
  readonly timer: string;
  startedAt: number;
  /**
   * The number of changes of states when it last fired. It does not fire again before the next
   * change.
   */
  firedAt: number;
}

export class TimerOrder {
  readonly #scope: FaultScope;
  readonly #isHeld: Cut;
  readonly #timings: Timing[] = [];
  #now = 0;
  #changes = 0;

  constructor(scope: FaultScope, isHeld: Cut) {
    this.#scope = scope;
    this.#isHeld = isHeld;
  }

  next(world: World): Event | undefined {
    if (world.clock !== undefined) return nextOnClock(world);
    let [first, earliest]: [Event | undefined, number] = [undefined, Infinity];
    for (const event of enabledTimers(world, this.#scope)) {
      const { startedAt, firedAt } = this.#timingOf(event.node, event.timer);
      const due = startedAt + (world.nodes.get(event.node)?.timers.get(event.timer) ?? 0);
      // To a program that reads the clock, no two timeouts are the same.
      if (due >= earliest || (firedAt === this.#changes && !world.protocol.readsClock)) continue;
      first = event;
      earliest = due;
    }
    if (first !== undefined) this.#now = Math.max(this.#now, earliest);
    return first;
  }

  note({ event, node, effects, before, after }: Applied): void {
    if (this.#timings.length === 0) return;
    let startedAt = this.#now;
    if (event.type === 'timer') {
      this.#timingOf(node, event.timer).firedAt = this.#changes;
      const sends = effects.filter((effect) => effect.kind === 'send');
      const isCutOff = sends.length > 0 && sends.every(({ message }) => this.#isHeld(message));
      if (isCutOff && !after.protocol.clients.includes(node)) startedAt *= 10;
    }
    if (before.nodes.get(node)?.state !== after.nodes.get(node)?.state) this.#changes += 1;
    for (const effect of effects)
      if (effect.kind === 'setTimer') this.#timingOf(node, effect.timer).startedAt = startedAt;
  }

  #timingOf(node: NodeId, timer: string): Timing {
    for (const timing of this.#timings)
      if (timing.node === node && timing.timer === timer) return timing;
    const timing = { node, timer, startedAt: 0, firedAt: -1 };
    this.#timings.push(timing);
    return timing;
  }
}
