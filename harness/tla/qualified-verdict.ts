/**
 * Withdraws the verdict of a search that had no state, or whose module has two readings: a stale
 * translation, or a Java override.
 */
import { doubtAboutJava } from './java-overrides.ts';
import type { Specification } from './specification.ts';

interface Outcome {
  readonly verdict: string;
  readonly distinct: number;
  readonly loop?: number;
  readonly limit?: string;
  readonly remarks?: readonly string[];
}

export const noInitialState =
  'no state satisfies the initial predicate and the constraints, so nothing was checked';

export function qualified<Found extends Outcome>(spec: Specification, outcome: Found): Found {
  const { verdict, distinct, loop, remarks = [] } = outcome;
  const java = doubtAboutJava(spec);
  if (java !== undefined && verdict !== 'unknown') {
    const result = verdict === 'violation' ? 'fails' : 'passes';
    const limit = `${java}. With the TLA+ definitions the check ${result}; \`lockstep tlc\` gives the verdict`;
    return { ...outcome, verdict: 'unknown', exitCode: 2, limit };
  }
  if (java !== undefined && outcome.limit?.includes(java) !== true)
    return { ...outcome, remarks: [...remarks, `${java}: use \`lockstep tlc\``] };
  if (verdict === 'ok' && distinct === 0 && spec.init !== undefined)
    return { ...outcome, verdict: 'vacuous', exitCode: 3, remarks: [...remarks, noInitialState] };
  // The algorithm was searched. More fairness could only exclude a lasso.
  const doubt = spec.stale.find(({ isOnlyFairness }) =>
    isOnlyFairness ? loop !== undefined : verdict === 'ok',
  );
  if (doubt === undefined) return outcome;
  const limit = `the algorithm ${verdict === 'ok' ? 'passes' : 'fails'}, but ${doubt.message}`;
  return { ...outcome, verdict: 'unknown', exitCode: 2, limit };
}
