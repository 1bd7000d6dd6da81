/** The result of a scenario of a key-value store, in one line. */
import type { FinishedRun } from 'lockstep/model';

/**
 * The outcome of each operation, in the order of the calls:
 * `alice put null, bob get unknown, carol get open`.
 */
export function summary({ world }: FinishedRun): string {
  const results = world.history.map(({ process, operation, outcome }) => {
    const answer = outcome?.type === 'ok' ? outcome.output : 'unknown';
    const end = outcome === undefined ? 'open' : answer;
    return `${process} ${(operation as { type: string }).type} ${end}`;
  });
  return results.join(', ');
}
