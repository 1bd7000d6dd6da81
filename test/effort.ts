/**
 * How much the tests do. The short suite has few random cases, and for each protocol its smaller configurations, with
 * every property, and the quick check of its code (quick-check.ts). The full suite runs if `CI` is set. `npm run test:all`
 * adds the large scopes of refinement.
 */
import { isCi } from '../scripts/verify/is-ci.ts';

export const isWhole = isCi();

/** Set by `npm run test:all`, in vitest.config.ts. */
export const isNightly = process.env.NIGHTLY === '1';

/** How many random cases: `all` of them, or a `few`. They come from a fixed seed, so the few are among the others. */
export function cases(all: number, few: number): number {
  return isWhole ? all : few;
}
