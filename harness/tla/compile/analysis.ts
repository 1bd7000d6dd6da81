/**
 * Static analysis of expressions: whether they are closed and constant, boolean, cheap, or strict.
 */

import {
  type Argument,
  type Definition,
  type Expr,
  isOperatorArgument,
  type Local,
} from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { noLocals, unionOf } from '../semantics/local-sets.ts';
import { parts } from '../semantics/walk.ts';
import { isPure } from './purity.ts';

const freeCache = new WeakMap<Expr, ReadonlySet<Local>>();

/** The locals that an expression mentions and does not bind itself. */
export function freeLocals(expr: Expr): ReadonlySet<Local> {
  if (expr.kind === 'value' || expr.kind === 'variable') return noLocals;
  const known = freeCache.get(expr);
  if (known !== undefined) return known;
  const free = computeFree(expr);
  freeCache.set(expr, free);
  return free;
}

function computeFree(expr: Expr): ReadonlySet<Local> {
  const inside = unionOf(parts(expr), freeLocals);
  const bound = boundLocals(expr);
  const isName = expr.kind === 'local' || expr.kind === 'callLocal';
  const args = 'args' in expr ? (expr.args as readonly Argument[]) : [];
  if (bound.length === 0 && !isName && !args.some(isOperatorArgument)) return inside;
  const free = new Set(inside);
  if (isName) free.add(expr.local);
  addOperatorLocals(args, free);
  for (const local of bound) free.delete(local);
  return free;
}

function addOperatorLocals(args: readonly Argument[], free: Set<Local>): void {
  for (const argument of args) {
    if (argument.kind === 'operatorLocal') free.add(argument.local);
    if (argument.kind === 'operatorDefinition') addOperatorLocals(argument.leading, free);
    if (argument.kind === 'lambda') for (const local of argument.parameters) free.delete(local);
  }
}

function boundLocals(expr: Expr): readonly Local[] {
  switch (expr.kind) {
    case 'quantifier':
    case 'map':
      return expr.bindings.flatMap((binding) => binding.names);
    case 'function': {
      const names = expr.bindings.flatMap((binding) => binding.names);
      return expr.self === undefined ? names : [...names, expr.self];
    }
    case 'filter':
      return expr.binding.names;
    case 'choose':
      return expr.names;
    case 'temporalQuantifier':
      return expr.locals;
    case 'except':
      return expr.updates.map((update) => update.at);
    case 'let':
      return expr.definitions.flatMap((definition) => [definition.local, ...definition.parameters]);
    default:
      return [];
  }
}

/** A closed constant expression: the same value wherever and whenever it is computed. */
export function isClosedConstant(expr: Expr): boolean {
  return freeLocals(expr).size === 0 && levelOf(expr) === 0 && isPure(expr);
}

/** Whether evaluating the expression early costs nothing and cannot fail. */
export function isCheap(expr: Expr): boolean {
  return (
    expr.kind === 'value' ||
    expr.kind === 'variable' ||
    (expr.kind === 'constant' && expr.args.length === 0)
  );
}

const booleanOperators = new Set([
  '=',
  '#',
  '~',
  '/\\',
  '\\/',
  '=>',
  '<=>',
  '\\in',
  '\\notin',
  '\\subseteq',
  'ENABLED',
  'UNCHANGED',
]);
const booleanNatives = new Set(['<', '>', '<=', '>=', 'IsFiniteSet', 'PrintT', 'Assert']);

/** Whether the expression's value, if it has one, is certainly a boolean. */
export function isBoolean(expr: Expr): boolean {
  switch (expr.kind) {
    case 'value':
      return typeof expr.value === 'boolean';
    case 'and':
    case 'or':
    case 'quantifier':
    case 'boxAction':
    case 'angleAction':
      return true;
    case 'builtin':
      return (
        booleanOperators.has(expr.name) || (expr.name === "'" && isBoolean(expr.args[0] as Expr))
      );
    case 'call':
      return isBooleanDefinition(expr.definition);
    case 'if':
      return isBoolean(expr.then) && isBoolean(expr.else);
    case 'let':
      return isBoolean(expr.body);
    default:
      return false;
  }
}

const booleanDefinitions = new Map<number, boolean>();

function isBooleanDefinition(definition: Definition): boolean {
  if (definition.override !== undefined) return false;
  if (definition.native !== undefined) return booleanNatives.has(definition.name);
  const known = booleanDefinitions.get(definition.id);
  if (known !== undefined) return known;
  booleanDefinitions.set(definition.id, false);
  const result = isBoolean(definition.body());
  booleanDefinitions.set(definition.id, result);
  return result;
}

const strictCache = new WeakMap<Expr, ReadonlySet<Local>>();

/**
 * Strictness analysis: the locals that are always evaluated when the expression is. TLC's arguments
 * are lazy.
 */
export function strictLocals(expr: Expr): ReadonlySet<Local> {
  const known = strictCache.get(expr);
  if (known !== undefined) return known;
  strictCache.set(expr, noLocals);
  const strict = computeStrict(expr);
  strictCache.set(expr, strict);
  return strict;
}

function union(exprs: readonly Expr[]): ReadonlySet<Local> {
  return unionOf(exprs, strictLocals);
}

function common(exprs: readonly Expr[]): Local[] {
  const [first, ...rest] = exprs.map(strictLocals);
  return [...(first ?? [])].filter((local) => rest.every((other) => other.has(local)));
}

function computeStrict(expr: Expr): ReadonlySet<Local> {
  switch (expr.kind) {
    case 'local':
      return new Set([expr.local]);
    case 'builtin':
      if (['/\\', '\\/', '=>'].includes(expr.name)) return union(expr.args.slice(0, 1));
      // These operators evaluate their operands in other states.
      return ["'", 'ENABLED', '\\cdot'].includes(expr.name) ? noLocals : union(expr.args);
    case 'and':
    case 'or':
      return union(expr.items.slice(0, 1));
    case 'set':
    case 'tuple':
    case 'product':
      return union(expr.items);
    case 'record':
    case 'recordSet':
      return union(expr.values);
    case 'index':
      return union([expr.function, expr.argument]);
    case 'field':
      return union([expr.record]);
    case 'functionSet':
      return union([expr.domain, expr.range]);
    case 'quantifier':
    case 'map':
    case 'function':
      return union(expr.bindings.slice(0, 1).map((binding) => binding.set));
    case 'filter':
      return union([expr.binding.set]);
    case 'choose':
      return expr.set === undefined ? noLocals : union([expr.set]);
    case 'except':
      return union([expr.base]);
    case 'if':
      return new Set([...strictLocals(expr.condition), ...common([expr.then, expr.else])]);
    case 'case':
      return union(expr.arms.slice(0, 1).map((arm) => arm.guard));
    case 'let':
      return strictLocals(expr.body);
    case 'call':
      return strictOfCall(expr.definition, expr.args);
    default:
      return noLocals;
  }
}

function strictOfCall(definition: Definition, args: readonly Argument[]): ReadonlySet<Local> {
  const lazy = lazyParameters(definition);
  return union(
    args.filter(
      (argument, i): argument is Expr => !isOperatorArgument(argument) && lazy[i] === false,
    ),
  );
}

const lazyCache = new Map<number, readonly boolean[]>();

/**
 * For each parameter of a definition, whether it may go unused. Such an argument is passed as a
 * thunk.
 */
export function lazyParameters(definition: Definition): readonly boolean[] {
  const known = lazyCache.get(definition.id);
  if (known !== undefined) return known;
  if (definition.native !== undefined) return definition.parameters.map(() => false);
  lazyCache.set(
    definition.id,
    definition.parameters.map(() => true),
  );
  const strict = strictLocals(definition.body());
  const lazy = definition.parameters.map(
    (parameter) => parameter.arity === 0 && !strict.has(parameter),
  );
  lazyCache.set(definition.id, lazy);
  return lazy;
}

/** Whether the expression is worth hoisting into a function that evaluates it once. */
export function isHoistable(expr: Expr): boolean {
  switch (expr.kind) {
    case 'value':
    case 'local':
    case 'variable':
    case 'constant':
      return false;
    case 'call':
      // A definition without parameters already caches its value.
      return (
        (expr.args.length > 0 || expr.definition.native !== undefined) && isClosedConstant(expr)
      );
    default:
      return isClosedConstant(expr);
  }
}

const infiniteSets = new Set(['Nat', 'Int', 'Real', 'Seq', 'STRING']);

/**
 * Whether the set is syntactically infinite, such as Nat. Its subsets and functions over it stay
 * lazy.
 */
export function isInfinite(set: Expr): boolean {
  return (
    set.kind === 'call' &&
    set.definition.native !== undefined &&
    set.definition.override === undefined &&
    infiniteSets.has(set.definition.name)
  );
}

export function isLazyFunction({ self, bindings }: Extract<Expr, { kind: 'function' }>): boolean {
  return self !== undefined || bindings.some((binding) => isInfinite(binding.set));
}
