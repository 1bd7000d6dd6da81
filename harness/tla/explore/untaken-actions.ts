/** The actions that label no step of a search, except those that the configuration switches off. */
import type { Program } from '../compile/program.ts';
import { splits } from '../compile/splits.ts';
import type { Definition, Expr } from '../semantics/ir.ts';
import { definitionLevel } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import type { SearchResult } from './search-result.ts';

export function untakenActions({ labels }: Program, { taken }: SearchResult): readonly string[] {
  return labels.flatMap((label, i) => {
    // Init is a label too, and takes no steps.
    if (definitionLevel(label) < 2 || (taken[i] ?? 0) > 0 || isSwitchedOff(label)) return [];
    const branches = branchesOfLabel(label);
    const own = branches.filter(isUnlabelled);
    if (own.length === 0) return label.name;
    return own.length < branches.length ? `an unnamed branch of ${label.name}` : label.name;
  });
}

/** An action that is replaced by `FALSE` is no longer one, so the enclosing action labels it. */
export function isSwitchedOff(label: Definition): boolean {
  const own = branchesOfLabel(label).filter(isUnlabelled);
  return (
    own.length > 0 &&
    own.every((branch) => branch.kind === 'call' && branch.definition.override !== undefined)
  );
}

const isUnlabelled = (branch: Expr): boolean => branch.kind !== 'call' || !splits(branch, false);

function branchesOfLabel(label: Definition): readonly Expr[] {
  const definition = resolveOverride(label);
  return 'value' in definition ? [] : branchesOf(definition.body());
}

function branchesOf(expr: Expr): readonly Expr[] {
  if (expr.kind === 'or') return expr.items.flatMap(branchesOf);
  if (expr.kind === 'builtin' && expr.name === '\\/') return expr.args.flatMap(branchesOf);
  return expr.kind === 'quantifier' && expr.quantifier === '\\E' ? branchesOf(expr.body) : [expr];
}
