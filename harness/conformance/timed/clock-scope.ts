/** The part of a model that describes its histories on a clock. */

export interface ClockScope {
  /** The share of the random histories that run on a clock. */
  readonly share: number;
}
