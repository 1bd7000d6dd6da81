/**
 * Determines which levels a transactional history satisfies (levels.ts). The two real-time levels
 * are checked first: they are the cheapest to search, and a correct database satisfies one of them.
 * The others are checked from the weakest up, since a violation carries over to every stronger
 * level. Their searches come last.
 *
 * A level holds if an execution that it allows was found: a version order without a forbidden cycle
 * (the theorems named in shapes.ts), or for the weak levels acyclic forced orders (forced.ts). A
 * violated level is violated in every order. If neither is shown within the budget, the level is
 * `unknown`.
 */
import { Budget, type BudgetOptions, countdown } from '../budget.ts';
import { conclude, type LevelName, transactionalLevels, type VerdictTable } from '../levels.ts';
import { anomalies } from './anomalies.ts';
import { compile } from './compile.ts';
import type { Compiled, Finding } from './compiled.ts';
import { addReads, addRealTime, addSessions, kinds, type VersionOrder } from './dependencies.ts';
import { withEvidence } from './evidence.ts';
import type { Edges } from './graph.ts';
import { guessOrder } from './guess-order.ts';
import { forbiddenCycle, type KnownGraph, knownGraph, saturatedGraph } from './known-graph.ts';
import { type CertainGraph, searchVersionOrder } from './level-search.ts';
import { lostUpdates } from './lost-updates.ts';
import { Saturation } from './saturation.ts';
import { type Shape, shapes } from './shapes.ts';
import { historyProblem, timesOf } from './times.ts';
import type { TransactionalHistory } from './transactions.ts';
import { withoutRealTime } from './untimed.ts';
import { type WeakResult, weakLevel } from './weak-levels.ts';
import { inTime, type Witness } from './witness.ts';

export type LevelVerdict =
  | { readonly verdict: 'ok' }
  | {
      readonly verdict: 'violation';
      /** Absent if every version order fails but no single cycle shows why. */
      readonly witness?: Witness;
      /** Instead of a witness: the transactions for which the search found no order. */
      readonly involved?: readonly number[];
      /**
       * The violated weaker level that implies this verdict, if this level was not checked itself.
       */
      readonly by?: LevelName;
    }
  | { readonly verdict: 'unknown'; readonly reason: string };

export interface Judgement {
  readonly levels: Readonly<Record<LevelName, LevelVerdict>>;
  /** Findings that do not depend on any order. */
  readonly findings: readonly Finding[];
  /** The encoded history. Absent if the history could not be checked. */
  readonly compiled?: Compiled;
}

export interface JudgeOptions extends Pick<BudgetOptions, 'clock'> {
  /**
   * Steps of the search for a version order, for each level; default 2 million plus 100 per
   * transaction.
   */
  readonly stepsMax?: number;
  /** The time limit of all searches together; default none. */
  readonly millisMax?: number;
  /** The level that matters most, which gets the time first. */
  readonly wanted?: LevelName;
  /** The levels to check; default all. The others are `unknown` unless their verdict follows. */
  readonly only?: readonly LevelName[];
  /** Called with the name of each phase as it starts. */
  readonly progress?: (what: string) => void;
}

const names = Object.keys(transactionalLevels) as LevelName[];

/**
 * Checks a transactional history against every isolation and consistency level.
 *
 * @param history List-append or rw-register transactions in invocation order. Each value must be
 * written to a key only once.
 * @param options Limits (`stepsMax`, `millisMax`), the levels to check (`only`), and the one to
 * check first (`wanted`).
 * @returns A verdict per level. For a malformed history or repeated values, every level is
 * `unknown`, with the reason.
 * @example
 * const { levels } = judgeTransactions({ model: 'list-append', transactions });
 * const { verdict, witness } = levels.serializable;
 * if (verdict === 'violation') console.log(witness?.anomaly);
 */
export function judgeTransactions(
  history: TransactionalHistory,
  options: JudgeOptions = {},
): Judgement {
  const millisLeft = countdown(options);
  const times = timesOf(history.transactions);
  const problem = historyProblem(history.transactions, times);
  if (problem !== undefined) return allUnknown(problem);
  options.progress?.('reading who read from whom');
  const compiled = compile(history, times);
  if (compiled.problems.length > 0)
    return allUnknown(`values are not unique: ${compiled.problems.join('; ')}`);
  const judgement = new TransactionChecker(compiled, options, millisLeft).judge();
  if (!history.isUntimed) return judgement;
  return { ...judgement, levels: withoutRealTime(judgement.levels) };
}

function allUnknown(reason: string): Judgement {
  const levels = Object.fromEntries(names.map((name) => [name, { verdict: 'unknown', reason }]));
  return { levels: levels as Judgement['levels'], findings: [] };
}

const checkedFirst: readonly LevelName[] = ['strict-serializable', 'strong-snapshot-isolation'];

/**
 * Without predicate reads, each of these levels allows the same histories as the stronger one
 * beside it.
 */
const sameHistories: Readonly<Partial<Record<LevelName, LevelName>>> = {
  'repeatable-read': 'serializable',
  'consistent-view': 'parallel-snapshot-isolation',
};

const saturationStepsMax = 1_000_000;

const outOfTime = { verdict: 'unknown', reason: 'the time limit was reached' } as const;

/** A level that only a search can decide, and the dependencies to start from. */
interface Undecided {
  readonly verdict: 'undecided';
  readonly certain: CertainGraph;
}

class TransactionChecker {
  readonly #compiled: Compiled;
  readonly #options: JudgeOptions;
  readonly #millisLeft: () => number;
  readonly #findings: readonly Finding[];
  readonly #verdicts = new Map<LevelName, LevelVerdict>();
  readonly #table: VerdictTable<LevelName, LevelVerdict> = {
    lattice: transactionalLevels,
    verdicts: this.#verdicts,
    implied: (name, verdict) => ({
      verdict: 'violation',
      by: (verdict.verdict === 'violation' && verdict.by) || name,
    }),
    // A violated weaker level is more informative than a failed search.
    isReplaceable: (known, next) =>
      known.verdict === 'violation' && !known.witness && !known.by && next.verdict === 'violation',
  };
  readonly #graphs = new Map<string, KnownGraph>();
  readonly #undecided = new Map<LevelName, CertainGraph>();

  constructor(compiled: Compiled, options: JudgeOptions, millisLeft: () => number) {
    this.#compiled = compiled;
    this.#options = options;
    this.#millisLeft = millisLeft;
    this.#findings = [...compiled.findings, ...lostUpdates(compiled)];
  }

  judge(): Judgement {
    const { wanted, only = names } = this.#options;
    for (const finding of this.#findings)
      for (const level of anomalies[finding.anomaly].forbiddenBy)
        conclude(this.#table, level, { verdict: 'violation', witness: finding });
    for (const name of checkedFirst.filter((one) => only.includes(one))) {
      this.#check(name);
      this.#search(name, name === (wanted ?? name) ? 1 : 1 / 4);
    }
    for (const name of names) if (only.includes(name)) this.#check(name);
    if (wanted !== undefined) this.#search(wanted, 1);
    for (const name of names.toReversed()) this.#search(name, 1);
    for (const name of names)
      if (!this.#verdicts.has(name))
        this.#verdicts.set(name, { verdict: 'unknown', reason: 'it was not checked' });
    for (const name of names) this.#nameByLevel(name);
    const levels = Object.fromEntries(names.map((name) => [name, this.#completed(name)]));
    return {
      levels: levels as Judgement['levels'],
      findings: this.#findings,
      compiled: this.#compiled,
    };
  }

  #completed(name: LevelName): LevelVerdict {
    const verdict = this.#verdicts.get(name)!;
    if (verdict.verdict !== 'violation' || verdict.witness === undefined) return verdict;
    return { ...verdict, witness: withEvidence(this.#compiled, verdict.witness) };
  }

  /** Decides the level if that needs no search. */
  #check(name: LevelName): void {
    if (this.#verdicts.has(name) || this.#undecided.has(name)) return;
    this.#options.progress?.(name);
    const result = this.#look(name);
    if (result.verdict === 'undecided') this.#undecided.set(name, result.certain);
    else conclude(this.#table, name, result);
  }

  /** `share`: the part of the remaining time that this search may take. */
  #search(name: LevelName, share: number): void {
    const certain = this.#undecided.get(name);
    if (certain === undefined || this.#verdicts.has(name)) return;
    const stronger = sameHistories[name];
    if (stronger !== undefined && this.#verdicts.has(stronger)) {
      conclude(this.#table, name, this.#verdicts.get(stronger)!);
      return;
    }
    const verdict = this.#millisLeft() === 0 ? outOfTime : this.#searched(name, certain, share);
    conclude(this.#table, name, verdict);
    if (stronger !== undefined) conclude(this.#table, stronger, verdict);
  }

  #searched(name: LevelName, certain: CertainGraph, share: number): LevelVerdict {
    const compiled = this.#compiled;
    const stepsMax = this.#options.stepsMax ?? 2_000_000 + 100 * compiled.committed.length;
    const budget = this.#budget(stepsMax, share);
    const found = searchVersionOrder(compiled, shapes[name], certain, budget);
    if (found.verdict === 'violation') return found;
    if (found.verdict === 'ok') return { verdict: 'ok' };
    if (budget.steps < stepsMax) return outOfTime;
    return { verdict: 'unknown', reason: `no version order was found in ${stepsMax} steps` };
  }

  #budget(stepsMax: number, share: number): Budget {
    const { clock } = this.#options;
    const millisMax = share * this.#millisLeft();
    return new Budget({ stepsMax, millisMax, ...(clock !== undefined && { clock }) }, 0);
  }

  /**
   * Names the anomaly of a session or real-time level, which is checked before the weaker ones. If
   * a weaker level is violated too, the anomaly is reported there. Otherwise session or real-time
   * order closes the cycle, even if it only orders two versions.
   */
  #nameByLevel(name: LevelName): void {
    const verdict = this.#verdicts.get(name)!;
    const order = shapes[name].edges & (kinds.realTime | kinds.session);
    if (verdict.verdict !== 'violation' || verdict.witness?.cycle === undefined || order === 0)
      return;
    const weaker = impliedBy(name).find((one) => {
      const other = this.#verdicts.get(one)!;
      return other.verdict === 'violation' && other.witness !== undefined;
    });
    const { witness } = verdict;
    const named = { ...witness, anomaly: inTime(witness.anomaly, order === kinds.realTime) };
    this.#verdicts.set(
      name,
      weaker === undefined
        ? { verdict: 'violation', witness: named }
        : { verdict: 'violation', by: weaker },
    );
  }

  #look(name: LevelName): LevelVerdict | Undecided {
    const shape = shapes[name];
    if (shape.forbids === 'forced' || name === 'read-uncommitted' || name === 'read-committed')
      return this.#weak(weakLevel(this.#compiled, name));
    if (this.#millisLeft() === 0 && name !== this.#options.wanted) return outOfTime;
    if (this.#compiled.model === 'rw-register' && isSaturated(shape)) {
      const result = this.#saturate(name);
      if (result !== undefined) return result;
    }
    const isOrderKnown = this.#compiled.open.every(({ length }) => length < 2);
    const graph = isOrderKnown ? this.#graph('told') : this.#inferred(shape.edges);
    const cycle = forbiddenCycle(this.#compiled, graph, name);
    if (cycle !== undefined) return { verdict: 'violation', witness: cycle };
    // The edges do not capture findings about reads.
    const isClear = graph.whole && shape.forbids === 'every' && this.#findings.length === 0;
    if (isOrderKnown || isClear || this.#isGuessed(name)) return { verdict: 'ok' };
    return { verdict: 'undecided', certain: graph };
  }

  /**
   * For registers, at the levels with one order that follows sessions or real time. `undefined` if
   * the history is too large.
   */
  #saturate(name: LevelName): LevelVerdict | Undecided | undefined {
    const compiled = this.#compiled;
    const start = (edges: Edges) => {
      addReads(compiled, edges);
      addSessions(compiled, edges);
      return shapes[name].edges & kinds.realTime ? addRealTime(compiled, edges) : 0;
    };
    const budget = this.#budget(saturationStepsMax, 1 / 2);
    const saturated = new Saturation(compiled).run({ start, budget });
    if (saturated.outcome === 'incomplete') return undefined;
    if (saturated.outcome === 'complete') return { verdict: 'undecided', certain: saturated };
    const witness = forbiddenCycle(compiled, saturatedGraph(saturated), name);
    return { verdict: 'violation', witness: witness! };
  }

  #isGuessed(name: LevelName): boolean {
    const guesses = ['guess', 'guess in real time'] as const;
    return guesses.some((guess) => {
      return forbiddenCycle(this.#compiled, this.#graph(guess), name) === undefined;
    });
  }

  #weak(result: WeakResult): LevelVerdict {
    if (result === 'ok') return { verdict: 'ok' };
    if (result === 'unknown')
      return { verdict: 'unknown', reason: 'too many sessions for this number of transactions' };
    return { verdict: 'violation', witness: result };
  }

  #graph(which: 'told' | 'guess' | 'guess in real time'): KnownGraph {
    const found = this.#graphs.get(which);
    if (found !== undefined) return found;
    const made = knownGraph(this.#compiled, this.#order(which));
    this.#graphs.set(which, made);
    return made;
  }

  /**
   * For registers, inference depends on whether the level includes session or real-time order. For
   * lists it does not.
   */
  #inferred(edges: number): KnownGraph {
    const compiled = this.#compiled;
    const timed = edges & kinds.realTime || edges & kinds.session;
    const inTime = compiled.model === 'rw-register' ? timed : 0;
    const name = `inferred ${inTime}`;
    const made = this.#graphs.get(name) ?? knownGraph(compiled, undefined, inTime);
    this.#graphs.set(name, made);
    return made;
  }

  #order(which: 'told' | 'guess' | 'guess in real time'): VersionOrder {
    const { known, open } = this.#compiled;
    if (which === 'told') return known.map((writers, key) => [...writers, ...open[key]!]);
    return guessOrder(this.#compiled, which === 'guess in real time');
  }
}

/** All weaker levels, the weakest first. */
function impliedBy(name: LevelName): LevelName[] {
  const implied = (one: LevelName): LevelName[] =>
    transactionalLevels[one].implies.flatMap((weaker) => [weaker, ...implied(weaker)]);
  const all = new Set(implied(name));
  return names.filter((one) => all.has(one));
}

const isSaturated = ({ forbids, edges }: Shape) =>
  forbids === 'every' && (edges & (kinds.session | kinds.realTime)) !== 0;
