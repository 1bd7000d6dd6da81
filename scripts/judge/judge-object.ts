/**
 * `lockstep judge --object`: checks that a recorded history is linearizable with respect to an
 * object. The format is detected unless --format is given. A violation is reported as text, as JSON
 * (--json) or as a picture (--html).
 */
import {
  type Contradiction,
  checkLinearizable,
  drawViolation,
  explainContradiction,
  type Fault,
  type History,
  type Recording,
  registerLevels,
  shrinkViolation,
  type Unknown,
  type Untied,
  untied,
  VacuityCheck,
  type Verdict,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { duration, plural } from '../command/output.ts';
import { progressLine } from '../command/progress.ts';
import { type AccountedReport, withAccounts } from './accounts.ts';
import { withNegativeBalances, withParameters } from './bank-parameters.ts';
import {
  describePartitions,
  type FailingPartitions,
  failingPartitions,
} from './failing-partitions.ts';
import { fittedTo } from './fitted-object.ts';
import { printNotes, readHistoryFile, withRepliesOf } from './history-file.ts';
import { flagsOf, type HistoryReport } from './history-report.ts';
import type { HistorySource } from './history-source.ts';
import { jepsenAdvice, judgeAmounts, levelsOfAmounts } from './judge-amounts.ts';
import { judgeLosses, lossChecks } from './judge-collections.ts';
import { convergenceAdvice, convergentTypes, judgeConvergence } from './judge-findings.ts';
import { adviceFor, type Limits } from './judge-hints.ts';
import { judgeRegisterLevels } from './judge-registers.ts';
import type { LevelOptions } from './level-options.ts';
import { type ChosenObject, objectNamed } from './objects.ts';

export async function judgeObjectFile(
  source: HistorySource,
  name: string,
  options: LevelOptions,
): Promise<AccountedReport> {
  const named = await objectNamed(name, options.initial);
  const read = readHistoryFile(source, named.vocabulary, options.format);
  const { history: asWritten, notes, faults } = withRepliesOf(named.vocabulary, source, read);
  const judged = fittedTo(named, asWritten, options.initial);
  const object = options.negativeBalances
    ? withNegativeBalances(judged.object, options)
    : judged.object;
  printNotes(notes);
  const subject = { ...judged, object, history: asWritten, faults };
  const report = judgeAtLevel(name, subject, options);
  return name === 'bank' ? withParameters(report, subject, options) : report;
}

function judgeAtLevel(
  name: string,
  { history: asWritten, faults, ...judged }: ChosenObject & Recording,
  options: LevelOptions,
): AccountedReport {
  const { object } = judged;
  const ordered = untied(asWritten);
  if (options.level === 'eventual' && convergentTypes.has(name))
    return judgeConvergence(name, { history: ordered.history, object, faults }, options);
  // Ties count as overlaps, which is all that the levels without a search need.
  const overlapping = (): History =>
    ordered.loose?.map((one, index) => ({ ...one, process: `${one.process} (${index + 1})` })) ??
    ordered.history;
  if (options.level === 'jepsen' && lossChecks.has(name))
    return judgeLosses(name, { history: overlapping(), object, faults }, options);
  const levels = levelsOfAmounts.get(name);
  if (levels !== undefined && options.level !== undefined) {
    if (levels.includes(options.level))
      return judgeAmounts(name, { history: overlapping(), object, faults }, options);
    if (!Object.hasOwn(registerLevels, options.level)) {
      const names = ['linearizable', ...levels, ...(convergentTypes.has(name) ? ['eventual'] : [])];
      const message = `a ${name} has no level ${JSON.stringify(options.level)}`;
      throw new CommandError(exitCodes.usage, message, `Levels: ${names.join(', ')}`);
    }
  }
  if (options.level !== undefined || options.all === true) {
    const isCertain = ordered.loose === undefined;
    const subject = { history: isCertain ? ordered.history : asWritten, object, faults };
    return judgeRegisterLevels(name, subject, options);
  }
  const begin = performance.now();
  // One deadline for the verdict, the explanation, the advice and the picture.
  const deadline = begin + (options.seconds ?? Infinity) * 1000;
  const limits = {
    stepsMax: options.budget,
    millisLeft: () => Math.max(0, Math.ceil(deadline - performance.now())),
  };
  const { history, verdict } = checkOrRefuse(ordered, judged, limits);
  const seconds = (performance.now() - begin) / 1000;
  const contradiction =
    verdict.verdict === 'violation'
      ? shrinkViolation(history, object, verdict, { millisMax: limits.millisLeft() })
      : undefined;
  const partitions =
    verdict.verdict === 'violation' && object.partition !== undefined
      ? failingPartitions(verdict.partition, {
          history: ordered.loose ? overlapping() : history,
          object,
          limits,
        })
      : undefined;
  const known = { history, faults, judged, limits, verdict, contradiction, partitions };
  const report = { name, options, seconds, ...known };
  const found: HistoryReport = {
    verdict: verdict.verdict,
    data: () => dataOf(report),
    explanation: () => linesOf(report),
    summary: `${plural(history.length, 'operation')} on a ${object.name} in ${duration(seconds)}`,
    page: () => pageOf(report),
    flags: ['--object', name, ...flagsOf(options, ['format', 'initial', 'budget', 'seconds'])],
  };
  return withAccounts(found, history, () => new VacuityCheck().add(history, { object }));
}

interface Report {
  readonly name: string;
  readonly options: LevelOptions;
  readonly history: History;
  readonly faults: readonly Fault[];
  readonly judged: ChosenObject;
  readonly limits: Limits;
  readonly verdict: Verdict;
  readonly contradiction: Contradiction | undefined;
  readonly partitions: FailingPartitions | undefined;
  /** The time to reach the verdict, without the explanation. */
  readonly seconds: number;
}

interface Checked {
  /** The history with the positions that the verdict refers to. */
  readonly history: History;
  readonly verdict: Verdict;
}

/**
 * A user's object rejects an unknown operation with a TypeError. Operations of built-in objects
 * were validated earlier.
 */
function checkOrRefuse(ordered: Untied, judged: ChosenObject, limits: Limits): Checked {
  try {
    return checkTied(ordered, judged, limits);
  } catch (error) {
    if (!(error instanceof TypeError) || judged.vocabulary !== undefined) throw error;
    throw new CommandError(exitCodes.usage, `${judged.object.name}: ${error.message}`);
  }
}

/**
 * If events with equal timestamps had to be ordered, the result is a violation only if every order
 * violates.
 */
function checkTied({ history, loose }: Untied, judged: ChosenObject, limits: Limits): Checked {
  const verdict = check(history, judged, limits);
  if (loose === undefined || verdict.verdict !== 'violation') return { history, verdict };
  const unordered = loose.map((one, index) => ({ ...one, process: String(index) }));
  const certain = check(unordered, judged, limits);
  if (certain.verdict !== 'ok') return { history: loose, verdict: certain };
  const reason =
    'several processes have events at the same timestamp, and the verdict depends on their order: record finer timestamps, or positions';
  return { history, verdict: { verdict: 'unknown', reason, steps: certain.steps } };
}

function check(history: History, { object }: ChosenObject, limits: Limits): Verdict {
  const line = progressLine(`judge ${object.name}`);
  // Linearizability does not depend on processes, so a process may continue after an indeterminate
  // (`info`) outcome.
  const verdict = checkLinearizable(history, object, {
    afterInfo: 'go on',
    ...(limits.stepsMax !== undefined && { stepsMax: limits.stepsMax }),
    millisMax: limits.millisLeft(),
    onSteps: (done, total) => line.update({ done, total, unit: 'steps at most' }),
  });
  line.clear();
  return verdict;
}

function explanationOf(report: Report): string {
  const { history, faults, judged, verdict, contradiction } = report;
  if (verdict.verdict !== 'violation' || contradiction === undefined) return '';
  const words = explainContradiction(
    history,
    judged.object,
    contradiction,
    verdict.partition,
    faults,
  );
  const advice =
    adviceFor(verdict, report) ??
    convergenceAdvice(report.name, history) ??
    jepsenAdvice(report.name, history, judged.object);
  return advice === undefined ? words : `${words}\n\n${advice}`;
}

function reasonOf({ name, history, judged }: Report, { reason }: Unknown): string {
  const advice = jepsenAdvice(name, history, judged.object);
  return advice === undefined ? reason : `${reason}\n${advice}`;
}

const level = 'linearizable';

function dataOf(report: Report): object {
  const { history, judged, verdict, contradiction, seconds } = report;
  const witness =
    verdict.verdict === 'violation' && contradiction !== undefined
      ? {
          partition: verdict.partition,
          operations: contradiction.core,
          lines: contradiction.core.map((index) => history[index]!.line),
          ...(history[0]?.file !== undefined && {
            files: contradiction.core.map((index) => history[index]!.file),
          }),
          stuck: contradiction.stuck,
          minimal: contradiction.minimal,
          words: explanationOf(report),
        }
      : null;
  return {
    object: judged.object.name,
    operations: history.length,
    seconds,
    steps: verdict.steps,
    strongest: verdict.verdict === 'ok' ? level : null,
    weakestViolated: verdict.verdict === 'violation' ? level : null,
    witness,
    ...(report.partitions && { partitions: report.partitions }),
    ...(verdict.verdict === 'unknown' && {
      reason: reasonOf(report, verdict),
      problems: verdict.problems,
    }),
  };
}

function linesOf(report: Report): readonly string[] {
  const { verdict } = report;
  const others = report.partitions === undefined ? [] : describePartitions(report.partitions);
  if (verdict.verdict === 'violation') return [`${explanationOf(report)}\n`, ...others];
  return verdict.verdict === 'unknown' ? [reasonOf(report, verdict)] : [];
}

function pageOf(report: Report): string | undefined {
  const { faults, history, judged, limits, verdict, contradiction } = report;
  if (verdict.verdict !== 'violation') return undefined;
  const known = contradiction === undefined ? {} : { contradiction };
  return drawViolation(history, judged.object, verdict, {
    ...known,
    faults,
    millisMax: limits.millisLeft(),
  });
}
