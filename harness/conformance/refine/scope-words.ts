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
