/**
 * Divides the time for racing, so that every route is raced a little before any is raced in full.
 *
 * A pair's *shallow pass* is its first `shallowSchedules` schedules. A *first pass* is the shallow
 * pass of a route's first race against itself, or of the first race of a pair that the user has
 * chosen with `--only`. First passes may use all the time. All other racing is *extra*.
 *
 * A request can be raced only while the suite waits for its answer, and the number of routes still
 * to come is unknown. So time is reserved for their first passes, at the measured cost of a first
 * pass, and extra racing gets only the spare time. The suite is never run again for more schedules,
 * because that would repeat its own writes and its calls to other services.
 */

/** The number of schedules in a shallow pass. Most races show in the first schedule. */
export const shallowSchedules = 3;

export interface ScheduleCounts {
  readonly tried: number;
  /** The schedules for which there was no time. */
  readonly untried: number;
}

/**
 * Asks for one schedule beyond a pair's shallow pass. If that is granted, it returns true, and the
 * time from then on is counted as `extraSchedules`.
 */
export type RequestExtraSchedule = () => boolean;

/**
 * The uses of time: a first pass, any other shallow pass, and the schedules after a shallow pass.
 */
type Activity = 'firstPass' | 'extraPair' | 'extraSchedules';
type ExtraActivity = Exclude<Activity, 'firstPass'>;

/** The time that an activity must leave: enough for so many first passes, and this share of all. */
const reserves: Readonly<Record<ExtraActivity, { firstPasses: number; share: number }>> = {
  extraPair: { firstPasses: 50, share: 1 / 3 },
  extraSchedules: { firstPasses: 100, share: 2 / 3 },
};
/**
 * The share of all time that each extra activity may use in spite of its reserve. A small suite of
 * slow routes looks like the start of a large suite, and would otherwise have no spare time.
 */
const guaranteedShare = 1 / 10;
/** The smallest budget in which `guaranteedShare` applies. */
const guaranteeFromSeconds = 60;
/** The share of the spare time that one pair may use for its extra schedules. */
const sharePerPair = 1 / 2;
/** The reserve for the chosen pairs still to come, as a multiple of their expected cost. */
const chosenMargin = 2;

export class Budget {
  readonly #totalMillis: number;
  readonly #guaranteedMillis: number;
  /** The pairs that the user has chosen. If there are any, no time is reserved for others. */
  readonly #chosen: readonly string[];
  readonly #now: () => number;
  /** The time of each activity up to the last `#switchTo`. */
  readonly #booked: Record<Activity, number> = { firstPass: 0, extraPair: 0, extraSchedules: 0 };
  /** The names of the pairs whose first pass has begun. */
  readonly #begun = new Set<string>();
  /** The time of first passes that were refused. It says nothing about the cost of a first pass. */
  #refusedMillis = 0;
  #running: { readonly activity: Activity; readonly since: number } | undefined;

  constructor(seconds: number, chosen: readonly string[], now = (): number => performance.now()) {
    this.#totalMillis = 1000 * seconds;
    this.#guaranteedMillis =
      seconds < guaranteeFromSeconds ? 0 : guaranteedShare * this.#totalMillis;
    this.#chosen = chosen;
    this.#now = now;
  }

  get millisLeft(): number {
    const extraMillis = this.#spentOn('extraPair') + this.#spentOn('extraSchedules');
    return this.#totalMillis - this.#spentOn('firstPass') - extraMillis - this.#refusedMillis;
  }

  /**
   * Runs an action that pauses the suite and races some pairs. Only time within such an action is
   * counted, and the calls must not overlap. The cost of pausing goes to the action's first pair.
   */
  async spend(startsWithFirstPass: boolean, action: () => Promise<void>): Promise<void> {
    this.#switchTo(startsWithFirstPass ? 'firstPass' : 'extraPair');
    const firstPassMillisBefore = this.#booked.firstPass;
    const begunBefore = this.#begun.size;
    await action().finally(() => {
      this.#switchTo(undefined);
      if (this.#begun.size > begunBefore) return;
      // No first pass has begun, so this time must not raise the measured cost of a first pass.
      this.#refusedMillis += this.#booked.firstPass - firstPassMillisBefore;
      this.#booked.firstPass = firstPassMillisBefore;
    });
  }

  /** Whether there is time to begin the shallow pass of a pair. */
  admitsPair(isFirstPass: boolean): boolean {
    return (isFirstPass ? this.millisLeft : this.#spareMillis('extraPair')) > 0;
  }

  /** Starts to count the time of a pair's shallow pass. */
  beginPair(name: string, isFirstPass: boolean): RequestExtraSchedule {
    if (isFirstPass) this.#begun.add(name);
    this.#switchTo(isFirstPass ? 'firstPass' : 'extraPair');
    let deadline: number | undefined;
    const requestExtraSchedule: RequestExtraSchedule = () => {
      // The pair's part of the spare time is fixed when its shallow pass has ended.
      const share = this.#hasChosenPairs ? 1 : sharePerPair;
      deadline ??= this.#now() + share * this.#spareMillis('extraSchedules');
      // After the last chosen pair, no time needs to be reserved. That pair may run into the time
      // limit, which makes the verdict unknown.
      const isLastChosenPair = this.#hasChosenPairs && this.#chosenPairsToCome === 0;
      const isGranted = this.#now() < deadline || isLastChosenPair;
      if (isGranted) this.#switchTo('extraSchedules');
      return isGranted;
    };
    return requestExtraSchedule;
  }

  get #hasChosenPairs(): boolean {
    return this.#chosen.length > 0;
  }

  get #chosenPairsToCome(): number {
    return this.#chosen.filter((name) => !this.#begun.has(name)).length;
  }

  /** The time that an extra activity may still use. It is zero or less if it may use none. */
  #spareMillis(activity: ExtraActivity): number {
    const left = this.millisLeft;
    const millisPerFirstPass = this.#spentOn('firstPass') / Math.max(1, this.#begun.size);
    if (this.#hasChosenPairs)
      return left - chosenMargin * this.#chosenPairsToCome * millisPerFirstPass;
    const { firstPasses, share } = reserves[activity];
    const reserve = Math.max(firstPasses * millisPerFirstPass, share * this.#totalMillis);
    const beyondReserve = left - reserve;
    const restOfGuarantee = Math.min(left, this.#guaranteedMillis - this.#spentOn(activity));
    return Math.max(beyondReserve, restOfGuarantee);
  }

  /** The time that the activity has taken up to this moment. */
  #spentOn(activity: Activity): number {
    const running = this.#running;
    const unbooked = running?.activity === activity ? this.#now() - running.since : 0;
    return this.#booked[activity] + unbooked;
  }

  /** Books the time of the running activity, and starts the next activity, if one is given. */
  #switchTo(activity: Activity | undefined): void {
    const now = this.#now();
    const running = this.#running;
    if (running !== undefined) this.#booked[running.activity] += now - running.since;
    this.#running = activity && { activity, since: now };
  }
}
