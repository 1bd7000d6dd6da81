/**
 * The figures of a model that are measured and not required. `--update` writes them to
 * `recorded.ts` beside the model.
 */

/**
 * The factor by which each cost of the soak may exceed its recorded figure. Under a fault, costs
 * depend more on timing.
 */
export const costTolerances = {
  messagesPerOperation: 1.5,
  messagesPerOperationWithFault: 2,
  bytesPerOperation: 1.5,
  bytesPerOperationWithFault: 2,
  messagesPerTickInOutage: 2,
  messagesPerTickAtRest: 1.5,
} as const;

/** The contents of a model's generated file `recorded.ts`. It may start as `{}`. */
export interface Recorded {
  /**
   * By `check --update`: distinct states, generated states and depth of each configuration that has
   * no `expect`.
   */
  readonly states?: Readonly<Record<string, readonly number[]>>;
  /**
   * By `soak --update`: the costs for which the soak states no bound. They limit only the runs of
   * the default seed.
   */
  readonly costs?: Readonly<Record<string, number>>;
  /** By `mutants --update`: the `shownBy` of each mutant. */
  readonly mutants?: Readonly<Record<string, string | number>>;
}

/**
 * The bound that follows from a recorded cost. It is rounded up, because a small cost is recorded
 * as 0.
 */
export function recordedBound(recorded: Recorded | undefined, name: string): number | undefined {
  const cost = recorded?.costs?.[name];
  const factor = (costTolerances as Readonly<Record<string, number>>)[name];
  return cost === undefined || factor === undefined
    ? undefined
    : Math.ceil(10 * cost * factor + 0.5) / 10;
}
