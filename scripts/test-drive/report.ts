/**
 * The figures that every test drive reports: operations by outcome, latency, and injected faults.
 */
import type { Verdict } from '../../harness/conformance/api.ts';
import type { OutcomeType } from '../../harness/consistency/api.ts';
import { codeFor, type ReasonCode } from '../../harness/reasons.ts';
import { count, plural } from '../command/output.ts';
import type { FaultKind, NemesisFault } from './schedule.ts';

export interface Figures {
  readonly operations: Readonly<Record<OutcomeType, number>>;
  /** Milliseconds from invocation to response, for completed operations. */
  readonly latency: { readonly p50: number; readonly p99: number; readonly max: number } | null;
  readonly faults: Readonly<Record<FaultKind, number>>;
}

export function figuresOf(
  outcomes: readonly OutcomeType[],
  latencies: readonly number[],
  injected: readonly NemesisFault[],
): Figures {
  const operations = { ok: 0, fail: 0, info: 0 };
  for (const outcome of outcomes) operations[outcome] += 1;
  const faults = { killed: 0, paused: 0, cutOff: 0, diskFailed: 0 };
  for (const { kind } of injected) faults[kind] += 1;
  const times = Float64Array.from(latencies).sort();
  const at = (share: number): number =>
    Math.round(times[Math.min(times.length - 1, Math.floor(share * times.length))] ?? 0);
  const latency = times.length === 0 ? null : { p50: at(0.5), p99: at(0.99), max: at(1) };
  return { operations, latency, faults };
}

/** `moreFaults` continues the row of faults. */
export function figureRows({ operations, latency, faults }: Figures, moreFaults = ''): string[][] {
  return [
    [
      'operations',
      `${count(operations.ok)} ok, ${count(operations.fail)} failed, ${count(operations.info)} unknown`,
    ],
    [
      'latency',
      latency === null
        ? 'none'
        : `p50 ${latency.p50} ms, p99 ${latency.p99} ms, max ${latency.max} ms`,
    ],
    [
      'faults',
      `${plural(faults.killed, 'node')} killed, ${count(faults.paused)} paused, ${count(faults.cutOff)} partitioned${moreFaults}`,
    ],
  ];
}

export function reasonOfTestDrive(verdict: Verdict): ReasonCode | undefined {
  return codeFor(verdict, { unknown: 'undecided-drive', vacuous: 'weak-history' });
}
