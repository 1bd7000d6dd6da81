/** Cost estimates that decide whether an expression is worth memoizing. */
import type { Definition, Expr } from '../semantics/ir.ts';
import { resolveOverride } from '../semantics/override.ts';
import { parts } from '../semantics/walk.ts';

type Measure = (expr: Expr) => boolean;

/**
 * Applies a measure to a definition. `known` includes definitions in progress, so that recursion
 * terminates.
 */
function through(
  measure: Measure,
  known: WeakMap<Definition, boolean>,
  called: Definition,
): boolean {
  const definition = resolveOverride(called);
  if ('value' in definition) return false;
  const found = known.get(definition);
  if (found !== undefined) return found;
  known.set(definition, definition.recursive);
  const result = definition.recursive || measure(definition.body());
  known.set(definition, result);
  return result;
}

const loops: ReadonlySet<Expr['kind']> = new Set([
  'quantifier',
  'choose',
  'filter',
  'map',
  'function',
  'functionSet',
  'recordSet',
  'product',
]);
const looping = new WeakMap<Expr, boolean>();
const loopingDefinitions = new WeakMap<Definition, boolean>();

/**
 * Whether the expression iterates over a set or recurses, and so may cost more than a memo lookup.
 */
export function isHeavy(expr: Expr): boolean {
  const known = looping.get(expr);
  if (known !== undefined) return known;
  const result = computeHeavy(expr);
  looping.set(expr, result);
  return result;
}

function computeHeavy(expr: Expr): boolean {
  if (loops.has(expr.kind) || parts(expr).some(isHeavy)) return true;
  if (expr.kind === 'builtin')
    return ['UNION', 'SUBSET', '\\subseteq', 'ENABLED'].includes(expr.name);
  if (expr.kind !== 'call') return false;
  const definition = resolveOverride(expr.definition);
  if (!('value' in definition) && definition.native !== undefined)
    return !cheapNatives.has(definition.name);
  return through(isHeavy, loopingDefinitions, expr.definition);
}

const cheapNatives = new Set([
  '+',
  '-',
  '*',
  '%',
  '\\div',
  '-.',
  '<',
  '>',
  '<=',
  '>=',
  '..',
  'Len',
  'Head',
  'Tail',
  'Append',
  'Cardinality',
  'Nat',
  'Int',
  'Assert',
]);
const plainNatives = new Set([
  '+',
  '-',
  '*',
  '%',
  '\\div',
  '-.',
  '<',
  '>',
  '<=',
  '>=',
  'Len',
  'Head',
]);
const setOperators = new Set(['\\cup', '\\cap', '\\']);

/**
 * Matches definitions such as `Others(n) == Node \ {n}`, which are called in every state with few
 * distinct arguments.
 */
export function combinesSets(expr: Expr): boolean {
  return expr.kind === 'builtin' && setOperators.has(expr.name);
}

const making = new WeakMap<Expr, boolean>();
const makingDefinitions = new WeakMap<Definition, boolean>();

/** Whether the expression constructs a composite value, which must be interned. */
export function makesValues(expr: Expr): boolean {
  const known = making.get(expr);
  if (known !== undefined) return known;
  const result = computeMaking(expr);
  making.set(expr, result);
  return result;
}

function computeMaking(expr: Expr): boolean {
  switch (expr.kind) {
    case 'except':
    case 'record':
      return true;
    case 'set':
      return expr.items.length > 0;
    case 'tuple':
      return expr.items.some((item) => item.kind !== 'variable');
    case 'builtin':
      if (combinesSets(expr)) return true;
      break;
    case 'call': {
      const definition = resolveOverride(expr.definition);
      if ('value' in definition) break;
      if (definition.native !== undefined) {
        if (!plainNatives.has(definition.name)) return true;
      } else if (through(makesValues, makingDefinitions, expr.definition)) return true;
      break;
    }
    default:
  }
  return isHeavy(expr) || parts(expr).some(makesValues);
}
