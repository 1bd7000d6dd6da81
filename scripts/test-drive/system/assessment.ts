/**
 * What a run shows beyond the check of its history: lost writes, gaps in the evidence, errors and
 * downtime.
 */
import type { Verdict } from '../../../harness/conformance/api.ts';
import { count, plural } from '../../command/output.ts';
import { type Write, writesOf } from './ledger.ts';
import type { Plan, SystemRun } from './run.ts';

/** A reason why the verdict is not `ok`, even if the history satisfies its level. */
export interface Objection {
  readonly verdict: Verdict;
  readonly words: string;
}

export function objectionsTo(run: SystemRun, plan: Plan): readonly Objection[] {
  if (run.exits.length > 0)
    return [{ verdict: 'unknown', words: `The run ended early: ${run.exits[0]}` }];
  const { acknowledged, unread, lost, overtaken, silent } = run.final;
  const recovery = `${plan.recoveryMillis / 1000} s`;
  const share = (writes: readonly Write[]): string =>
    `${count(writes.length)} of ${plural(acknowledged, 'acknowledged write')}`;
  const first = ([write]: readonly Write[]): string =>
    `The first wrote ${write!.value} to key ${write!.key} (line ${run.history.indexOf(write!.operation) + 1}).`;
  const objections: Objection[] = [];
  const object = (verdict: Verdict, words: string): unknown => objections.push({ verdict, words });
  // Where stale reads are forbidden, the checker reports these itself.
  if (plan.allowsStale && lost.length > 0)
    object(
      'violation',
      `Lost: ${share(lost)}, still missing from the final reads after ${recovery}. ${first(lost)}`,
    );
  if (plan.allowsStale && overtaken.length > 0)
    object(
      'unknown',
      `Possibly lost: after ${recovery}, the final reads return an older value for ${share(overtaken)}. ${first(overtaken)}\nThis level may order a write before an earlier one. The list-append and set workloads can tell the difference.`,
    );
  if (silent.length > 0)
    object(
      'unknown',
      `${silent.join(', ')} did not answer a final read for ${recovery}, so data may be lost there. ${count(unread)} of ${plural(acknowledged, 'acknowledged write')} could not be read anywhere.`,
    );
  const gap = lackOfLoad(run, plan);
  if (gap !== undefined) object('vacuous', gap);
  return objections;
}

/** A kind of fault was tested only if some write had been acknowledged before it healed. */
function lackOfLoad(
  { history, faults, arePartitionsReal }: SystemRun,
  plan: Plan,
): string | undefined {
  const firstWrite = history.find((one) => one.outcome === 'ok' && writesOf(one).length > 0);
  if (firstWrite === undefined) return 'No write was acknowledged.';
  const effective = faults.filter(({ to }) => firstWrite.return < (to ?? Infinity));
  const missing = plan.faults.filter((kind) => !effective.some((fault) => fault.kind === kind));
  const names = { killed: 'kill', paused: 'pause', cutOff: 'partition' };
  if (missing.length > 0)
    return `No ${missing.map((kind) => names[kind]).join(' or ')} was injected under load: increase --seconds.`;
  if (plan.faults.includes('cutOff') && !arePartitionsReal)
    return 'The partitions blocked no connection. Nodes must reach each other through site.relay(node).';
  return undefined;
}

export interface ErrorCount {
  /** `connect`: no request was sent. */
  readonly outcome: 'fail' | 'info' | 'connect';
  readonly error: string;
  readonly count: number;
}

/**
 * The most frequent first. Errors that differ only in numbers, other than a leading code, are of
 * one kind.
 */
export function errorCounts({ history, refusals }: SystemRun): readonly ErrorCount[] {
  const counts = new Map<string, ErrorCount>();
  const add = (outcome: ErrorCount['outcome'], error: string): void => {
    const kind = `${outcome} ${error.replace(/(?<= .*)\d+/g, '')}`;
    const known = counts.get(kind) ?? { outcome, error, count: 0 };
    counts.set(kind, { ...known, count: known.count + 1 });
  };
  for (const { outcome, error = '' } of history) if (outcome !== 'ok') add(outcome, error);
  for (const error of refusals) add('connect', error);
  return [...counts.values()].sort((a, b) => b.count - a.count);
}

/**
 * The seconds of load in which no client got an answer. Gaps that the pace of the clients explains
 * do not count.
 */
export function secondsWithoutAnswers(
  { history, loadEnd }: SystemRun,
  { clients, rate }: Plan,
): number {
  const gapMin = 1e6 * Math.max(0.5, (2 * clients) / rate);
  const answers = history.flatMap((one) =>
    one.outcome === 'ok' && one.return < loadEnd ? [one.return] : [],
  );
  const times = Float64Array.from([0, ...answers, loadEnd]).sort();
  const gaps = times.subarray(1).map((time, index) => time - times[index]!);
  return gaps.reduce((sum, gap) => sum + (gap > gapMin ? gap : 0), 0) / 1e6;
}
