/**
 * Everything that chance decides about one history, as fast-check draws and shrinks it. Which kinds of faults a history has
 * at all is drawn too (swarm testing, Groce et al. 2012): a history with every fault at once is a worse test of most bugs than
 * many with a few.
 */
import fc from 'fast-check';
import type { Fault } from '../../simulation/fault.ts';
import type { Scope } from '../model.ts';

/** How often each group of events is chosen, where one message that can be delivered weighs 1. */
export interface Weights {
  readonly outside: number;
  readonly timer: number;
  /** Deliveries that overtake an older message of their link. */
  readonly overtaking: number;
  readonly loss: number;
  readonly duplication: number;
  readonly crash: number;
  readonly partition: number;
  readonly heal: number;
  /** A step that is cut by a crash, beside the whole step. */
  readonly cut: number;
  /** A timer that fires while messages or syncs are due, beside one that fires when all is quiet. */
  readonly hasty: number;
}

export interface Plan {
  /** The faults that this history may have. */
  readonly faults: readonly Fault[];
  readonly weights: Weights;
  /** The share of messages that are held back. */
  readonly late: number;
  /**
   * The history ends after this many events in a row that only repeat what it has done. Some histories never end so: a
   * counter overflows, and a ring wraps, only by repetition.
   */
  readonly repeatsMax: number;
  /** One for each event, below `choiceLimit`. */
  readonly choices: readonly number[];
}

export const choiceLimit = 1 << 24;

/** Plans for histories of up to `eventsMax` chosen events, settling not counted. */
export function plans(scope: Scope, eventsMax: number): fc.Arbitrary<Plan> {
  const rate = fc.constantFrom(0.01, 0.03, 0.075);
  const weights = fc.record({
    outside: fc.constantFrom(0.3, 1, 4),
    timer: fc.constantFrom(0.1, 0.25, 0.7),
    overtaking: fc.constantFrom(0.07, 0.3, 1),
    loss: rate,
    duplication: rate,
    crash: fc.constantFrom(0.02, 0.06, 0.15),
    partition: rate,
    heal: fc.constantFrom(0.25, 0.05),
    cut: fc.constantFrom(0.02, 0.08),
    hasty: fc.constantFrom(0.1, 0.3, 0.6),
  });
  const choice = fc.integer({ min: 0, max: choiceLimit - 1 });
  return fc.noBias(
    fc.record({
      faults: fc.subarray([...scope.faults]),
      weights,
      late: fc.constantFrom(0, 0.05, 0.15),
      repeatsMax: fc.constantFrom(15, 15, 15, 15, eventsMax),
      choices: fc.array(choice, { minLength: 1, maxLength: eventsMax, size: 'max' }),
    }),
  );
}
