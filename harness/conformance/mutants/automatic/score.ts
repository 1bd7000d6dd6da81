/** The mutation score. Mutants that do not compile and equivalent ones are excluded. */
import type { AutomaticMutant } from '../../result/mutants-result.ts';

/** How many mutants were detected, of those that compile and are not equivalent. */
export function scoreOf(mutants: readonly AutomaticMutant[]): {
  readonly noticed: number;
  readonly of: number;
} {
  const count = (...statuses: readonly string[]) =>
    mutants.filter(({ status }) => statuses.includes(status)).length;
  return {
    noticed: count('killed', 'timed out'),
    of: count('killed', 'timed out', 'survived'),
  };
}
