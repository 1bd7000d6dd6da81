/**
 * Tests whether an `ok` could have been a violation. It spoils accepted histories and asks their
 * checker again. One rejection ends the test, so a useful workload pays for a few tiny histories.
 * A workload is vacuous only if every spoiled form of every history was tried and accepted.
 */
import type { History } from '../history.ts';
import { checkLinearizable } from '../linearizability/linearizability.ts';
import type { AnyObject } from '../linearizability/steps.ts';
import type { TransactionalHistory } from '../transactions/transactions.ts';
import { type Lack, lacks, type Spoiler } from './spoiled.ts';
import { spoilTransactions } from './transactions.ts';
import { spoilWithObject } from './with-object.ts';
import { spoilWithoutObject } from './without-object.ts';

/** Plain data. `undecided` means that a limit was reached, or that the checker gave no verdict. */
export type Vacuity =
  | { readonly verdict: 'could-fail' | 'undecided' }
  | { readonly verdict: 'vacuous'; readonly lack: Lack; readonly reason: string };

/** `violation` rejects a history and `ok` accepts it. Anything else decides nothing. */
export type Check<Checked> = (spoiled: Checked) => { readonly verdict: string };

/** Without `check`, the object is checked for linearizability. */
export type Checker =
  | { readonly object: AnyObject; readonly check?: Check<History> }
  | { readonly object?: undefined; readonly check: Check<History> };

/** The checker is given this many operations, and one more for every 50 that it has accepted. */
const operationsFree = 1_000;
const acceptedPerOperation = 50;
const checking = { afterInfo: 'go on', stepsMax: 20_000 } as const;

export const vacuous = (lack: Lack): Vacuity => ({ verdict: 'vacuous', lack, reason: lacks[lack] });
const order: readonly string[] = [...Object.keys(lacks), 'undecided', 'could-fail'];
const rank = (one: Vacuity): number => order.indexOf('lack' in one ? one.lack : one.verdict);

/** The result for the histories of both. It is commutative and associative. */
export function mergeVacuity(a: Vacuity, b: Vacuity): Vacuity {
  return rank(b) > rank(a) ? b : a;
}

/** A check that tolerates what the object's other states return may still reject other outputs. */
function* spoil(history: History, object: AnyObject | undefined): Spoiler<History> {
  if (object !== undefined) {
    const spoiler = spoilWithObject(history, object);
    let next = spoiler.next();
    if (next.done) return next.value;
    for (; !next.done; next = spoiler.next()) yield next.value;
    if (next.value === undefined) return undefined;
  }
  return yield* spoilWithoutObject(history);
}

/** Collects the accepted histories of one workload and one checker. */
export class VacuityCheck {
  #result: Vacuity = vacuous('operations');
  #operationsLeft: number = operationsFree;

  get result(): Vacuity {
    return this.#result;
  }

  /** Once this is true, no further history can make the workload vacuous, and `add` is free. */
  get isSettled(): boolean {
    return this.#result.verdict !== 'vacuous';
  }

  add(history: History, checker: Checker): this {
    const { object } = checker;
    const check = checker.check ?? ((spoiled) => checkLinearizable(spoiled, object!, checking));
    const spoiler = spoil(history, object);
    return this.#add(history, spoiler, (spoiled) => this.#ask(spoiled.length, check, spoiled));
  }

  addTransactions(history: TransactionalHistory, check: Check<TransactionalHistory>): this {
    return this.#add(history.transactions, spoilTransactions(history), (spoiled) =>
      this.#ask(spoiled.transactions.length, check, spoiled),
    );
  }

  #add<Checked>(
    operations: readonly { readonly outcome: string }[],
    spoiler: Spoiler<Checked>,
    ask: (spoiled: Checked) => string,
  ): this {
    if (this.isSettled || operations.length === 0) return this;
    this.#operationsLeft += operations.length / acceptedPerOperation;
    const hasSuccess = operations.some(({ outcome }) => outcome === 'ok');
    const found = hasSuccess ? this.#try(spoiler, ask) : vacuous('success');
    this.#result = mergeVacuity(this.#result, found);
    return this;
  }

  #try<Checked>(spoiler: Spoiler<Checked>, ask: (spoiled: Checked) => string): Vacuity {
    const verdicts = new Set<string>();
    try {
      let next = spoiler.next();
      for (; !next.done; next = spoiler.next()) {
        const verdict = ask(next.value);
        if (verdict === 'violation') return { verdict: 'could-fail' };
        if (verdict === 'exhausted') return { verdict: 'undecided' };
        verdicts.add(verdict);
      }
      const isAccepted = [...verdicts].every((verdict) => verdict === 'ok');
      if (next.value === undefined || !isAccepted) return { verdict: 'undecided' };
      return vacuous(verdicts.size > 0 ? 'rejection' : next.value);
    } catch {
      // A limit was reached, or a user's code cannot cope with a state that no real run has.
      return { verdict: 'undecided' };
    }
  }

  #ask<Checked>(size: number, check: Check<Checked>, spoiled: Checked): string {
    this.#operationsLeft -= Math.max(size, 1);
    return this.#operationsLeft < 0 ? 'exhausted' : check(spoiled).verdict;
  }
}
