/**
 * The layout that explanations share: sentences and lists of operations that fit a terminal of 100
 * columns.
 */

import { wrapText } from '../lib/text.ts';
import { printable } from '../printable.ts';
import type { Fault } from './faults.ts';
import type { Operation } from './history.ts';
import { whereabouts } from './whereabouts.ts';

/** Leaves room for a report that indents the explanation. */
export const columnsMax = 96;
const labelMax = 44;

/** A long label without its middle. */
export function shortened(label: string, lengthMax = labelMax): string {
  const half = (lengthMax - 1) >> 1;
  return label.length <= lengthMax ? label : `${label.slice(0, half)}…${label.slice(-half)}`;
}

/**
 * Breaks a text at spaces; no lines for the empty text. A word that is longer than a line is
 * shortened.
 */
export function wrapped(text: string, width = columnsMax): string[] {
  const words = printable(text)
    .split(' ')
    .map((word) => shortened(word, width));
  return text === '' ? [] : wrapText(words.join(' '), width);
}

/** One row for each operation: what it was, then its process, line, time and active faults. */
export function listOperations(
  operations: readonly Operation[],
  describe: (operation: Operation) => string,
  faults: readonly Fault[] = [],
): string[] {
  const labels = operations.map((one) => shortened(printable(describe(one))));
  const indent = 4 + Math.max(...labels.map(({ length }) => length));
  return operations.flatMap((one, at) => {
    const place = [`process ${one.process}`, whereabouts(one, faults)].filter(
      (part) => part !== '',
    );
    return wrapped(place.join(', '), columnsMax - indent).map(
      (line, row) => `${(row === 0 ? `  ${labels[at]}` : '').padEnd(indent)}${line}`,
    );
  });
}
