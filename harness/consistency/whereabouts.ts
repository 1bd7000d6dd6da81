/**
 * Locates an operation or transaction for an explanation: its line, its time, and the faults active
 * then.
 */
import type { Fault } from './faults.ts';
import type { Operation, Origin } from './history.ts';

type Located = Pick<Operation, 'invoke' | 'return'> & Origin;

/** `line 6`, or `client-2.ndjson:6` in a history of several files. */
export function lineText({ file, line }: Origin): string {
  return file === undefined ? `line ${line}` : `${file}:${line}`;
}

/**
 * `line 6, time 50, during partition n3`. Parts that are not known are left out, so the text may be
 * empty.
 */
export function whereabouts(operation: Located, faults: readonly Fault[] = []): string {
  const { line, time, invoke } = operation;
  // An indeterminate operation never returns, but later faults are irrelevant to it.
  const end = Number.isFinite(operation.return) ? operation.return : invoke + 1;
  const active = faultsBetween(faults, invoke, end);
  const parts: string[] = [];
  if (line !== undefined) parts.push(lineText(operation));
  if (time !== undefined) parts.push(`time ${time}`);
  if (active !== '') parts.push(`during ${active}`);
  return parts.join(', ');
}

const labelsMax = 3;

/**
 * The faults that were active at any moment between two positions: `kill n1 and partition`, or the
 * empty text.
 */
export function faultsBetween(faults: readonly Fault[], from: number, to: number): string {
  const active = faults.filter((fault) => fault.from <= to && (fault.to ?? Infinity) >= from);
  const labels = [...new Set(active.map(({ label }) => label))];
  if (labels.length <= labelsMax) return labels.join(' and ');
  return `${labels.slice(1 - labelsMax).join(' and ')} and ${labels.length - labelsMax + 1} earlier faults`;
}
