/**
 * Whether random values leave a temporal property undecided. A random action has only some of its
 * steps in the graph, which can hide a lasso. A random fairness condition or property draws again
 * when it is evaluated, which can also invent one.
 */
import { isRandom } from '../compile/purity.ts';
import type { Specification } from '../specification.ts';

/**
 * Why there is no verdict, if the `formulas` (fairness and properties) or the `steps` draw random
 * values.
 */
export function refuseRandom(spec: Specification, part: 'formulas' | 'steps'): string | undefined {
  const { next, fairness, liveness } = spec;
  const exprs =
    part === 'steps' ? [next ?? []].flat() : [...fairness, ...liveness.map(({ expr }) => expr)];
  if (!exprs.some(isRandom)) return undefined;
  return `${liveness[0]?.name} cannot be checked with random values, which differ in each evaluation: choose with \\E instead (--unsound checks it anyway, as TLC does)`;
}
