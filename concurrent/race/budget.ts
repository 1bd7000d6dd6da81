/**
 * Divides the time for racing so that breadth comes before depth. A request can be raced only while
 * the suite waits for its answer, and nobody knows how many routes are still to come. So the time
 * for their shallow passes is kept, at the measured cost of such a pass, and other work gets only
 * the spare time. The suite is never run again for depth, because that would repeat its own writes
 * and its calls to other services.
 */

/** The schedules of a shallow pass. Most races show in the first. */
export const shallowSchedules = 3;

export interface ScheduleCounts {
  readonly tried: number;
  /** The schedules for which there was no time. */
  readonly untried: number;
}

/** A route's shallow pass, the shallow pass of any further pair, or a pair's further schedules. */
type Work = 'route' | 'pair' | 'depth';
type Extra = Exclude<Work, 'route'>;

/** What the work must leave: the time for this many routes, and at least this part of all time. */
const reserves: Readonly<Record<Extra, { routes: number; share: number }>> = {
  pair: { routes: 50, share: 1 / 3 },
  depth: { routes: 100, share: 2 / 3 },
};
/**
 * A small suite of slow routes looks like the start of a large suite, and would have no spare time.
 * So each kind of extra work may always take this part, unless the user has made the time short.
 */
const grantedShare = 1 / 10;
const shortSeconds = 60;
/** One pair's part of the time that is spare for further schedules. */
const depthShare = 1 / 2;
/** If the pairs still to come are known, this many times their expected cost is kept for them. */
const chosenMargin = 2;

export class Budget {
  readonly #millis: number;
  readonly #grantedMillis: number;
  /** The pairs that the user has chosen. If there are any, no time is kept for others. */
  readonly #chosen: readonly string[];
  readonly #now: () => number;
  readonly #spent: Record<Work, number> = { route: 0, pair: 0, depth: 0 };
  /** The routes, or the chosen pairs, whose shallow pass has begun. */
  readonly #begun = new Set<string>();
  /** The time of pauses in which no new route was raced. It says nothing about a route's cost. */
  #fruitlessMillis = 0;
  #running: { readonly work: Work; readonly since: number } | undefined;

  constructor(seconds: number, chosen: readonly string[], now = (): number => performance.now()) {
    this.#millis = 1000 * seconds;
    this.#grantedMillis = seconds < shortSeconds ? 0 : grantedShare * this.#millis;
    this.#chosen = chosen;
    this.#now = now;
  }

  get millisLeft(): number {
    this.#switchTo(this.#running?.work);
    const { route, pair, depth } = this.#spent;
    return this.#millis - route - pair - depth - this.#fruitlessMillis;
  }

  /**
   * Only the time within this counts. The calls must not overlap. `isFirst` is set if the action
   * starts with the shallow pass of a route, which is then also charged for pausing the suite.
   */
  async spend(isFirst: boolean, action: () => Promise<void>): Promise<void> {
    this.#switchTo(isFirst ? 'route' : 'pair');
    const routeMillis = this.#spent.route;
    const begunCount = this.#begun.size;
    await action().finally(() => {
      this.#switchTo(undefined);
      if (this.#begun.size > begunCount) return;
      this.#fruitlessMillis += this.#spent.route - routeMillis;
      this.#spent.route = routeMillis;
    });
  }

  /** `isFirst` is set for the first race of a route against itself, or of a chosen pair. */
  admitsPair(isFirst: boolean): boolean {
    return (isFirst ? this.millisLeft : this.#spareMillis('pair')) > 0;
  }

  /** Returns a function that says whether the pair may have a schedule beyond its shallow pass. */
  beginPair(name: string, isFirst: boolean): () => boolean {
    let deadline: number | undefined;
    if (isFirst) this.#begun.add(name);
    this.#switchTo(isFirst ? 'route' : 'pair');
    return () => {
      const share = this.#chosen.length > 0 ? 1 : depthShare;
      deadline ??= this.#now() + share * this.#spareMillis('depth');
      // With no time to keep, the search runs into the time limit, which makes the verdict unknown.
      const isAllowed = this.#now() < deadline || this.#isLastChoice;
      if (isAllowed) this.#switchTo('depth');
      return isAllowed;
    };
  }

  get #isLastChoice(): boolean {
    return this.#chosen.length > 0 && this.#chosen.every((name) => this.#begun.has(name));
  }

  #spareMillis(work: Extra): number {
    const left = this.millisLeft;
    const routeMillis = this.#spent.route / Math.max(1, this.#begun.size);
    if (this.#chosen.length > 0) {
      const ahead = this.#chosen.filter((name) => !this.#begun.has(name));
      return left - chosenMargin * ahead.length * routeMillis;
    }
    const { routes, share } = reserves[work];
    const reserve = Math.max(routes * routeMillis, share * this.#millis);
    return Math.max(left - reserve, Math.min(left, this.#grantedMillis - this.#spent[work]));
  }

  /** Charges the time since the last call to the work that was running. */
  #switchTo(work: Work | undefined): void {
    const now = this.#now();
    if (this.#running !== undefined) this.#spent[this.#running.work] += now - this.#running.since;
    this.#running = work && { work, since: now };
  }
}
