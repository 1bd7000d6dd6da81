/** The part of a soak that describes its stress runs: conditions that every protocol meets in production. See docs/soak.md. */
import type { Protocol } from '../../../impl/protocol.ts';

/** Each of these has a run of its own. */
export const stressRuns = [
  'long delay',
  'clock error',
  'lost message type',
  'skewed load',
  'far behind',
  'odd names',
  'default options',
] as const;

export type StressRun = (typeof stressRuns)[number];

/** The restart with other options is the end of other stress runs. */
export const stressConditions = [...stressRuns, 'other options'] as const;

export type StressCondition = (typeof stressConditions)[number];

/**
 * The field `stress` of a soak. These are its conditions:
 *
 * - `long delay`: every message takes longer than the longest timer so far, but at most two phases.
 * - `clock error`: one server after another has its wall clock 360,000 ticks ahead, and then behind, for a tenth of a
 * phase. Only with `readsClock`.
 * - `lost message type`: each type of message that was sent in calm is blocked in turn, for half a phase.
 * - `skewed load`: one client makes the same random choices for every call, without a pause. With `starvationTicks`,
 * the others must still be served.
 * - `far behind`: a server is isolated for three phases. Catching up may cost twice the messages that this time costs
 * in calm.
 * - `odd names`: the nodes have spaces and separators in their names, under transient faults. The model sees the usual
 * names.
 * - `default options`: each number and flag is left out, if the protocol's `options` then show a default for it.
 * - `other options`: before the final reads of `long delay` and `far behind`, the nodes restart with each changeable
 * number halved or doubled, and each flag inverted. Then the servers return to their first options under load.
 *
 * In place of the bounds, the service must resume after each fault within four times the longer of a phase and
 * `recoveryTicks`, plus twice the length of the fault. The properties of steps, the checks `at: 'always'` and the
 * client history are checked as in any run; with other names or options, only the history is.
 */
export interface Stress<Setting = unknown> {
  /** Builds the cluster from its `options`, fixed and changeable. The conditions that vary options or names need it. */
  // biome-ignore lint/suspicious/noExplicitAny: each protocol has options of its own.
  readonly build?: (options: any, setting: Setting) => Protocol;
  /** The service continues during `long delay`, because the timeouts adapt. */
  readonly adaptsToDelay?: boolean;
  /** The types of messages without which the service continues, within `errorRateWithFault`. */
  readonly servesWithout?: readonly string[];
  /** The conditions that the protocol does not claim to survive, each with the reason. */
  readonly waived?: Readonly<Partial<Record<StressCondition, string>>>;
  /** The options that keep their value in all runs, each with the reason. */
  readonly keptOptions?: Readonly<Record<string, string>>;
}
