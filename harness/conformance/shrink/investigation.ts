/**
 * The work that follows a failure: shrinking it, and searching for the side at fault. An
 * investigation limits the time of that work, and shows the best failure so far to a listener. The
 * time never affects the verdict, only the report.
 */
import type { Failure } from '../result/result.ts';
import type { SoakFailure } from '../result/soak-result.ts';

/** Whether a search has used up its time. */
export type IsOver = () => boolean;

/** The share of the remaining time that each search may take, in the order in which they run. */
const shares = {
  setting: 0.25,
  plan: 0.25,
  events: 0.65,
  nearbySteps: 0.25,
  consequence: 0.6,
  configurations: 0.6,
  beyond: 0.5,
  last: 1,
} as const;

export type Search = keyof typeof shares;

export interface InvestigationOptions {
  /**
   * The limit for all searches together. With 0, a failure is neither shrunk nor explained.
   * Default: none.
   */
  readonly seconds?: number | undefined;
  /** Milliseconds, from any origin. */
  readonly clock?: (() => number) | undefined;
  /**
   * Called with the failure as soon as it is found, and then with smaller ones. Their reports are
   * brief.
   */
  readonly onFailure?: ((failure: Failure | SoakFailure) => void) | undefined;
}

/**
 * The minimum interval between two failures shown, because building a report takes time from the
 * search.
 */
const shownMilliseconds = 500;

/** Serves one failure. Its time starts with the first search. */
export class Investigation {
  readonly seconds: number;
  readonly #clock: () => number;
  readonly #onFailure: InvestigationOptions['onFailure'];
  readonly #stopped = new Set<Search>();
  #end: number | undefined;
  #best: (() => Failure | SoakFailure) | undefined;
  #shownAt = Number.NEGATIVE_INFINITY;

  constructor({ seconds, clock, onFailure }: InvestigationOptions = {}) {
    this.seconds = seconds ?? Number.POSITIVE_INFINITY;
    this.#clock = clock ?? (() => performance.now());
    this.#onFailure = onFailure;
  }

  /** Starts a search. It must ask the result before each of its steps. */
  begin(search: Search, share: number = shares[search]): IsOver {
    const now = this.#clock();
    this.#end ??= now + 1000 * this.seconds;
    const end = now + share * (this.#end - now);
    return () => {
      if (this.#stopped.has(search)) return true;
      this.#showIfDue();
      if (this.#clock() >= end) this.#stopped.add(search);
      return this.#stopped.has(search);
    };
  }

  /** Whether one of these searches ran out of time. */
  hasStopped(...searches: readonly Search[]): boolean {
    return searches.some((search) => this.#stopped.has(search));
  }

  /** Offers the best failure so far. `report` is called only if that one is shown. */
  offer(report: () => Failure | SoakFailure, isUrgent = false): void {
    this.#best = report;
    if (isUrgent) this.#shownAt = Number.NEGATIVE_INFINITY;
    this.#showIfDue();
  }

  #showIfDue(): void {
    const report = this.#best;
    if (report === undefined || this.#onFailure === undefined) return;
    if (this.#clock() - this.#shownAt < shownMilliseconds) return;
    this.#best = undefined;
    this.#onFailure(report());
    this.#shownAt = this.#clock();
  }
}

/** Yields the items until the time is over. */
export function* until<T>(isOver: IsOver, items: Iterable<T>): Generator<T> {
  for (const item of items) {
    if (isOver()) return;
    yield item;
  }
}
