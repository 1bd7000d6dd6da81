/**
 * The account of what has been raced and what has been skipped, from which the summary is made. A
 * pair may be raced several times, with requests that took different paths through the application.
 * These *variants* are counted under one name.
 */
import { type ScheduleCounts, shallowSchedules } from './budget.ts';
import { haveOneCause, type Race } from './describe-race.ts';
import type { BlindSpot } from './protocol.ts';
import { withoutUrlPassword } from './secrets.ts';

/** The outcomes in rising rank. A pair keeps the highest outcome of its variants. */
const outcomes = ['skipped', 'ok', 'unknown', 'same cause', 'accepted', 'violation'] as const;

export type Outcome = (typeof outcomes)[number];

const rankOf = (outcome: Outcome): number => outcomes.indexOf(outcome);

/** The totals of all variants of a pair. */
export interface PairAccount {
  readonly name: string;
  readonly routes: readonly string[];
  outcome: Outcome;
  /** Why it was skipped or is unknown, or the name of the race with the same cause. */
  reason?: string | undefined;
  runs: number;
  /** The schedules that were left out, to keep time for other routes. */
  untriedSchedules?: number;
  /** Set if schedules were left out, and no variant got more than its shallow pass. */
  isShallow?: boolean;
  seconds: number;
  /** The warnings that the summary prints below the pair. They do not change its outcome. */
  readonly remarks: string[];
}

/** The reason that is given for a pair which was skipped for lack of time. */
export const outOfTime = 'the time was used up';

export class Coverage {
  requestCount = 0;
  /** Whether a pair was left out for lack of time, even if it has a variant that was raced. */
  isOutOfTime = false;
  /** The routes that have changed rows. */
  readonly routesThatWrote = new Set<string>();
  /** The routes whose method is not GET, HEAD or OPTIONS, whether or not they changed rows. */
  readonly routesWithWriteMethod = new Set<string>();
  /** The targets of the requests' outside calls, such as `localhost:6379`. */
  readonly outsideTargets = new Set<string>();
  readonly blindSpots: BlindSpot[] = [];
  readonly changedTables = new Set<string>();
  readonly pairs = new Map<string, PairAccount>();
  /** The first race of each cause, and every accepted race. */
  readonly races: Race[] = [];
  /** The names of the pairs whose races the user accepts. */
  readonly #accepted: readonly string[];
  /** The pairs that have had more than a shallow pass. */
  readonly #pairsWithExtraSchedules = new Set<string>();

  constructor(accepted: readonly string[]) {
    this.#accepted = accepted;
  }

  /** Returns the pair's account. A pair that has none gets a new account, as `skipped`. */
  #openAccount(name: string): PairAccount {
    const routes = name.split(' + ');
    if (!this.pairs.has(name))
      this.pairs.set(name, { name, routes, outcome: 'skipped', runs: 0, seconds: 0, remarks: [] });
    return this.pairs.get(name)!;
  }

  /**
   * Records the outcome of a variant, if it outranks the pair's outcome or adds a missing reason.
   */
  recordOutcome(name: string, outcome: Outcome, reason?: string): void {
    const account = this.#openAccount(name);
    this.isOutOfTime ||= reason === outOfTime;
    const isHigher = rankOf(outcome) > rankOf(account.outcome);
    const mayAddReason = outcome === account.outcome && account.reason === undefined;
    if (isHigher || mayAddReason)
      Object.assign(account, { outcome, reason: reason && withoutUrlPassword(reason) });
  }

  addCost(name: string, runs: number, seconds: number): void {
    const account = this.pairs.get(name);
    if (account === undefined) return;
    account.runs += runs;
    account.seconds += seconds;
  }

  addSchedules(name: string, { tried, untried }: ScheduleCounts): void {
    const account = this.#openAccount(name);
    if (tried > shallowSchedules) this.#pairsWithExtraSchedules.add(name);
    if (untried > 0) account.untriedSchedules = (account.untriedSchedules ?? 0) + untried;
    if (account.untriedSchedules !== undefined)
      account.isShallow = !this.#pairsWithExtraSchedules.has(name);
  }

  addRemark(name: string, text: string): void {
    const { remarks } = this.#openAccount(name);
    if (!remarks.includes(text)) remarks.push(text);
  }

  addPossibleRace(name: string, text: string): void {
    if (this.#accepted.includes(name)) this.recordOutcome(name, 'accepted');
    else this.recordOutcome(name, 'unknown', text);
  }

  /** The highest outcome of the pair so far. A pair that has not been tried counts as skipped. */
  outcomeOf(name: string): Outcome {
    return this.pairs.get(name)?.outcome ?? 'skipped';
  }

  /** Whether a race has been found in the pair, even an accepted race or one with a known cause. */
  hasRace(name: string): boolean {
    return rankOf(this.outcomeOf(name)) > rankOf('unknown');
  }

  /** Records a race, and returns its outcome. Only a `violation` is to be reported. */
  addRace(race: Race): Outcome {
    const isAccepted = this.#accepted.includes(race.name);
    const sameCause = isAccepted ? undefined : this.races.find((old) => haveOneCause(old, race));
    if (sameCause !== undefined) {
      this.recordOutcome(race.name, 'same cause', sameCause.name);
      return 'same cause';
    }
    const outcome = isAccepted ? 'accepted' : 'violation';
    this.races.push(race);
    this.recordOutcome(race.name, outcome);
    return outcome;
  }
}
