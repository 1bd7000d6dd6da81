/** The scope of a refinement in words. A complete ratio says little without it. */
import type { RefineResult } from '../result/result.ts';

/** Empty for the sum of several scopes. */
export function scopeWords({ scope, specStates }: RefineResult): readonly string[] {
  if (scope === undefined) return [];
  const { nodes, faults, crashesMax } = scope;
  return [
    `nodes: ${nodes.join(', ')}`,
    `faults: ${faults.length === 0 ? 'none injected' : faults.join(', ')}`,
    `crashes: ${crashesMax}`,
    `spec states: ${specStates.toLocaleString('en')}`,
  ];
}

/**
 * The edges that stay uncovered without a failure, such as `3 waived` and
 * `12 optional (Fence, Hear)`.
 */
export function uncoveredWords(
  result: Pick<RefineResult, 'excused' | 'optional' | 'stallUnchecked' | 'scopes'>,
  count: (value: number) => string,
): readonly string[] {
  const scopes = result.scopes ?? [result];
  const entries = scopes.flatMap(({ optional = {} }) => Object.entries(optional));
  const unchecked = scopes.reduce((sum, { stallUnchecked = 0 }) => sum + stallUnchecked, 0);
  const optional = entries.reduce((sum, [, edges]) => sum + edges, 0);
  const actions = [...new Set(entries.map(([action]) => action))].join(', ');
  const waived = result.excused - optional;
  return [
    ...(waived === 0 ? [] : [`${count(waived)} waived`]),
    ...(optional === 0 ? [] : [`${count(optional)} optional (${actions})`]),
    ...(unchecked === 0 ? [] : [`${count(unchecked)} not checked for a stall`]),
  ];
}
