/**
 * `lockstep judge` on a history of transactions (Jepsen's list-append and rw-register).
 * It reports the strongest satisfied and the weakest violated levels, with a witness.
 * Without --level it checks the strongest level, so anything weaker is a violation.
 */
import {
  type ElleLevel,
  elleLevel,
  type Judgement,
  judgeTransactions,
  Keys,
  type LevelName,
  type LevelVerdict,
  lineText,
  readTransactionRecording,
  type TransactionalHistory,
  type TransactionRecording,
  transactionalLevels,
  VacuityCheck,
  verdictOn,
  withFirstValue,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { duration, plural } from '../command/output.ts';
import { progressLine } from '../command/progress.ts';
import { type AccountedReport, withAccounts } from './accounts.ts';
import { formatOf, notesOf, printNotes, refusal } from './history-file.ts';
import { flagsOf, type HistoryReport, undecided } from './history-report.ts';
import type { HistorySource } from './history-source.ts';
import { parsedInitial } from './initial-objects.ts';
import { type LevelOptions, limitsOf } from './level-options.ts';
import { TransactionReport } from './transaction-report.ts';

/** The strongest level, and the strongest that a history without timestamps can satisfy. */
const strongestOfAll = 'strict-serializable';
const strongestUntimed = 'strong-session-serializable';

export function judgeTransactionFile(
  source: HistorySource,
  options: LevelOptions,
): AccountedReport {
  const requested = options.level === undefined ? undefined : levelNamed(options.level);
  const { history, faults } = readTransactionFile(source, options);
  const level = requested ?? levelNamed(history.isUntimed ? strongestUntimed : strongestOfAll);
  const begin = performance.now();
  const judgement = judgeWithProgress(history, level.stronger, options);
  const seconds = (performance.now() - begin) / 1000;
  const result = verdictOn(level, judgement, history.isUntimed);
  const isRequested = requested !== undefined;
  const view = new TransactionReport({ history, faults, judgement, level, isRequested, result });
  const operations = history.transactions.length;
  const report: HistoryReport = {
    verdict: result.verdict,
    data: () => ({ operations, seconds, ...view.json() }),
    explanation: () => view.lines(options),
    summary: `${level.name}: ${plural(operations, 'transaction')} (${history.model}) in ${duration(seconds)}`,
    page: () => view.page(),
    flags: flagsOf(options, ['format', 'initial', 'level']),
  };
  const check = (spoiled: TransactionalHistory): LevelVerdict =>
    verdictOn(level, judgeTransactions(spoiled), spoiled.isUntimed);
  const doubt = keyProblem(history);
  return withAccounts(
    doubt === undefined ? report : undecided(report, doubt),
    history.transactions,
    () => new VacuityCheck().addTransactions(history, check),
  );
}

function judgeWithProgress(
  history: TransactionalHistory,
  wanted: LevelName,
  options: LevelOptions,
): Judgement {
  const line = progressLine('judge');
  const total = Object.keys(transactionalLevels).length;
  let done = 0;
  const progress = (detail: string) =>
    line.update({ done: done++, total, unit: 'levels at most', detail });
  const judgement = judgeTransactions(history, { ...limitsOf(options), wanted, progress });
  line.clear();
  return judgement;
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
  const value = parsedInitial(initial) ?? null;
  if (value === null) return history;
  const isScalar = ['string', 'number', 'boolean'].includes(typeof value);
  const historyOrProblem = isScalar
    ? withFirstValue(history, value as string | number | boolean)
    : 'for transactions it must be one scalar value, such as 0';
  if (typeof historyOrProblem !== 'string') return historyOrProblem;
  throw new CommandError(exitCodes.usage, `--initial ${initial}: ${historyOrProblem}`);
}
