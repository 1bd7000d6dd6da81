/** The part of a soak that describes its stress runs: conditions that every protocol meets in production. See docs/soak.md. */
import type { Protocol } from '../../../../impl/protocol.ts';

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

/** The field `stress` of a soak. */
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
