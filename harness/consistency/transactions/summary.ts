/**
 * An overview of everything that was found in a history, so that the witness of a mild anomaly does
 * not hide a worse one.
 */
import type { Fault } from '../faults.ts';
import { lineText, whereabouts } from '../whereabouts.ts';
import type { AnomalyName } from './anomalies.ts';
import { faultsAmong } from './explain.ts';
import type { Judgement } from './judge.ts';
import type { LostWrites } from './lost-writes.ts';
import { accessesText } from './reasons.ts';
import type { Transaction } from './transactions.ts';
import type { Witness } from './witness.ts';

export interface AnomalyCount {
  readonly anomaly: AnomalyName;
  readonly count: number;
  /** False for cycles: the check of a level stops at its first one, so there may be more. */
  readonly isExact: boolean;
  readonly example: Witness;
}

export function countAnomalies({ findings, levels }: Judgement): AnomalyCount[] {
  const counts = new Map<AnomalyName, AnomalyCount>();
  for (const example of findings) {
    const known = counts.get(example.anomaly);
    const count = (known?.count ?? 0) + example.count;
    counts.set(example.anomaly, {
      anomaly: example.anomaly,
      isExact: true,
      example,
      ...known,
      count,
    });
  }
  for (const level of Object.values(levels)) {
    const example = level.verdict === 'violation' ? level.witness : undefined;
    if (example === undefined || counts.has(example.anomaly)) continue;
    counts.set(example.anomaly, { anomaly: example.anomaly, count: 1, isExact: false, example });
  }
  return [...counts.values()];
}

const shownMax = 6;

/** `lost-update: 3, such as T2 (line 7) and T3 (line 8) both read ...`. */
export function anomalyText(
  { anomaly, count, isExact, example }: AnomalyCount,
  transactions: readonly Transaction[],
): string {
  const name = (t: number) => {
    const line = transactions[t]?.line;
    return line === undefined ? `T${t}` : `T${t} (${lineText(transactions[t]!)})`;
  };
  const involved = [...new Set(example.transactions)].sort((a, b) => a - b);
  const names = involved.slice(0, shownMax).map(name).join(', ');
  const more = involved.length > shownMax ? ` and ${involved.length - shownMax} more` : '';
  const words = example.words === undefined ? '' : `: ${example.words}`;
  return `${anomaly}: ${isExact ? '' : 'at least '}${count}, such as in ${names}${more}${words}`;
}

/** Two lines: how many writes were lost, and the first of them. */
export function lostWritesText(
  { lost, acknowledged, example }: LostWrites,
  transactions: readonly Transaction[],
  faults: readonly Fault[],
): string {
  const { writer, access, reader } = example;
  const name = (t: number) => {
    const where = whereabouts(transactions[t]!, faults);
    return where === '' ? `T${t}` : `T${t} (${where})`;
  };
  const between = faultsAmong([transactions[writer]!, transactions[reader]!], faults);
  const noun = `acknowledged ${access.type}${acknowledged === 1 ? '' : 's'}`;
  return [
    `Lost or not yet visible: ${lost} of ${acknowledged} ${noun}, missing from the last read of the key.`,
    `  The first is ${accessesText({ accesses: [access] })} in ${name(writer)}, missing in ${name(reader)}${between === '' ? '' : `, after ${between}`}.`,
  ].join('\n');
}
