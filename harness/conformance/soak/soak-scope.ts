/** The part of a model that describes its soak. */

export interface SoakScope {
  readonly ticks: number;
}
