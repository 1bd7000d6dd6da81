/** The options of `lockstep judge` that every checker takes. */
import type { Choices } from '../../harness/consistency/api.ts';

export interface LevelOptions extends Choices {
  readonly format?: string;
  readonly level?: string;
  readonly all?: boolean;
  readonly budget?: number;
  readonly seconds?: number;
  /** The initial value of every register, as JSON. */
  readonly initial?: string;
  readonly negativeBalances?: boolean;
  /** Where to write the page with the plots and the picture of a violation. */
  readonly html?: string;
  readonly json?: boolean;
}

/** `--budget` and `--seconds` as the checkers take them. */
export function limitsOf({ budget, seconds }: LevelOptions): {
  stepsMax?: number;
  millisMax?: number;
} {
  return {
    ...(budget !== undefined && { stepsMax: budget }),
    ...(seconds !== undefined && { millisMax: seconds * 1000 }),
  };
}
