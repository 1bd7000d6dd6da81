/** The part of a soak that states how its costs grow with its sizes. See docs/soak.md. */

/** What a growth check multiplies by eight, one at a time. */
export const growthSizes = [
  'clients',
  'servers',
  'operation size',
  'stored data',
  'past outages',
  'outage length',
] as const;

export type GrowthSize = (typeof growthSizes)[number];

/** What it measures. */
export const growthCosts = [
  'ticks',
  'steps',
  'bytes',
  'reads',
  'state',
  'recovery',
  'timeout',
  'silence',
  'loss',
  'unanswered',
] as const;

export type GrowthCost = (typeof growthCosts)[number];

/**
 * How costs may grow with one size, where that differs from the default. Each number is an
 * exponent: 0 is constant, 1 linear and 2 quadratic.
 */
export interface GrowthRule<Setting = unknown> {
  /**
   * The time that a client needs for one success. If it is constant, throughput grows with the
   * clients.
   */
  readonly ticks?: number;
  /** The events of all nodes for one success. */
  readonly steps?: number;
  /** The size of all messages for one success. */
  readonly bytes?: number;
  /**
   * How often one step reads a field of its node's state, on average. It shows loops within a step.
   */
  readonly reads?: number;
  /** The median size of all states, less the exceptions of `stateGrowth`. */
  readonly state?: number;
  /**
   * The time to the first success after an outage of the network. Less than `recoveryTicks` counts
   * as that bound.
   */
  readonly recovery?: number;
  /** The longest of the timers that the small run sets without a fault. */
  readonly timeout?: number;
  /**
   * The mean wait of the median server for the next message from another node's timer, such as a
   * probe or a heartbeat. Its crash can stay unnoticed for that long. It has no default if
   * `messagesPerTickAtRest` is 0.
   */
  readonly silence?: number;
  /**
   * The time that one lost message of each type adds when a server catches up. Less than
   * `recoveryTicks` counts as that bound. It needs `stress.convergence`.
   */
  readonly loss?: number;
  /** The share of restarted clients whose first call ends as `info`, without a fault. */
  readonly unanswered?: number;
  /** The reason for these exponents. */
  readonly why?: string;
  /** The setting for the factor 1 or 8. If the two differ, the check enlarges nothing else. */
  readonly setting?: (drawn: Setting, factor: number) => unknown;
}
