/** Presents a check of linearizability as text, as JSON (--json) and as a picture (--html). */
import {
  type AnyObject,
  type Contradiction,
  drawViolation,
  explainContradiction,
  type Fault,
  type History,
  type Unknown,
  type Verdict,
} from '../../harness/consistency/api.ts';
import { duration, plural } from '../command/output.ts';
import { describePartitions, type FailingPartitions } from './failing-partitions.ts';
import { flagsOf, type HistoryReport } from './history-report.ts';
import { jepsenAdvice } from './judge-amounts.ts';
import { convergenceAdvice } from './judge-findings.ts';
import { adviceFor, type Limits } from './judge-hints.ts';
import type { LevelOptions } from './level-options.ts';

/** What was checked, and with which result. */
interface Check {
  /** The value of `--object`. */
  readonly name: string;
  readonly options: LevelOptions;
  readonly history: History;
  readonly object: AnyObject;
  readonly faults: readonly Fault[];
  readonly limits: Limits;
  readonly verdict: Verdict;
  /** For a violation: a small set of operations that is not linearizable by itself. */
  readonly contradiction: Contradiction | undefined;
  /** For a violation of an object with keys: all keys that fail. */
  readonly partitions: FailingPartitions | undefined;
  /** The time to reach the verdict, without the explanation. */
  readonly seconds: number;
}

const level = 'linearizable';

export function linearizabilityReport(check: Check): HistoryReport {
  const { name, options, history, object, verdict, seconds } = check;
  return {
    verdict: verdict.verdict,
    data: () => jsonOf(check),
    explanation: () => linesOf(check),
    summary: `${plural(history.length, 'operation')} on a ${object.name} in ${duration(seconds)}`,
    page: () => pageOf(check),
    flags: ['--object', name, ...flagsOf(options, ['format', 'initial', 'budget', 'seconds'])],
  };
}

function linesOf(check: Check): readonly string[] {
  const { verdict, partitions } = check;
  if (verdict.verdict === 'ok') return [];
  if (verdict.verdict === 'unknown') return [whyUnknown(check, verdict)];
  const partitionLines = partitions === undefined ? [] : describePartitions(partitions);
  return [`${violationText(check)}\n`, ...partitionLines];
}

/** The contradiction in words, followed by the first piece of advice that applies. */
function violationText(check: Check): string {
  const { name, history, object, faults, verdict, contradiction } = check;
  if (verdict.verdict !== 'violation' || contradiction === undefined) return '';
  const words = explainContradiction(history, object, contradiction, verdict.partition, faults);
  const advice =
    adviceFor(verdict, check) ??
    convergenceAdvice(name, history) ??
    jepsenAdvice(name, history, object);
  return advice === undefined ? words : `${words}\n\n${advice}`;
}

function whyUnknown({ name, history, object }: Check, { reason }: Unknown): string {
  const advice = jepsenAdvice(name, history, object);
  return advice === undefined ? reason : `${reason}\n${advice}`;
}

function jsonOf(check: Check): object {
  const { history, object, verdict, partitions, seconds } = check;
  return {
    object: object.name,
    operations: history.length,
    seconds,
    steps: verdict.steps,
    strongest: verdict.verdict === 'ok' ? level : null,
    weakestViolated: verdict.verdict === 'violation' ? level : null,
    witness: witnessOf(check),
    ...(partitions && { partitions }),
    ...(verdict.verdict === 'unknown' && {
      reason: whyUnknown(check, verdict),
      problems: verdict.problems,
    }),
  };
}

function witnessOf(check: Check): object | null {
  const { history, verdict, contradiction } = check;
  if (verdict.verdict !== 'violation' || contradiction === undefined) return null;
  const { core, stuck, minimal } = contradiction;
  const hasSeveralFiles = history[0]?.file !== undefined;
  return {
    partition: verdict.partition,
    operations: core,
    lines: core.map((index) => history[index]!.line),
    ...(hasSeveralFiles && { files: core.map((index) => history[index]!.file) }),
    stuck,
    minimal,
    words: violationText(check),
  };
}

function pageOf(check: Check): string | undefined {
  const { history, object, faults, limits, verdict, contradiction } = check;
  if (verdict.verdict !== 'violation') return undefined;
  return drawViolation(history, object, verdict, {
    ...(contradiction && { contradiction }),
    faults,
    millisMax: limits.millisLeft(),
  });
}
