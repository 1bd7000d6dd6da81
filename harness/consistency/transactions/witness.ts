/** Witnesses: a cycle that violates a level, and the name of its anomaly. */
import { type AnomalyName, anomalies } from './anomalies.ts';
import type { Forced } from './clocks.ts';
import type { Step } from './cycles.ts';
import { kinds } from './dependencies.ts';

/** Why a level does not hold. */
export interface Witness {
  readonly anomaly: AnomalyName;
  /** Indices into the history. */
  readonly transactions: readonly number[];
  /** Each step leads to where the next one begins, the last one back to the first. */
  readonly cycle?: readonly Step[];
  /** The reader behind each forced step. */
  readonly forced?: readonly Forced[];
  readonly words?: string;
}

/**
 * Nodes numbered `transactions` and above are returns (dependencies.ts). A path through them is one
 * real-time step.
 */
export function witnessOf(steps: readonly Step[], transactions: number): Witness {
  const cycle = alongTransactions(steps, transactions);
  return { anomaly: nameOf(cycle), transactions: cycle.map(({ from }) => from), cycle };
}

function alongTransactions(steps: readonly Step[], transactions: number): Step[] {
  // Start at the earliest transaction, so that a cycle is always reported in the same way.
  const sources = steps.map(({ from }) => from);
  const begin = sources.indexOf(Math.min(...sources));
  const turned = [...steps.slice(begin), ...steps.slice(0, begin)];
  const cycle: Step[] = [];
  let from = turned[0]!.from;
  for (const step of turned) {
    if (step.to >= transactions) continue;
    cycle.push({ from, to: step.to, kind: step.kind });
    from = step.to;
  }
  return cycle;
}

function nameOf(cycle: readonly Step[]): AnomalyName {
  const has = (kind: number) => cycle.some((step) => step.kind === kind);
  const overwrites = cycle.filter(({ kind }) => kind === kinds.rw).length;
  const suffix = has(kinds.realTime) ? '-realtime' : has(kinds.session) ? '-process' : '';
  if (overwrites === 0) return `${has(kinds.wr) ? 'G1c' : 'G0'}${suffix}`;
  if (overwrites === 1) return `G-single${suffix}`;
  const areApart = cycle.every(
    ({ kind }, at) => kind !== kinds.rw || cycle[(at + 1) % cycle.length]!.kind !== kinds.rw,
  );
  if (areApart && suffix === '' && isLongFork(cycle)) return 'long-fork';
  if (areApart) return `G-nonadjacent${suffix}`;
  if (cycle.length === 2 && suffix === '') return 'write-skew';
  return `G2-item${suffix}`;
}

/** The name of a cycle that only real-time or session order closes. */
export function inTime(anomaly: AnomalyName, isRealTime: boolean): AnomalyName {
  const suffix = isRealTime ? 'realtime' : 'process';
  if (anomaly === 'write-skew') return `G2-item-${suffix}`;
  if (anomaly === 'long-fork') return `G-nonadjacent-${suffix}`;
  const name = `${anomaly}-${suffix}`;
  return Object.hasOwn(anomalies, name) ? (name as AnomalyName) : anomaly;
}

function isLongFork(cycle: readonly Step[]): boolean {
  return cycle.length === 4 && cycle.every(({ kind }) => kind === kinds.wr || kind === kinds.rw);
}
