/**
 * Step and time limits for a search. The search polls the budget, so one slow step of an object
 * cannot be interrupted.
 */

export interface BudgetOptions {
  /**
   * A step applies the object once or examines one operation. Default: 20 million plus 100 per
   * operation.
   */
  readonly stepsMax?: number;
  /** Default: no time limit, so that verdicts are the same on every machine. */
  readonly millisMax?: number;
  /** Called periodically with the steps taken and the step limit. */
  readonly onSteps?: (done: number, stepsMax: number) => void;
  /** Milliseconds from any origin; default `performance.now`. */
  readonly clock?: () => number;
}

const stepsBetweenLooks = 64;
const stepsBetweenReports = 1 << 14;

export class Budget {
  steps = 0;
  readonly #stepsMax: number;
  readonly #deadline: number;
  readonly #millisMax: number;
  readonly #clock: () => number;
  readonly #onSteps: BudgetOptions['onSteps'];
  #reason: string | undefined;

  constructor(options: BudgetOptions, operations: number) {
    this.#stepsMax = options.stepsMax ?? 20_000_000 + 100 * operations;
    this.#clock = options.clock ?? (() => performance.now());
    this.#onSteps = options.onSteps;
    this.#millisMax = options.millisMax ?? Infinity;
    this.#deadline = this.#millisMax === Infinity ? Infinity : this.#clock() + this.#millisMax;
  }

  /** The reason why the search must stop, once a limit is reached. */
  get exhausted(): string | undefined {
    return this.#reason;
  }

  get stepsLeft(): number {
    return this.#stepsMax - this.steps;
  }

  /** Counts at least one step, and reads the clock: for work that comes in large pieces. */
  spendMany(steps: number): boolean {
    for (let left = Math.max(steps, 1); left > 0; left--) if (!this.spend()) return false;
    if (this.#clock() >= this.#deadline)
      this.#reason = `no order was found in ${this.#millisMax} ms`;
    return this.#reason === undefined;
  }

  /** Counts one step. Returns false if the budget is exhausted. */
  spend(): boolean {
    if (this.#reason !== undefined) return false;
    if (this.steps >= this.#stepsMax) {
      this.#reason = `no order was found in ${this.#stepsMax} steps`;
      return false;
    }
    const look = this.#deadline !== Infinity && this.steps % stepsBetweenLooks === 0;
    this.steps++;
    if (this.steps % stepsBetweenReports === 0) this.#onSteps?.(this.steps, this.#stepsMax);
    if (look && this.#clock() >= this.#deadline) {
      this.#reason = `no order was found in ${this.#millisMax} ms`;
      return false;
    }
    return true;
  }
}

/**
 * One time limit for several searches. Returns a function that gives the whole milliseconds that
 * are left.
 */
export function countdown({
  millisMax = Infinity,
  clock = () => performance.now(),
}: BudgetOptions): () => number {
  if (millisMax === Infinity) return () => Infinity;
  const deadline = clock() + millisMax;
  return () => Math.max(0, Math.ceil(deadline - clock()));
}
