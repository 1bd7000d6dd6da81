/**
 * A plan holds all random decisions of one history, which fast-check generates and shrinks. It
 * includes the subset of fault kinds that the history may use (swarm testing, Groce et al. 2012):
 * most bugs are found sooner by many histories with a few kinds than by histories with all of them.
 */
import fc from 'fast-check';
import { InvalidModelError } from '../../invalid-model.ts';
import type { Fault } from '../../simulation/fault.ts';
import type { Scope } from '../model/model.ts';
import { clockProblem } from '../model/timed/clock-scope.ts';

/** The relative weight of each group of events. One deliverable message has weight 1. */
export interface Weights {
  readonly workload: number;
  readonly timer: number;
  /** Deliveries that overtake an older message of their link. */
  readonly overtaking: number;
  readonly loss: number;
  readonly duplication: number;
  readonly crash: number;
  readonly partition: number;
  readonly heal: number;
  /** A step interrupted by a crash, relative to the complete step. */
  readonly cut: number;
  /**
   * A timer that fires while deliveries or syncs are pending, relative to one that fires in a quiet
   * system.
   */
  readonly earlyTimer: number;
}

/** The timing of a history on a clock. See clock-schedule.ts. */
export interface Pace {
  /**
   * The mean number of workload events per timeout. Above 1, load can keep pushing a timer back.
   */
  readonly load: number;
  /**
   * Selects that timeout among the protocol's, from 0 for the shortest to below 1 for the longest.
   */
  readonly timeout: number;
  /** The share of the scope's `delay` that messages may take. */
  readonly latency: number;
}

export interface Plan {
  /** The faults that this history may have. */
  readonly faults: readonly Fault[];
  readonly weights: Weights;
  /** The fraction of messages that are delayed. */
  readonly late: number;
  /**
   * The history ends after this many consecutive events without a new feature. Some plans disable
   * the limit, because only repetition overflows a counter or wraps a ring.
   */
  readonly repeatsMax: number;
  /** One for each event, below `choiceLimit`. */
  readonly choices: readonly number[];
  /** Present if the history runs on a clock. */
  readonly pace?: Pace;
}

export const choiceLimit = 1 << 24;

/**
 * Plans for histories of up to `eventsMax` chosen events, not counting settling and the passing of
 * time. Throws TypeError if the scope's clock is invalid.
 */
export function plans(scope: Scope, eventsMax: number): fc.Arbitrary<Plan> {
  const rate = fc.constantFrom(0.01, 0.03, 0.075);
  const weights = fc.record({
    workload: fc.constantFrom(0.3, 1, 4),
    timer: fc.constantFrom(0.1, 0.25, 0.7),
    overtaking: fc.constantFrom(0.07, 0.3, 1),
    loss: rate,
    duplication: rate,
    crash: fc.constantFrom(0.02, 0.06, 0.15),
    partition: rate,
    heal: fc.constantFrom(0.25, 0.05),
    cut: fc.constantFrom(0.02, 0.08),
    earlyTimer: fc.constantFrom(0.1, 0.3, 0.6),
  });
  const choice = fc.integer({ min: 0, max: choiceLimit - 1 });
  const untimed = fc.noBias(
    fc.record({
      faults: fc.subarray([...scope.faults]),
      weights,
      late: fc.constantFrom(0, 0.05, 0.15),
      repeatsMax: fc.constantFrom(15, 15, 15, 15, eventsMax),
      choices: fc.array(choice, { minLength: 1, maxLength: eventsMax, size: 'max' }),
    }),
  );
  if (scope.clock === undefined) return untimed;
  const problem = clockProblem(scope);
  if (problem !== undefined) throw new InvalidModelError(`${scope.protocol.name}:`, [problem]);
  const { share } = scope.clock;
  const pace = fc.record({
    load: fc.constantFrom(3, 0.4, 1.5, 6, 15),
    timeout: fc.constantFrom(0, 0, 0.5, 0.99),
    latency: fc.constantFrom(1, 1, 0.3, 0),
  });
  // Repetition is the point of a history on a clock, so it does not end early.
  return fc
    .noBias(fc.tuple(untimed, fc.integer({ min: 1, max: 1000 }), pace))
    .map(([plan, roll, pace]) =>
      roll > 1000 * (1 - share) ? { ...plan, repeatsMax: eventsMax, pace } : plan,
    );
}
