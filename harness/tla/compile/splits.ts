/** Decides which expressions of an action branch or assign, and which are plain tests. */
import type { Definition, Expr } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import { callsTlcGet } from './purity.ts';

const splitting = new Map<number, boolean>();
const visited = new Set<number>();

/**
 * Whether the expression may assign a variable or hold in several ways. In an action, TLC follows
 * every disjunct and every witness of \E, even in state-level formulas, and counts a successor for
 * each.
 */
export function splits(expr: Expr, initial: boolean): boolean {
  switch (expr.kind) {
    case 'and':
      return expr.items.some((item) => splits(item, initial));
    case 'or':
      return expr.items.length > 1 || expr.items.some((item) => splits(item, initial));
    case 'quantifier':
      return expr.quantifier === '\\E' || splits(expr.body, initial);
    case 'if':
      return splits(expr.then, initial) || splits(expr.else, initial);
    case 'case':
      return [
        ...expr.arms.map((arm) => arm.value),
        ...(expr.other === undefined ? [] : [expr.other]),
      ].some((part) => splits(part, initial));
    case 'let':
      return splits(expr.body, initial);
    case 'index': {
      // A name may stand for a function constructor, which is known only at the binding.
      if (expr.function.kind === 'local') return true;
      const rule = ruleOf(expr.function, initial);
      return rule !== undefined && splits(rule.body, initial);
    }
    case 'local':
    case 'callLocal':
    case 'constant':
    case 'boxAction':
    case 'angleAction':
      return true;
    case 'call':
      return expr.definition.native === undefined || expr.definition.override !== undefined
        ? definitionSplits(expr.definition, initial)
        : false;
    case 'builtin':
      return builtinSplits(expr, initial);
    default:
      return false;
  }
}

function builtinSplits(expr: Extract<Expr, { kind: 'builtin' }>, initial: boolean): boolean {
  if (expr.name === '/\\') return expr.args.some((item) => splits(item, initial));
  if (expr.name === '\\/' || expr.name === '\\cdot') return true;
  if (expr.name === '=>') return splits(expr.args[1] as Expr, initial);
  // This includes UNCHANGED of a constant, on which TLC fails (assignment.ts).
  if (expr.name === 'UNCHANGED' && !initial) return true;
  if (!['=', '\\in', '\\subseteq', 'UNCHANGED'].includes(expr.name)) return false;
  // A parameter may stand for a variable or for the prime of one.
  return levelOf(expr) >= (initial ? 1 : 2) || expr.args[0]?.kind === 'local';
}

function definitionSplits(called: Definition, initial: boolean): boolean {
  const definition = resolveOverride(called);
  if ('value' in definition || definition.native !== undefined) return false;
  const key = definition.id * 2 + (initial ? 1 : 0);
  const known = splitting.get(key);
  if (known !== undefined) return known;
  if (visited.has(key)) return false;
  const isFirst = visited.size === 0;
  visited.add(key);
  try {
    const result = splits(definition.body(), initial);
    // Within a cycle, `false` is final only for the definition at which the search began.
    if (result) splitting.set(key, true);
    else if (isFirst) for (const each of visited) splitting.set(each, false);
    return result;
  } finally {
    if (isFirst) visited.clear();
  }
}

export type FunctionRule = Extract<Expr, { kind: 'function' }>;

/**
 * The applied constructor `[x \in S |-> A]`, written inline or as a definition. TLC evaluates the
 * body as an action unless it has tabulated the function: always for recursive functions, and for
 * non-constant ones in a step.
 */
export function ruleOf(applied: Expr, initial: boolean): FunctionRule | undefined {
  let at = applied;
  let isComputed = false;
  if (at.kind === 'call') {
    const definition = resolveOverride(at.definition);
    if ('value' in definition || definition.native !== undefined) return undefined;
    isComputed = at.args.length === 0 && levelOf(at) === 0 && !callsTlcGet(at);
    at = definition.body();
  }
  if (at.kind !== 'function') return undefined;
  return at.self !== undefined || !(initial || isComputed) ? at : undefined;
}
