/** How much the tests do. vitest.config.ts sets the variables; CONTRIBUTING.md lists the suites. */
import { isCi } from '../scripts/verify/is-ci.ts';

/**
 * False only for files that are named on the command line without `CI`. They skip their slow tests.
 */
export const isWhole = isCi() || process.env.WHOLE === '1';

/** True in `npm run test:all`, which adds what is too slow for every commit. */
export const isNightly = process.env.NIGHTLY === '1';

/**
 * How many random cases: `all` of them in `npm run test:all`, and otherwise a `few`. They come from
 * a fixed seed, so the few are among the others.
 */
export function cases(all: number, few: number): number {
  return isNightly ? all : few;
}
