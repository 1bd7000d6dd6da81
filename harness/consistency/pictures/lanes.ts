/**
 * Draws a few operations as text, with one lane per process and time from left to right. Only order
 * is to scale: an operation entirely to the left of another returned before the other was invoked.
 */
import type { History, Operation } from '../history.ts';
import type { AnyObject } from '../linearizability/steps.ts';
import { shortened } from '../report-text.ts';

/**
 * The output does not depend on the terminal. Pass few `indices`, because lines are not wrapped.
 */
export function drawLanes(
  history: History,
  object: AnyObject,
  indices: readonly number[],
  labelOf?: (index: number) => string,
): string {
  const drawn = indices.map((index) => history[index]!);
  const label = (op: Operation) =>
    labelOf?.(indices[drawn.indexOf(op)]!) ??
    shortened(object.describe(op.input, op.output, op.outcome));
  const columns = placeColumns(drawn, label);
  const processes = [...new Set(drawn.map(({ process }) => process))].sort();
  const nameWidth = Math.max(...processes.map((name) => name.length));
  const width = Math.max(...columns.values()) + 1;
  const lanes = processes.map((process) => {
    const mine = drawn.filter((op) => op.process === process);
    let lane = '';
    for (const op of mine.sort((a, b) => a.invoke - b.invoke)) {
      const from = columns.get(op.invoke)!;
      const to = columns.get(op.return) ?? width;
      lane = lane.padEnd(from) + bar(label(op), to - from + 1, op.outcome === 'info');
    }
    return `${process.padEnd(nameWidth)}  ${lane}`;
  });
  return lanes.join('\n');
}

/** Assigns a column to each event position, spaced so that every label fits inside its bar. */
function placeColumns(
  drawn: readonly Operation[],
  label: (op: Operation) => string,
): Map<number, number> {
  const positions = drawn.flatMap((op) => [op.invoke, op.return]).filter(Number.isFinite);
  const columns = new Map<number, number>();
  let previous = -2;
  for (const position of [...new Set(positions)].sort((a, b) => a - b)) {
    const ending = drawn.filter((op) => op.return === position);
    const needed = ending.map((op) => columns.get(op.invoke)! + label(op).length + 3);
    previous = Math.max(previous + 2, ...needed);
    columns.set(position, previous);
  }
  const open = drawn.filter((op) => op.outcome === 'info');
  const longest = open.map((op) => columns.get(op.invoke)! + label(op).length + 3);
  columns.set(Infinity, Math.max(previous + 2, ...longest));
  return columns;
}

function bar(label: string, width: number, open: boolean): string {
  const inner = ` ${label} `.padEnd(width - 2, open ? '╌' : '─');
  return open ? `├${inner}╌` : `├${inner}┤`;
}
