/**
 * Converts the simulator's recorded operations to a history for the consistency checkers. Nothing
 * is dropped or edited. Positions are spread out, and clients are renamed so that each process has
 * one operation at a time.
 */
import type { History, Operation } from '../../consistency/history.ts';
import type { RecordedOperation } from '../../simulation/world.ts';

/**
 * Converts the recorded operations of a run to a history for the consistency checkers.
 *
 * An event at position t invokes at 2t and returns at 2t + 1, so an operation that returns in the
 * event that began it has a duration, and the order of operations is unchanged. After an unknown
 * outcome the client continues under a new name, `c1'`, because the old operation may still take
 * effect. Jepsen does the same.
 *
 * @param recorded The `history` of a world.
 * @example
 * const result = checkLinearizable(toHistory(world.history), register());
 */
export function toHistory(recorded: readonly RecordedOperation[]): History {
  const unknowns = new Map<string, number>();
  return recorded.map((entry): Operation => {
    const { operation: input, return: returned, outcome } = entry;
    const lives = unknowns.get(entry.process) ?? 0;
    const process = entry.process + "'".repeat(lives);
    const invoke = 2 * entry.invoke;
    if (outcome === undefined || outcome.type === 'info' || returned === undefined) {
      unknowns.set(entry.process, lives + 1);
      return { process, input, invoke, outcome: 'info', return: Number.POSITIVE_INFINITY };
    }
    const end = 2 * returned + 1;
    if (outcome.type === 'fail') return { process, input, invoke, return: end, outcome: 'fail' };
    return { process, input, invoke, return: end, outcome: 'ok', output: outcome.output };
  });
}

/** Counts the operations of a history by outcome. */
export function outcomeCounts(history: History): { ok: number; fail: number; info: number } {
  const counts = { ok: 0, fail: 0, info: 0 };
  for (const { outcome } of history) counts[outcome] += 1;
  return counts;
}
