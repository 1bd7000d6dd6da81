/**
 * Whether temporal properties may be checked on a graph in which VIEW or SYMMETRY has merged
 * different states. TLC warns and goes on, but a merged graph can hide a violation, so here
 * `--unsound` must ask for it.
 */
import type { Definition, Expr } from '../semantics/ir.ts';
import { resolveOverride } from '../semantics/override.ts';
import { parts } from '../semantics/walk.ts';
import type { Specification } from '../specification.ts';
import { str } from '../values/make.ts';

/**
 * Why there is no verdict; undefined if the properties can be checked. A property that reads
 * `TLCGet("queue")` describes the search itself, VIEW included, so the merged graph is the one that
 * it is about.
 */
export function refuseMerged(spec: Specification): string | undefined {
  const refused = spec.liveness.find(
    ({ expr }) => spec.symmetry !== undefined || !readsQueue(expr, new Set()),
  );
  if (refused === undefined) return undefined;
  const keyword = spec.symmetry === undefined ? 'VIEW' : 'SYMMETRY';
  return `${keyword} merges states that a temporal property can distinguish: ${refused.name} cannot be checked with it (--unsound checks it anyway, as TLC does)`;
}

function readsQueue(expr: Expr, seen: Set<Definition>): boolean {
  if (parts(expr).some((part) => readsQueue(part, seen))) return true;
  if (expr.kind !== 'call') return false;
  const definition = resolveOverride(expr.definition);
  if ('value' in definition || seen.has(definition)) return false;
  if (definition.native !== undefined) {
    const [register] = expr.args;
    return (
      definition.name === 'TLCGet' && register?.kind === 'value' && register.value === str('queue')
    );
  }
  seen.add(definition);
  return readsQueue(definition.body(), seen);
}
