/**
 * What has been raced, and what has been skipped. Variants of a pair are counted under one name.
 */
import { type ScheduleCounts, shallowSchedules } from './budget.ts';
import { haveOneCause, type Race } from './describe-race.ts';
import type { BlindSpot } from './protocol.ts';
import { withoutUrlPassword } from './secrets.ts';

/** From the least to the most that is known. A later variant never lowers the outcome. */
const outcomes = ['skipped', 'ok', 'unknown', 'same cause', 'accepted', 'violation'] as const;

export type Outcome = (typeof outcomes)[number];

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
  readonly remarks: string[];
}

export const outOfTime = 'the time was used up';

export class Coverage {
  requestCount = 0;
  /** Whether a pair was left out for lack of time, even if it has a variant that was raced. */
  isOutOfTime = false;
  /** The routes that have changed rows. */
  readonly writing = new Set<string>();
  /** The routes whose method is meant to write, whether or not they did. */
  readonly unsafe = new Set<string>();
  /** What requests have called without the proxy. */
  readonly outside = new Set<string>();
  readonly blindSpots: BlindSpot[] = [];
  readonly changedTables = new Set<string>();
  readonly pairs = new Map<string, PairAccount>();
  /** One for each cause, with the accepted ones. */
  readonly races: Race[] = [];
  readonly #accepted: readonly string[];
  /** The pairs that have had more than a shallow pass. */
  readonly #deepened = new Set<string>();

  constructor(accepted: readonly string[]) {
    this.#accepted = accepted;
  }

  account(name: string): PairAccount {
    const routes = name.split(' + ');
    if (!this.pairs.has(name))
      this.pairs.set(name, { name, routes, outcome: 'skipped', runs: 0, seconds: 0, remarks: [] });
    return this.pairs.get(name)!;
  }

  note(name: string, outcome: Outcome, reason?: string): void {
    const account = this.account(name);
    this.isOutOfTime ||= reason === outOfTime;
    if (outcomes.indexOf(outcome) < outcomes.indexOf(account.outcome)) return;
    if (outcome !== account.outcome || account.reason === undefined)
      Object.assign(account, { outcome, reason: reason && withoutUrlPassword(reason) });
  }

  addCost(name: string, runs: number, seconds: number): void {
    const account = this.pairs.get(name);
    if (account === undefined) return;
    account.runs += runs;
    account.seconds += seconds;
  }

  addSchedules(name: string, { tried, untried }: ScheduleCounts): void {
    const account = this.account(name);
    if (tried > shallowSchedules) this.#deepened.add(name);
    if (untried > 0) account.untriedSchedules = (account.untriedSchedules ?? 0) + untried;
    if (account.untriedSchedules !== undefined) account.isShallow = !this.#deepened.has(name);
  }

  remark(name: string, text: string): void {
    const { remarks } = this.account(name);
    if (!remarks.includes(text)) remarks.push(text);
  }

  hasRace(name: string): boolean {
    return (
      outcomes.indexOf(this.pairs.get(name)?.outcome ?? 'skipped') > outcomes.indexOf('unknown')
    );
  }

  /** Returns whether the race is to be reported: it has a new cause, and is not accepted. */
  addRace(race: Race): boolean {
    const isAccepted = this.#accepted.includes(race.name);
    const earlier = isAccepted ? undefined : this.races.find((one) => haveOneCause(one, race));
    if (earlier === undefined) this.races.push(race);
    const outcome = isAccepted ? 'accepted' : earlier ? 'same cause' : 'violation';
    this.note(race.name, outcome, earlier?.name);
    return outcome === 'violation';
  }
}
