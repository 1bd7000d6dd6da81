/** Takes a formula apart in its context: its conjuncts, disjuncts, witnesses and definitions. */
import type { Reading } from '../compile/context.ts';
import { EvaluationError, orError } from '../diagnostic.ts';
import { type Definition, type Expr, isOperatorArgument } from '../semantics/ir.ts';
import { resolveOverride } from '../semantics/override.ts';
import { bindingOf } from '../temporal/level-at.ts';
import { elementsOf } from '../values/sets.ts';
import type { Value } from '../values/value.ts';
import {
  enterCall,
  enterElement,
  enterLet,
  evaluate,
  type Located,
  type Place,
  type Scene,
} from './place.ts';

/** The maximum number of elements tried for one set, and of witnesses for one quantifier. */
const elementsMax = 10_000;

export function disjuncts(expr: Expr): readonly Expr[] | undefined {
  if (expr.kind === 'or') return expr.items;
  return expr.kind === 'builtin' && expr.name === '\\/' ? expr.args : undefined;
}

export function conjuncts(expr: Expr): readonly Expr[] | undefined {
  if (expr.kind === 'and') return expr.items;
  return expr.kind === 'builtin' && expr.name === '/\\' ? expr.args : undefined;
}

/** The definition that a call enters, after the configuration's overrides. */
export function definitionOf(expr: Expr): Definition | undefined {
  if (expr.kind !== 'call' && expr.kind !== 'constant') return undefined;
  const named = expr.kind === 'call' ? expr.definition : expr.constant.definition;
  const target = named && resolveOverride(named);
  return target === undefined || 'value' in target || target.native !== undefined
    ? undefined
    : target;
}

/** What a call, a name or a LET stands for. A recursive definition is not entered. */
export function unfolded({ expr, place }: Located, scene: Scene): Located | undefined {
  if (expr.kind === 'let') return { expr: expr.body, place: enterLet(expr.definitions, place) };
  if (expr.kind === 'call' || expr.kind === 'constant') {
    const definition = definitionOf(expr);
    if (definition === undefined || definition.recursive) return undefined;
    return { expr: definition.body(), place: enterCall(definition, expr.args, place, scene) };
  }
  if (expr.kind !== 'local' && expr.kind !== 'callLocal') return undefined;
  const { argument, outside = [] } = bindingOf(expr.local, place.around) ?? {};
  const args = expr.kind === 'local' ? [] : expr.args;
  if (argument === undefined) return undefined;
  if (argument.kind === 'operatorDefinition') {
    const { definition, leading } = argument;
    return {
      expr: { kind: 'call', definition, args: [...leading, ...args], span: expr.span },
      place,
    };
  }
  if (argument.kind !== 'letDefinition' && argument.kind !== 'lambda')
    return isOperatorArgument(argument)
      ? undefined
      : { expr: argument, place: { ...place, around: outside } };
  if (argument.kind === 'letDefinition' && argument.recursive) return undefined;
  const { parameters, body } = argument;
  const step = { kind: 'arguments', parameters, args } as const;
  const around = args.length === 0 ? outside : [...place.around, step];
  return { expr: body, place: { ...place, around } };
}

/** The index of the variable that the expression is: unprimed for `current`, primed for `next`. */
export function variableAt(at: Located, scene: Scene, reading: Reading): number | undefined {
  const { expr, place } = at;
  if (expr.kind === 'variable') return reading === 'current' ? expr.variable.index : undefined;
  if (expr.kind === 'builtin' && expr.name === "'" && reading === 'next')
    return variableAt({ expr: expr.args[0] as Expr, place }, scene, 'current');
  const inner = unfolded(at, scene);
  return inner && variableAt(inner, scene, reading);
}

/** Undefined if the set has no value, or cannot be enumerated. */
export function elementsAt({ expr, place }: Located, scene: Scene): readonly Value[] | undefined {
  const { value } = evaluate(expr, place, scene);
  const items = value === undefined ? undefined : orError(() => elementsOf(value));
  return items instanceof EvaluationError ? undefined : items?.slice(0, elementsMax);
}

/** The context of the quantifier's body for each choice of its names. */
export function witnesses(
  { bindings }: Extract<Expr, { kind: 'quantifier' }>,
  place: Place,
  scene: Scene,
): Place[] | undefined {
  let places = [place];
  for (const binding of bindings) {
    const items = elementsAt({ expr: binding.set, place }, scene);
    if (items === undefined) return undefined;
    places = places
      .slice(0, Math.ceil(elementsMax / Math.max(items.length, 1)))
      .flatMap((outer) => items.map((item) => enterElement(binding, item, outer)));
  }
  return places;
}
