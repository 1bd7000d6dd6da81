/**
 * The part of a soak that describes its stress runs: conditions that every protocol meets in
 * production. See docs/soak.md.
 */
import type { Protocol } from '../../../impl/protocol.ts';

/**
 * These need `extended`, because they require more than a model that does not know them has
 * claimed.
 */
export const extendedRuns = [
  'extreme options',
  'repeated input',
  'late input',
  'unequal distances',
  'catch-up under load',
  'late timers',
] as const;

/** Each of these has a run of its own. */
export const stressRuns = [
  'long delay',
  'clock error',
  'lost message type',
  'skewed load',
  'far behind',
  'odd names',
  'default options',
  ...extendedRuns,
] as const;

export type StressRun = (typeof stressRuns)[number];

/** The restart with other options is the end of other stress runs. */
export const stressConditions = [...stressRuns, 'other options'] as const;

export type StressCondition = (typeof stressConditions)[number];

/** The fields of `stress` that state a requirement, each with the only condition that checks it. */
export const stressClaims = [
  ['adaptsToDelay', 'long delay'],
  ['servesWithout', 'lost message type'],
  ['convergence', 'catch-up under load'],
  ['keepsRate', 'late timers'],
] as const;

/**
 * The field `stress` of a soak. These are its conditions:
 *
 * - `long delay`: every message takes longer than the longest timer so far, but at most two phases.
 * - `clock error`: one server after another has its wall clock 360,000 ticks ahead, and then
 *   behind, for a tenth of a phase. Only with `readsClock`.
 * - `lost message type`: each type of message that was sent in calm is blocked in turn, for half a
 *   phase.
 * - `skewed load`: one client makes the same random choices for every call, without a pause. With
 *   `starvationTicks`, the others must still be served.
 * - `far behind`: a server is isolated for three phases. Catching up may cost twice the messages
 *   that this time costs in calm.
 * - `odd names`: the nodes have spaces and separators in their names, under transient faults. The
 *   model sees the usual names.
 * - `default options`: each number and flag is left out, if the protocol's `options` then show a
 *   default for it.
 * - `other options`: before the final reads of `long delay` and `far behind`, the nodes restart
 *   with each changeable number halved or doubled, and each flag inverted. Then the servers return
 *   to their first options under load.
 *
 * `extended` adds these:
 *
 * - `extreme options`: each number in the protocol's `options` is set to 0, to -1, and above the
 *   larger options. `build` must throw an error that names it, or the cluster must serve, also
 *   after a short outage. It must refuse NaN.
 * - `repeated input`: inputs of the `operator` are repeated for half a phase, faster than the
 *   shortest timer of their node. Every other time, a server that the input names is isolated
 *   meanwhile.
 * - `late input`: after transient faults, earlier inputs of the `operator` arrive again. The server
 *   that one names, or else its node, has restarted since, if `faults` allows that.
 * - `unequal distances`: one client after another has a twentieth of the latency and does not
 *   pause, while the round trips of the next take two fifths of the shortest timer. With
 *   `starvationTicks`, all must still be served.
 * - `catch-up under load`: a server returns from isolation to clients that do not pause, and the
 *   other nodes have a quarter of its latency. The checks with `withinTicks` must become true, and
 *   so must `convergence`, which is also tried while each other server is down, if the soak
 *   `survives` that.
 * - `late timers`: for half a phase, timers fire late by three times the shortest timer, but at
 *   most an eighth of a phase. Timed properties see that as pauses.
 *
 * In place of the bounds, the service must resume after each fault within four times the longer of
 * a phase and `recoveryTicks`, plus twice the length of the fault. The properties of steps, the
 * checks `at: 'always'` and the client history are checked as in any run; with other names or
 * options, only the history is. After repeated or late inputs, the checks `at: 'rest'` must become
 * true as well.
 */
export interface Stress<Setting = unknown, View = unknown> {
  /**
   * Builds the cluster from its `options`, fixed and changeable. The conditions that vary options
   * or names need it.
   */
  // biome-ignore lint/suspicious/noExplicitAny: each protocol has options of its own.
  readonly build?: (options: any, setting: Setting) => Protocol;
  /** Adds the second list of conditions. */
  readonly extended?: boolean;
  /**
   * Notes what the nodes have now, and returns the test of whether all that are up have caught up
   * with that. It must become true while the load goes on.
   */
  readonly convergence?: (view: View) => (later: View) => boolean | string;
  /**
   * The rate of successes during `late timers` is at least half of the usual one, because the nodes
   * read a clock.
   */
  readonly keepsRate?: boolean;
  /** The types of inputs that are never repeated or late, each with the reason. */
  readonly exactInputs?: Readonly<Record<string, string>>;
  /** The options that `extreme options` leaves out, each with the reason. */
  readonly uncheckedOptions?: Readonly<Record<string, string>>;
  /** The service continues during `long delay`, because the timeouts adapt. */
  readonly adaptsToDelay?: boolean;
  /** The types of messages without which the service continues, within `errorRateWithFault`. */
  readonly servesWithout?: readonly string[];
  /** The conditions that the protocol does not claim to survive, each with the reason. */
  readonly waived?: Readonly<Partial<Record<StressCondition, string>>>;
  /** The options that keep their value in all runs, each with the reason. */
  readonly keptOptions?: Readonly<Record<string, string>>;
}
