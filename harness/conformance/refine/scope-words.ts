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
  result: Pick<RefineResult, 'excused' | 'optional' | 'scopes'>,
  count: (value: number) => string,
): readonly string[] {
  const entries = (result.scopes ?? [result]).flatMap(({ optional = {} }) =>
    Object.entries(optional),
  );
  const optional = entries.reduce((sum, [, edges]) => sum + edges, 0);
  const actions = [...new Set(entries.map(([action]) => action))].join(', ');
  const waived = result.excused - optional;
  return [
    ...(waived === 0 ? [] : [`${count(waived)} waived`]),
    ...(optional === 0 ? [] : [`${count(optional)} optional (${actions})`]),
  ];
}
