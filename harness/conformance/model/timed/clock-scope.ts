/** The part of a model that describes its histories on a clock. */
import { type ClockFault, disturbedClock } from '../../../simulation/clock-events.ts';
import { type Event, eventTypes } from '../../../simulation/event.ts';
import type { Fault } from '../../../simulation/fault.ts';
import type { World, WorldOptions } from '../../../simulation/world.ts';

/**
 * Lets random histories run on a clock. Each bound belongs to a fault, and has no effect unless the
 * scope's `faults` list it.
 *
 * @example
 * const clock: ClockScope = { share: 0.3, delay: 2, drift: 0.05, pause: 40 };
 */
export interface ClockScope {
  /** The share of the random histories that run on a clock, from 0 to 1. */
  readonly share: number;
  /** The longest delay of a message that is not late, in ticks. Default: 2. */
  readonly delay?: number;
  /**
   * `clock drift`: the rate of a monotonic clock differs from 1 by at most this, from 0.001 to 0.9.
   */
  readonly drift?: number;
  /** `clock jump`: a wall clock differs from the true time by at most this many ticks. */
  readonly jump?: number;
  /** `pause`: a node is paused for at most this many ticks at a time. */
  readonly pause?: number;
}

export const defaultDelay = 2;

interface ScopeWithClock {
  readonly clock?: ClockScope;
  readonly faults: readonly Fault[];
  readonly options: WorldOptions;
}

/** What is wrong with the scope's clock, or undefined. */
export function clockProblem({ clock, faults, options }: ScopeWithClock): string | undefined {
  if (clock === undefined) return undefined;
  if (!(clock.share >= 0 && clock.share <= 1)) return 'clock.share must be between 0 and 1';
  if (options.network === 'set') return "histories on a clock need the network 'copies'";
  const { delay = 0, drift = 0.001, jump = 1, pause = 1 } = clock;
  if (!(drift >= 0.001 && drift <= 0.9)) return 'clock.drift must be between 0.001 and 0.9';
  if (![delay + 1, jump, pause].every((ticks) => Number.isSafeInteger(ticks) && ticks > 0))
    return 'clock.delay, clock.jump and clock.pause must be whole ticks, and the last two positive';
  for (const bound of ['drift', 'jump', 'pause'] as const)
    if (faults.includes(eventTypes[bound].fault) && clock[bound] === undefined)
      return `the fault '${eventTypes[bound].fault}' needs a bound in clock.${bound}`;
  return undefined;
}

/**
 * Whether the list runs without a clock, although all histories of the scope have one. The protocol
 * may be correct only on a clock, so a failure of such a list proves nothing.
 */
export function lacksClock(clock: ClockScope | undefined, events: readonly Event[]): boolean {
  return clock?.share === 1 && events[0]?.type !== 'startClock';
}

export function startClock(clock: ClockScope | undefined): Event {
  return { type: 'startClock', delay: clock?.delay ?? defaultDelay };
}

/** The slowest and the fastest rate that this bound allows, to the simulator's three decimals. */
export function extremeRates(drift: number): readonly [number, number] {
  const thousandths = Math.floor(drift * 1000 + 1e-9);
  return [(1000 - thousandths) / 1000, (1000 + thousandths) / 1000];
}

/**
 * The enabled faults of clocks, in one list for each kind. `roll` gives the length of a shorter
 * pause, as a share of the longest.
 */
export function clockFaults(
  world: World,
  { faults, clock }: ScopeWithClock,
  roll: () => number,
): readonly (readonly ClockFault[])[] {
  const { drift, jump, pause } = clock ?? {};
  const kinds: ((node: string) => readonly ClockFault[])[] = [];
  if (drift !== undefined && faults.includes('clock drift'))
    kinds.push((node) => extremeRates(drift).map((rate) => ({ type: 'drift', node, rate })));
  if (jump !== undefined && faults.includes('clock jump'))
    kinds.push((node) => [jump, -jump, 0].map((offset) => ({ type: 'jump', node, offset })));
  if (pause !== undefined && faults.includes('pause')) {
    const durations = [pause, Math.ceil(pause * roll())];
    kinds.push((node) => durations.map((ticks) => ({ type: 'pause', node, ticks })));
  }
  return kinds.map((eventsOf) => {
    const events: ClockFault[] = [];
    for (const node of world.nodes.keys()) events.push(...eventsOf(node));
    return events.filter((event) => disturbedClock(world, event) !== undefined);
  });
}

/**
 * False for a fault of a clock that exceeds the bounds. Generated and shrunk lists have none, but a
 * stored one may.
 */
export function isWithinClockBounds(clock: ClockScope | undefined, event: Event): boolean {
  if (event.type === 'jump') return Math.abs(event.offset) <= (clock?.jump ?? 0);
  if (event.type === 'pause') return event.ticks <= (clock?.pause ?? 0);
  if (event.type !== 'drift') return true;
  const [slowest, fastest] = extremeRates(clock?.drift ?? 0);
  return event.rate >= slowest && event.rate <= fastest;
}
