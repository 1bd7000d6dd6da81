/** Presents the levels that a history of transactions satisfies, as text, as JSON and as HTML. */
import {
  anomalyText,
  countAnomalies,
  drawTransactions,
  type ElleLevel,
  explainLevel,
  explainWitness,
  type Fault,
  frontierOf,
  type Judgement,
  type LevelName,
  type LevelVerdict,
  lostWrites,
  lostWritesText,
  type TransactionalHistory,
  transactionalLevels,
  unwrittenValue,
} from '../../harness/consistency/api.ts';
import { bracket, command, table } from '../command/output.ts';
import { levelNameHint } from './database-levels.ts';
import type { LevelOptions } from './level-options.ts';

/** What was checked, and with which result. */
interface Check {
  readonly history: TransactionalHistory;
  readonly faults: readonly Fault[];
  /** The verdicts on all of the checker's levels. */
  readonly judgement: Judgement;
  /**
   * The level that decides the command's verdict. Some of Elle's levels lie between two levels of
   * the checker, which are `weaker` and `stronger`. For the other levels those two are the same.
   */
  readonly level: ElleLevel;
  /** Whether `--level` named that level. */
  readonly isRequested: boolean;
  /** The verdict on that level. */
  readonly result: LevelVerdict;
}

export class TransactionReport {
  readonly #check: Check;
  /** The checker's level for `--level`, if that option was given. */
  readonly #requested: LevelName | undefined;

  constructor(check: Check) {
    this.#check = check;
    this.#requested = check.isRequested ? check.level.weaker : undefined;
  }

  /** The lines before the verdict. */
  lines(options: LevelOptions): string[] {
    const lines = [this.#levelsText(options.all === true)];
    const elleLevel = this.#elleLevelReport();
    if (elleLevel !== undefined) lines.unshift(`${elleLevel.text}\n`);
    if (this.#check.history.isUntimed && !this.#check.isRequested)
      lines.push(
        'The history has no invocation times, so levels that need real-time order are not checked.',
      );
    const hints = [
      options.initial === undefined && this.#initialValueHint(),
      levelNameHint(this.#requested, this.#check.judgement),
      this.#hasAnomaly('G1a') &&
        'If the aborted transaction only timed out, record it as :info, not :fail.',
    ];
    for (const hint of hints) if (hint) lines.push(`\n${hint}\n`);
    return lines;
  }

  json(): object {
    const { history, judgement } = this.#check;
    const { strongest, weakestViolated } = frontierOf(transactionalLevels, judgement.levels);
    const witnesses = this.#levelsToExplain().map((level) => this.#witnessJson(level));
    const counts = countAnomalies(judgement);
    const lost = this.#lostWrites();
    return {
      model: history.model,
      strongest: strongest.join(', ') || null,
      weakestViolated: weakestViolated.join(', ') || null,
      witness: witnesses[0] ?? null,
      // There are several witnesses if several violated levels do not imply each other.
      ...(witnesses.length > 1 && { witnesses }),
      levels: Object.fromEntries(
        Object.entries(judgement.levels).map(([name, { verdict }]) => [name, verdict]),
      ),
      anomalies: counts.map(({ anomaly }) => anomaly),
      anomalyCounts: counts.map(({ example, ...count }) => ({
        ...count,
        transactions: example.transactions,
      })),
      lostWrites: lost && { lost: lost.lost, acknowledged: lost.acknowledged },
      reason: this.#whyUnknown(),
      ...this.#elleLevelReport()?.json,
    };
  }

  /** The picture for the first level to explain that has a witness, if there is such a level. */
  page(): string | undefined {
    const { history, faults, judgement } = this.#check;
    const { levels, compiled } = judgement;
    if (compiled === undefined) return undefined;
    for (const level of this.#levelsToExplain()) {
      const verdict = levels[level];
      if (verdict.verdict === 'violation' && verdict.witness !== undefined)
        return drawTransactions({ history, compiled, witness: verdict.witness, level, faults });
    }
    return undefined;
  }

  /** With `showsAll`, the text has a table of all levels, and explains every violated level. */
  #levelsText(showsAll: boolean): string {
    const { levels } = this.#check.judgement;
    const paragraphs = showsAll ? [levelTable(levels)] : [];
    const explained = showsAll
      ? [...new Set(violated(levels).map((level) => this.#rootViolation(level)))]
      : this.#levelsToExplain();
    // One cycle often violates several levels. It is reported once.
    for (const words of new Set(explained.map((level) => this.#explain(level)))) {
      const names = explained.filter((level) => this.#explain(level) === words);
      const verb = names.length === 1 ? 'is' : 'are';
      paragraphs.push(`${names.join(', ')} ${verb} violated\n${words}`);
    }
    if (explained.length > 0) paragraphs.push(...this.#overview());
    const reason = this.#whyUnknown();
    if (reason !== undefined) paragraphs.push(`unknown: ${reason}`);
    paragraphs.push(frontierText(levels));
    return paragraphs.filter((paragraph) => paragraph !== '').join('\n\n');
  }

  /** With `--level`, the violation behind that level. Otherwise the weakest violated levels. */
  #levelsToExplain(): readonly LevelName[] {
    const { levels } = this.#check.judgement;
    const requested = this.#requested;
    if (requested === undefined) return frontierOf(transactionalLevels, levels).weakestViolated;
    return levels[requested].verdict === 'violation' ? [this.#rootViolation(requested)] : [];
  }

  /** The weaker level whose violation implies that of this level, or else the level itself. */
  #rootViolation(level: LevelName): LevelName {
    const verdict = this.#check.judgement.levels[level];
    return verdict.verdict === 'violation' && verdict.by !== undefined ? verdict.by : level;
  }

  #explain(level: LevelName): string {
    const { history, judgement, faults } = this.#check;
    return explainLevel(history, judgement, level, faults) ?? '';
  }

  #witnessJson(level: LevelName): object {
    const verdict = this.#check.judgement.levels[level];
    if (verdict.verdict !== 'violation') return { level };
    const words = this.#explain(level);
    if (verdict.witness === undefined)
      return { level, transactions: verdict.involved ?? [], words };
    const { anomaly, transactions } = verdict.witness;
    return { level, anomaly, transactions, words };
  }

  /**
   * One of Elle's levels may be violated or unknown although the checker's level below it holds.
   * The checker's levels then do not explain the verdict, so that level needs its own report.
   */
  #elleLevelReport(): { text: string; json: object } | undefined {
    const { history, faults, judgement, level, result } = this.#check;
    if (result === judgement.levels[level.weaker] || result.verdict === 'ok') return undefined;
    if (result.verdict === 'unknown')
      return { text: `unknown: ${result.reason}`, json: { reason: result.reason } };
    const { anomaly, transactions } = result.witness!;
    const words = explainWitness(history, judgement.compiled!, result.witness!, faults);
    const witness = { level: level.name, anomaly, transactions, words };
    return { text: `${level.name} is violated\n${words}`, json: { witness } };
  }

  /** Why the deciding level is unknown. If it is known, the reason of the first unknown level. */
  #whyUnknown(): string | undefined {
    const { levels } = this.#check.judgement;
    const verdicts = [levels[this.#check.level.weaker], ...Object.values(levels)];
    return verdicts.find((verdict) => verdict.verdict === 'unknown')?.reason;
  }

  /** Every kind of anomaly that was found, and the acknowledged writes that were lost. */
  #overview(): string[] {
    const { history, judgement, faults } = this.#check;
    const anomalies = countAnomalies(judgement).map(
      (count) => `  ${anomalyText(count, history.transactions)}`,
    );
    const lost = this.#lostWrites();
    return [
      anomalies.length === 0 ? '' : ['Anomalies found', ...anomalies].join('\n'),
      lost === undefined ? '' : lostWritesText(lost, history.transactions, faults),
    ];
  }

  #lostWrites() {
    const { history, judgement } = this.#check;
    return violated(judgement.levels).length === 0 ? undefined : lostWrites(history);
  }

  /** Suggests --initial if a read returned a value that no transaction wrote. */
  #initialValueHint(): string | undefined {
    if (!this.#hasAnomaly('garbage-read')) return undefined;
    const value = unwrittenValue(this.#check.history);
    if (value === undefined) return undefined;
    const option = command('--initial', JSON.stringify(value));
    return `No transaction wrote ${JSON.stringify(value)}: if that is the initial value of the registers, add ${option}`;
  }

  #hasAnomaly(name: Judgement['findings'][number]['anomaly']): boolean {
    return this.#check.judgement.findings.some(({ anomaly }) => anomaly === name);
  }
}

function frontierText(levels: Judgement['levels']): string {
  const { strongest, weakestViolated } = frontierOf(transactionalLevels, levels);
  const lines: string[] = [];
  if (strongest.length > 0) lines.push(`Strongest satisfied: ${strongest.join(', ')}`);
  if (weakestViolated.length > 0) lines.push(`Weakest violated: ${weakestViolated.join(', ')}`);
  return lines.join('\n');
}

function levelTable(levels: Judgement['levels']): string {
  const rows = Object.entries(levels).map(([name, verdict]) => [
    name,
    bracket(verdict.verdict),
    cause(verdict),
  ]);
  return table([{ title: 'level' }, { title: 'verdict' }, { title: 'because' }], rows.reverse());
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
