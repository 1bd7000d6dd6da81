/**
 * The check of a history stops at the first key that is not linearizable. One bad key and a hundred
 * call for different investigations, so the report also checks and names the other keys.
 */

import { checkLinearizable, type History, partitions } from '../../harness/consistency/api.ts';
import { printable } from '../../harness/printable.ts';
import { count } from '../command/output.ts';
import type { Limits } from './judge-hints.ts';
import type { ChosenObject } from './objects.ts';

export interface FailingPartitions {
  /** Sorted by name. They include the partition that the report explains. */
  readonly failing: readonly string[];
  /** The partitions whose check reached a limit. */
  readonly undecided: readonly string[];
  readonly total: number;
}

interface Subject {
  /** Operations with equal timestamps overlap here, so that no failure rests on their order. */
  readonly history: History;
  readonly object: ChosenObject['object'];
  readonly limits: Limits;
}

/** The verdict is already known, so the other partitions share a budget that is soon spent. */
const stepsPerOperation = 200;
const spareSteps = 5_000_000;

/** `first` is the partition that is known to fail. */
export function failingPartitions(first: string, subject: Subject): FailingPartitions {
  const { history, object, limits } = subject;
  const all = partitions(history, object);
  const failing = [first];
  const undecided: string[] = [];
  let stepsLeft = limits.stepsMax ?? spareSteps + stepsPerOperation * history.length;
  const verdictOf = (part: History): string => {
    const millisMax = limits.millisLeft();
    if (millisMax === 0) return 'unknown';
    const stepsMax = Math.max(stepsLeft, stepsPerOperation * part.length);
    const found = checkLinearizable(part, object, { afterInfo: 'go on', stepsMax, millisMax });
    stepsLeft -= found.steps;
    return found.verdict;
  };
  for (const [name, operations] of all) {
    if (name === first) continue;
    const verdict = verdictOf(operations.map((index) => history[index]!));
    if (verdict !== 'ok') (verdict === 'violation' ? failing : undecided).push(name);
  }
  const { compare } = new Intl.Collator('en', { numeric: true });
  return { failing: failing.sort(compare), undecided: undecided.sort(compare), total: all.length };
}

/** `--json` has all names. */
const shownMax = 50;

/** Nothing, if the partition that the report explains is the only one in question. */
export function describePartitions({ failing, undecided, total }: FailingPartitions): string[] {
  if (failing.length + undecided.length === 1) return [];
  const line = (names: readonly string[], what: string): string[] => {
    const more = names.length > shownMax ? `, and ${count(names.length - shownMax)} more` : '';
    const list = `${names.slice(0, shownMax).map(printable).join(', ')}${more}`;
    return names.length === 0
      ? []
      : [`${what} (${count(names.length)} of ${count(total)}): ${list}`];
  };
  return [...line(failing, 'Failing partitions'), ...line(undecided, 'Undecided partitions')];
}
