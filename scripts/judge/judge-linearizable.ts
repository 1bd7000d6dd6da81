/**
 * The default check of `lockstep judge --object`: whether the history is linearizable.
 * linearizability-report.ts presents the result.
 */
import {
  type AnyObject,
  checkLinearizable,
  type Fault,
  type History,
  shrinkViolation,
  type Untied,
  VacuityCheck,
  type Verdict,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { progressLine } from '../command/progress.ts';
import { type AccountedReport, withAccounts } from './accounts.ts';
import { failingPartitions } from './failing-partitions.ts';
import type { Limits } from './judge-hints.ts';
import type { LevelOptions } from './level-options.ts';
import { linearizabilityReport } from './linearizability-report.ts';
import type { ChosenObject } from './objects.ts';

interface Subject extends ChosenObject {
  /** The history, with an order for the events that have equal timestamps. */
  readonly ordered: Untied;
  readonly faults: readonly Fault[];
}

interface Checked {
  /** The history with the positions that the verdict refers to. */
  readonly history: History;
  readonly verdict: Verdict;
}

/** `name` is the value of `--object`. */
export function judgeLinearizable(
  name: string,
  subject: Subject,
  options: LevelOptions,
): AccountedReport {
  const { ordered, object, faults } = subject;
  const begin = performance.now();
  // The verdict, the explanation, the advice and the picture share one deadline.
  const deadline = begin + (options.seconds ?? Infinity) * 1000;
  const limits = {
    stepsMax: options.budget,
    millisLeft: () => Math.max(0, Math.ceil(deadline - performance.now())),
  };
  const { history, verdict } = checkOrRefuse(subject, limits);
  const seconds = (performance.now() - begin) / 1000;
  const contradiction =
    verdict.verdict === 'violation'
      ? shrinkViolation(history, object, verdict, { millisMax: limits.millisLeft() })
      : undefined;
  const partitions =
    verdict.verdict === 'violation' && object.partition !== undefined
      ? failingPartitions(verdict.partition, {
          history: withOverlappingTies(ordered),
          object,
          limits,
        })
      : undefined;
  const input = { name, options, history, object, faults, limits };
  const report = linearizabilityReport({ ...input, verdict, contradiction, partitions, seconds });
  return withAccounts(report, history, () => new VacuityCheck().add(history, { object }));
}

/**
 * A history in which no verdict rests on a guess. If the order of tied events is not known, they
 * count as concurrent. The operations of one process must not overlap, so each operation then gets
 * a process of its own.
 */
export function withOverlappingTies({ history, loose }: Untied): History {
  if (loose === undefined) return history;
  return loose.map((operation, index) => ({
    ...operation,
    process: `${operation.process} (${index + 1})`,
  }));
}

/**
 * A user's object rejects an unknown operation with a TypeError, which is an error in the input.
 * Operations of built-in objects were validated earlier, so a TypeError from them is a bug.
 */
function checkOrRefuse({ ordered, object, vocabulary }: Subject, limits: Limits): Checked {
  try {
    return checkWithTies(ordered, object, limits);
  } catch (error) {
    const isBuiltIn = vocabulary !== undefined;
    if (!(error instanceof TypeError) || isBuiltIn) throw error;
    throw new CommandError(exitCodes.usage, `${object.name}: ${error.message}`);
  }
}

/**
 * If events with equal timestamps had to be ordered, the result is a violation only if every order
 * violates. So a violation is checked again with those events as concurrent.
 */
function checkWithTies({ history, loose }: Untied, object: AnyObject, limits: Limits): Checked {
  const verdict = checkWithProgress(history, object, limits);
  if (loose === undefined || verdict.verdict !== 'violation') return { history, verdict };
  const concurrent = loose.map((operation, index) => ({ ...operation, process: String(index) }));
  const inAnyOrder = checkWithProgress(concurrent, object, limits);
  if (inAnyOrder.verdict !== 'ok') return { history: loose, verdict: inAnyOrder };
  const reason =
    'several processes have events at the same timestamp, and the verdict depends on their order: record finer timestamps, or positions';
  return { history, verdict: { verdict: 'unknown', reason, steps: inAnyOrder.steps } };
}

function checkWithProgress(history: History, object: AnyObject, limits: Limits): Verdict {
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
