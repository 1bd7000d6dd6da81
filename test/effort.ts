/**
 * How much the suite does: everything if CI is set (`CI=1 npm test`), and otherwise what fits into five minutes. For each
 * protocol that is its smaller configurations, with every property, and the quick check of its code (quick-check.ts).
 * `npm run verify` does the rest.
 */
import { isCi } from '../scripts/verify/is-ci.ts';

export const isWhole = isCi();

/** How many random cases: `all` of them, or a `few`. They come from a fixed seed, so the few are among the others. */
export function cases(all: number, few: number): number {
  return isWhole ? all : few;
}
