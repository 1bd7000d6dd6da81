/**
 * Determines which consistency levels a history of registers (or of key-value reads and writes)
 * satisfies. Most levels are checked as transactions of one access each; the others have their own
 * algorithms. The implications between levels (register-levels.ts) save work, and decide levels
 * whose own check was inconclusive.
 */
import { printable } from '../../printable.ts';
import { Budget, type BudgetOptions, countdown } from '../budget.ts';
import type { Fault } from '../faults.ts';
import type { History } from '../history.ts';
import { conclude, type LevelName, type VerdictTable } from '../levels.ts';
import { checkLinearizable, type Violation } from '../linearizability/linearizability.ts';
import type { AnyObject } from '../linearizability/steps.ts';
import type { Forced } from '../transactions/clocks.ts';
import { type Compiled, initial } from '../transactions/compiled.ts';
import { kinds } from '../transactions/dependencies.ts';
import { causalChain, withEvidence } from '../transactions/evidence.ts';
import { explainFailedSearch, explainSteps, explainWitness } from '../transactions/explain.ts';
import { type Judgement, judgeTransactions } from '../transactions/judge.ts';
import { forcedReason, reasonOf } from '../transactions/reasons.ts';
import type { Witness } from '../transactions/witness.ts';
import { causalConsistency } from './causal.ts';
import { eventual } from './eventual.ts';
import { asTransactions } from './one-operation.ts';
import { type RegisterLevel, registerLevels } from './register-levels.ts';
import { sessionViews } from './session-views.ts';
import { impossibleRead, type Staleness, staleness } from './staleness.ts';

export type RegisterVerdict =
  | { readonly verdict: 'ok' }
  /**
   * `by`: the violated weaker level that implies this verdict. In messages, `T3` is the fourth
   * operation invoked.
   */
  | ({ readonly verdict: 'violation'; readonly by?: RegisterLevel } & Broken)
  | { readonly verdict: 'unknown'; readonly reason: string };

export interface RegisterJudgement {
  readonly levels: Readonly<Record<RegisterLevel, RegisterVerdict>>;
  /** These fields are absent unless the history consists of reads and writes of unique values. */
  readonly staleness?: Staleness;
  /** Instead of `staleness`: a read that no bound allows. */
  readonly unbounded?: Broken;
  readonly compiled?: Compiled;
  /** For each transaction of `compiled`, its operation. */
  readonly index?: readonly number[];
}

/** Why a level does not hold. */
export interface Broken {
  readonly words: string;
  /** The operations involved, as transactions of one access each, and their dependencies. */
  readonly shown?: Pick<Witness, 'transactions' | 'cycle' | 'forced'>;
  /** For linearizability: the checker's result, which shrink.ts and explain.ts can explain. */
  readonly unordered?: Violation;
}

const names = Object.keys(registerLevels) as RegisterLevel[];

export interface RegisterOptions extends Pick<BudgetOptions, 'clock'> {
  /** For each level that needs a search. */
  readonly stepsMax?: number;
  /** The time limit of all searches together; default none. */
  readonly millisMax?: number;
  /**
   * The level that matters most. Unless it is `linearizable`, that search gets only half of the
   * time.
   */
  readonly wanted?: RegisterLevel;
  /** For the explanations; called only if a level is violated. */
  readonly faults?: () => readonly Fault[];
}

/** Register levels that equal a transactional level. */
const sameAs: Readonly<Partial<Record<RegisterLevel, LevelName>>> = {
  'read-your-writes': 'read-your-writes',
  'monotonic-reads': 'monotonic-reads',
  'causal-convergence': 'causal',
  sequential: 'strong-session-serializable',
};

/** The last two explain many violations of PRAM and of causal convergence more directly. */
const neededLevels: readonly LevelName[] = [...Object.values(sameAs), 'monotonic-writes', 'pram'];

/**
 * Checks a history of reads and writes against every level in `registerLevels`. A violated level
 * has its explanation in `words`; for `linearizable`, pass `unordered` to `explainViolation`. The
 * weaker levels need unique written values.
 *
 * @example
 * const { levels } = judgeRegisters(history, kv);
 * if (levels.sequential.verdict === 'violation') console.log(levels.sequential.words);
 */
export function judgeRegisters(
  history: History,
  object: AnyObject,
  options: RegisterOptions = {},
): RegisterJudgement {
  const millisLeft = countdown(options);
  const limits = (share = 1) => ({ ...options, millisMax: share * millisLeft() });
  const share = (options.wanted ?? 'linearizable') === 'linearizable' ? 1 : 1 / 2;
  const linearizable = ofLinearizability(history, object, limits(share));
  const form = asTransactions(history, object);
  if (typeof form === 'string') return onlyLinearizability(object, linearizable, form);
  const only = linearizable.verdict === 'ok' ? [] : neededLevels;
  const wanted = 'strong-session-serializable';
  const judgement = judgeTransactions(form.history, { ...limits(), only, wanted });
  const { compiled } = judgement;
  if (compiled === undefined)
    return onlyLinearizability(object, linearizable, whyUnchecked(judgement));
  const subject = { compiled, judgement, limits, faults: options.faults ?? (() => []) };
  const levels = settle(linearizable, (name) => verdictOn(name, subject));
  const measured = stalenessOf(subject, linearizable.verdict === 'ok');
  return { levels, ...measured, compiled, index: form.index };
}

function whyUnchecked({ levels }: Judgement): string {
  const { 'strict-serializable': verdict } = levels;
  return verdict.verdict === 'unknown' ? verdict.reason : '';
}

/**
 * Linearizability is defined for every object, and implies the other levels where they are defined.
 */
function onlyLinearizability(
  object: AnyObject,
  linearizable: RegisterVerdict,
  reason: string,
): RegisterJudgement {
  const unknown = { verdict: 'unknown', reason } as const;
  if (object.asRegister !== undefined) return { levels: settle(linearizable, () => unknown) };
  const levels = Object.fromEntries(names.map((name) => [name, unknown])) as never;
  const sequential = linearizable.verdict === 'ok' ? linearizable : unknown;
  return { levels: { ...(levels as RegisterJudgement['levels']), sequential, linearizable } };
}

/**
 * Checks the two strongest levels first, in case they hold, and then the others from the weakest
 * up.
 */
function settle(
  linearizable: RegisterVerdict,
  look: (name: RegisterLevel) => RegisterVerdict,
): RegisterJudgement['levels'] {
  const verdicts = new Map<RegisterLevel, RegisterVerdict>();
  const table: VerdictTable<RegisterLevel, RegisterVerdict> = {
    lattice: registerLevels,
    verdicts,
    implied: (name, verdict) =>
      verdict.verdict === 'violation' ? { by: name, ...verdict } : verdict,
  };
  conclude(table, 'linearizable', linearizable);
  const sequential = verdicts.get('sequential') ?? look('sequential');
  if (sequential.verdict === 'ok') conclude(table, 'sequential', sequential);
  for (const name of names)
    if (!verdicts.has(name)) conclude(table, name, name === 'sequential' ? sequential : look(name));
  return Object.fromEntries(names.map((name) => [name, verdicts.get(name)!])) as never;
}

interface Subject {
  readonly compiled: Compiled;
  readonly judgement: Judgement;
  readonly limits: () => BudgetOptions;
  readonly faults: () => readonly Fault[];
}

function verdictOn(name: RegisterLevel, subject: Subject): RegisterVerdict {
  const same = sameAs[name];
  if (same !== undefined) return ofTransactions(same, subject);
  if (name === 'eventual') return ofConvergence(subject);
  const [wrong] = subject.judgement.findings;
  if (wrong !== undefined) return violationOf(wrong, subject);
  return name === 'pram' || name === 'causal-memory' ? ofViews(name, subject) : ofCausal(subject);
}

function violationOf(witness: Witness, { compiled, faults }: Subject) {
  const words = explainWitness(compiled, compiled, witness, faults());
  return { verdict: 'violation', words, shown: witness } as const;
}

/** A violation that one sentence explains. */
function described(sentence: string, transactions: readonly number[], subject: Subject): Broken {
  const { compiled, faults } = subject;
  const listed = explainSteps(compiled.transactions, transactions, [], faults());
  return { words: `${printable(sentence)}\n${listed}`, shown: { transactions } };
}

function ofTransactions(level: LevelName, subject: Subject): RegisterVerdict {
  const { levels } = subject.judgement;
  const verdict = levels[level];
  if (verdict.verdict !== 'violation') return verdict;
  const cause = verdict.by === undefined ? verdict : levels[verdict.by];
  const witness = cause.verdict === 'violation' ? cause.witness : undefined;
  if (witness !== undefined) return violationOf(witness, subject);
  const transactions = verdict.involved ?? [];
  const words = explainFailedSearch(subject.compiled.transactions, transactions, subject.faults());
  return { verdict: 'violation', words, shown: { transactions } };
}

function ofLinearizability(
  history: History,
  object: AnyObject,
  limits: BudgetOptions,
): RegisterVerdict {
  const result = checkLinearizable(history, object, { ...limits, afterInfo: 'go on' });
  const words = 'no order consistent with real time explains the results';
  if (result.verdict === 'violation') return { verdict: 'violation', words, unordered: result };
  return result.verdict === 'ok' ? result : { verdict: 'unknown', reason: result.reason };
}

const viewStepsMax = 1_000_000;

function ofViews(level: 'pram' | 'causal-memory', subject: Subject): RegisterVerdict {
  const { compiled, judgement, limits } = subject;
  // PRAM of transactions is weaker, and its witnesses are simpler.
  if (judgement.levels.pram.verdict === 'violation') return ofTransactions('pram', subject);
  const budget = new Budget({ stepsMax: viewStepsMax, ...limits() }, 0);
  const result = sessionViews(compiled, level, budget);
  if (result === 'ok') return { verdict: 'ok' };
  if (result === 'unknown')
    return {
      verdict: 'unknown',
      reason: budget.exhausted ?? 'too many sessions for this number of operations',
    };
  const violation = violationOf(withEvidence(compiled, result.witness), subject);
  return {
    ...violation,
    words: `in the view of process ${printable(result.process)}, ${violation.words}`,
  };
}

function ofCausal(subject: Subject): RegisterVerdict {
  const result = causalConsistency(subject.compiled);
  if (result === 'ok') return { verdict: 'ok' };
  if (result === 'unknown') return { verdict: 'unknown', reason: 'the causal past is too large' };
  // A cycle of sessions and reads violates convergence as well, whose check explains it.
  if (result === 'circle') return ofTransactions('causal', subject);
  return violationOf(missedWrite(subject.compiled, result), subject);
}

/**
 * A read of a replaced write: the causal chain from that write to the one that replaced it, and on
 * to the reader.
 */
function missedWrite(compiled: Compiled, wrong: Forced): Witness {
  const { first, second, reader } = wrong;
  const replacing = second === initial ? [] : (causalChain(compiled, second, first) ?? []);
  const chain = [...replacing, ...(causalChain(compiled, first, reader) ?? [])];
  const reasons = chain.map(
    (step) =>
      `T${step.from} comes before T${step.to}, because ${reasonOf(compiled, step, [])};\n    `,
  );
  const ends = second === initial ? [first, reader] : [first, second, reader];
  const read = second === initial ? [] : [{ from: second, to: reader, kind: kinds.wr }];
  return {
    anomaly: 'causality-violation',
    transactions: [...new Set([...ends, ...chain.flatMap(({ from, to }) => [from, to])])],
    cycle: [...chain, ...read],
    words: `${reasons.join('')}yet ${forcedReason(compiled, wrong)}: a contradiction`,
  };
}

function ofConvergence(subject: Subject): RegisterVerdict {
  const result = eventual(subject.compiled.transactions);
  if (result.verdict !== 'violation') return result;
  return { verdict: 'violation', ...described(result.words, result.transactions, subject) };
}

function stalenessOf(
  subject: Subject,
  isLinearizable: boolean,
): Pick<RegisterJudgement, 'staleness' | 'unbounded'> {
  const zero = { versions: 0, time: 0 };
  if (isLinearizable) return { staleness: { least: zero, most: zero } };
  const wrong = impossibleRead(subject.compiled);
  if (wrong === undefined) return { staleness: staleness(subject.compiled) };
  return { unbounded: described(wrong.words, wrong.transactions, subject) };
}
