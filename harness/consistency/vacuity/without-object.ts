/**
 * Spoils a history for a check of which nothing is known. Any output may matter to it, so each is
 * replaced by the others of the history and by a new value, and each operation is removed.
 */
import type { History, Operation } from '../history.ts';
import { isSameAnswer } from '../plain.ts';
import { otherThan, type Spoiler } from './spoiled.ts';

export function* spoilWithoutObject(history: History): Spoiler<History> {
  const successes = history.filter(({ outcome }) => outcome === 'ok').reverse();
  const replaced = (old: Operation, output: unknown): History =>
    history.map((one) => (one === old ? { ...one, output } : one));
  const last = successes.find(({ output }) => otherThan(output) !== undefined);
  if (last !== undefined) yield [last];
  for (const one of successes) {
    yield replaced(one, otherThan(one.output) ?? 0);
    yield history.filter((other) => other !== one);
  }
  for (const one of successes)
    for (const { output } of successes)
      if (!isSameAnswer(output, one.output)) yield replaced(one, output);
  return 'rejection';
}
