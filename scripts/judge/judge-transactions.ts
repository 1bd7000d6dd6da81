/**
 * `lockstep judge` on a history of transactions (Jepsen's list-append and rw-register).
 * It reports the strongest satisfied and the weakest violated levels, with a witness.
 * Without --level it checks the strongest level, so anything weaker is a violation.
 */
import {
  anomalyText,
  countAnomalies,
  drawTransactions,
  type ElleLevel,
  elleLevel,
  explainLevel,
  explainWitness,
  type Fault,
  frontierOf,
  type Judgement,
  judgeTransactions,
  Keys,
  type LevelName,
  type LevelVerdict,
  lineText,
  lostWrites,
  lostWritesText,
  readTransactionRecording,
  type TransactionalHistory,
  type TransactionRecording,
  transactionalLevels,
  unwrittenValue,
  VacuityCheck,
  verdictOn,
  withFirstValue,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { bracket, command, duration, plural, table } from '../command/output.ts';
import { progressLine } from '../command/progress.ts';
import { type AccountedReport, withAccounts } from './accounts.ts';
import { levelNameHint } from './database-levels.ts';
import { formatOf, notesOf, printNotes, refusal } from './history-file.ts';
import { flagsOf, type HistoryReport, undecided } from './history-report.ts';
import type { HistorySource } from './history-source.ts';
import { parsedInitial } from './initial-objects.ts';
import { type LevelOptions, limitsOf } from './level-options.ts';

/** The strongest level, and the strongest that a history without timestamps can satisfy. */
const strongestOfAll = 'strict-serializable';
const strongestUntimed = 'strong-session-serializable';

export function judgeTransactionFile(
  source: HistorySource,
  options: LevelOptions,
): AccountedReport {
  const named = options.level === undefined ? undefined : levelNamed(options.level);
  const { history, faults } = readTransactionFile(source, options);
  const wanted = named ?? levelNamed(history.isUntimed ? strongestUntimed : strongestOfAll);
  const asked = named?.weaker;
  const level = wanted.weaker;
  const begin = performance.now();
  const line = progressLine('judge');
  const total = Object.keys(transactionalLevels).length;
  const unit = 'levels at most';
  let done = 0;
  const progress = (detail: string) => line.update({ done: done++, total, unit, detail });
  const judgement = judgeTransactions(history, {
    ...limitsOf(options),
    wanted: wanted.stronger,
    progress,
  });
  line.clear();
  const seconds = (performance.now() - begin) / 1000;
  const found = verdictOn(wanted, judgement, history.isUntimed);
  const report = new Report(history, judgement, faults);
  const own = report.beyond(wanted, found);
  const operations = history.transactions.length;
  const judged: HistoryReport = {
    verdict: found.verdict,
    data: () => ({
      operations,
      seconds,
      ...report.json(asked, level),
      ...own?.data,
    }),
    explanation() {
      const lines = [report.text(asked, level, options.all === true)];
      if (own !== undefined) lines.unshift(`${own.text}\n`);
      if (history.isUntimed)
        lines.push(
          'The history has no invocation times, so levels that need real-time order are not checked.',
        );
      const hints = [
        options.initial === undefined && report.hint(),
        levelNameHint(asked, judgement),
        judgement.findings.some(({ anomaly }) => anomaly === 'G1a') &&
          'If the aborted transaction only timed out, record it as :info, not :fail.',
      ];
      for (const hint of hints) if (hint) lines.push(`\n${hint}\n`);
      return lines;
    },
    summary: `${wanted.name}: ${plural(operations, 'transaction')} (${history.model}) in ${duration(seconds)}`,
    page: () => report.page(asked),
    flags: flagsOf(options, ['format', 'initial', 'level']),
  };
  const check = (spoiled: TransactionalHistory): LevelVerdict =>
    verdictOn(wanted, judgeTransactions(spoiled), spoiled.isUntimed);
  const doubt = keyProblem(history);
  return withAccounts(
    doubt === undefined ? judged : undecided(judged, doubt),
    history.transactions,
    () => new VacuityCheck().addTransactions(history, check),
  );
}

/** The checker takes 1 and "1" for two keys, which the client may not have meant. */
function keyProblem({ transactions }: TransactionalHistory): string | undefined {
  const hasKeysOf = (type: string): boolean =>
    transactions.some(({ accesses }) => accesses.some(({ key }) => typeof key === type));
  if (!hasKeysOf('string') || !hasKeysOf('number')) return undefined;
  const keys = new Keys();
  for (const transaction of transactions)
    for (const { key } of transaction.accesses) {
      const problem = keys.problem(key);
      if (problem !== undefined) return `${lineText(transaction)}: ${problem}`;
    }
  return undefined;
}

function levelNamed(name: string): ElleLevel {
  const level = elleLevel(name);
  if (level !== undefined) return level;
  const names = Object.keys(transactionalLevels).join(', ');
  const message = `there is no level ${JSON.stringify(name)} of transactions`;
  throw new CommandError(exitCodes.usage, message, `Levels: ${names}, and Elle's names`);
}

export function readTransactionFile(
  source: HistorySource,
  options: LevelOptions,
): TransactionRecording {
  const format = formatOf(source, options.format);
  const parsed = readTransactionRecording(source.files, format);
  if (!parsed.ok) throw refusal(source, parsed.problems, format);
  printNotes(notesOf(source, parsed.notes));
  return { ...parsed.value, history: withInitialState(parsed.value.history, options.initial) };
}

function withInitialState(history: TransactionalHistory, initial: string | undefined) {
  const first = parsedInitial(initial) ?? null;
  if (first === null) return history;
  const isPlain = ['string', 'number', 'boolean'].includes(typeof first);
  const begun = isPlain
    ? withFirstValue(history, first as string | number | boolean)
    : 'for transactions it must be one scalar value, such as 0';
  if (typeof begun !== 'string') return begun;
  throw new CommandError(exitCodes.usage, `--initial ${initial}: ${begun}`);
}

/** Renders the checker's result as text, JSON and HTML. */
class Report {
  readonly #history: TransactionalHistory;
  readonly #judgement: Judgement;
  readonly #faults: readonly Fault[];

  constructor(history: TransactionalHistory, judgement: Judgement, faults: readonly Fault[]) {
    this.#history = history;
    this.#judgement = judgement;
    this.#faults = faults;
  }

  /** Why the level of the verdict is unknown, or else the first other level. */
  #whyUnknown(level: LevelName): string | undefined {
    const { levels } = this.#judgement;
    return [levels[level], ...Object.values(levels)].find((one) => one.verdict === 'unknown')
      ?.reason;
  }

  #lostWrites() {
    return violated(this.#judgement.levels).length === 0 ? undefined : lostWrites(this.#history);
  }

  /** Every kind of anomaly that was found, and the acknowledged writes that were lost. */
  #overview(): string[] {
    const { transactions } = this.#history;
    const kinds = countAnomalies(this.#judgement).map(
      (one) => `  ${anomalyText(one, transactions)}`,
    );
    const lost = this.#lostWrites();
    return [
      kinds.length === 0 ? '' : ['Anomalies found', ...kinds].join('\n'),
      lost === undefined ? '' : lostWritesText(lost, transactions, this.#faults),
    ];
  }

  /** The level that was asked for, or the weakest violated ones. */
  #shown(level: LevelName | undefined): readonly LevelName[] {
    const { levels } = this.#judgement;
    if (level === undefined) return frontierOf(transactionalLevels, levels).weakestViolated;
    return levels[level].verdict === 'violation' ? [this.#reason(level)] : [];
  }

  /** The level whose violation implies that this one is violated. */
  #reason(level: LevelName): LevelName {
    const verdict = this.#judgement.levels[level];
    return verdict.verdict === 'violation' && verdict.by !== undefined ? verdict.by : level;
  }

  /** What there is to say about one of Elle's further levels, if the level below it holds. */
  beyond({ name, weaker }: ElleLevel, found: LevelVerdict) {
    const { levels, compiled } = this.#judgement;
    if (found === levels[weaker] || found.verdict === 'ok') return undefined;
    if (found.verdict === 'unknown')
      return { text: `unknown: ${found.reason}`, data: { reason: found.reason } };
    const { anomaly, transactions } = found.witness!;
    const words = explainWitness(this.#history, compiled!, found.witness!, this.#faults);
    const witness = { level: name, anomaly, transactions, words };
    return { text: `${name} is violated\n${words}`, data: { witness } };
  }

  /** Suggests --initial if a read returned a value that no transaction wrote. */
  hint(): string {
    if (!this.#judgement.findings.some(({ anomaly }) => anomaly === 'garbage-read')) return '';
    const value = unwrittenValue(this.#history);
    if (value === undefined) return '';
    const option = command('--initial', JSON.stringify(value));
    return `No transaction wrote ${JSON.stringify(value)}: if that is the initial value of the registers, add ${option}`;
  }

  json(asked: LevelName | undefined, level: LevelName) {
    const { levels } = this.#judgement;
    const { strongest, weakestViolated } = frontierOf(transactionalLevels, levels);
    const witnesses = this.#shown(asked).map((one) => this.#witnessData(one));
    const counts = countAnomalies(this.#judgement);
    const lost = this.#lostWrites();
    return {
      model: this.#history.model,
      strongest: strongest.join(', ') || null,
      weakestViolated: weakestViolated.join(', ') || null,
      witness: witnesses[0] ?? null,
      // All witnesses, if several violated levels do not imply each other.
      ...(witnesses.length > 1 && { witnesses }),
      levels: Object.fromEntries(
        Object.entries(levels).map(([name, { verdict }]) => [name, verdict]),
      ),
      anomalies: counts.map(({ anomaly }) => anomaly),
      anomalyCounts: counts.map(({ example, ...count }) => ({
        ...count,
        transactions: example.transactions,
      })),
      lostWrites: lost && { lost: lost.lost, acknowledged: lost.acknowledged },
      reason: this.#whyUnknown(level),
    };
  }

  /**
   * The picture for the first reported level; `undefined` if none is violated or none can be drawn.
   */
  page(level: LevelName | undefined): string | undefined {
    const { levels, compiled } = this.#judgement;
    for (const shown of this.#shown(level)) {
      const verdict = levels[shown];
      if (compiled === undefined || verdict.verdict !== 'violation') continue;
      const { witness } = verdict;
      if (witness !== undefined)
        return drawTransactions({
          history: this.#history,
          compiled,
          witness,
          level: shown,
          faults: this.#faults,
        });
    }
    return undefined;
  }

  #witnessData(level: LevelName) {
    const verdict = this.#judgement.levels[level];
    if (verdict.verdict !== 'violation') return { level };
    if (verdict.witness === undefined)
      return { level, transactions: verdict.involved ?? [], words: this.#words(level) };
    const { anomaly, transactions } = verdict.witness;
    return { level, anomaly, transactions, words: this.#words(level) };
  }

  text(asked: LevelName | undefined, level: LevelName, all: boolean): string {
    const { levels } = this.#judgement;
    const { strongest, weakestViolated } = frontierOf(transactionalLevels, levels);
    const parts: string[] = [];
    if (all) parts.push(this.#table());
    const broken = all
      ? [...new Set(violated(levels).map((name) => this.#reason(name)))]
      : this.#shown(asked);
    // One cycle often violates several levels. It is reported once.
    for (const words of new Set(broken.map((name) => this.#words(name)))) {
      const names = broken.filter((name) => this.#words(name) === words);
      parts.push(`${names.join(', ')} ${names.length === 1 ? 'is' : 'are'} violated\n${words}`);
    }
    if (broken.length > 0) parts.push(...this.#overview());
    const reason = this.#whyUnknown(level);
    if (reason !== undefined) parts.push(`unknown: ${reason}`);
    const known = [
      strongest.length === 0 ? '' : `Strongest satisfied: ${strongest.join(', ')}`,
      weakestViolated.length === 0 ? '' : `Weakest violated: ${weakestViolated.join(', ')}`,
    ];
    parts.push(known.filter((line) => line !== '').join('\n'));
    return parts.filter((part) => part !== '').join('\n\n');
  }

  #words(level: LevelName): string {
    return explainLevel(this.#history, this.#judgement, level, this.#faults) ?? '';
  }

  #table(): string {
    const rows = Object.entries(this.#judgement.levels).map(([name, verdict]) => [
      name,
      bracket(verdict.verdict),
      cause(verdict),
    ]);
    return table([{ title: 'level' }, { title: 'verdict' }, { title: 'because' }], rows.reverse());
  }
}

function violated(levels: Judgement['levels']): LevelName[] {
  const names = Object.keys(levels) as LevelName[];
  return names.filter((name) => levels[name].verdict === 'violation');
}

function cause(verdict: LevelVerdict): string {
  if (verdict.verdict === 'unknown') return verdict.reason;
  if (verdict.verdict === 'ok') return '';
  if (verdict.by !== undefined) return `${verdict.by} is violated`;
  return verdict.witness?.anomaly ?? 'no valid version order exists';
}
