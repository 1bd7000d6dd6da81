/**
 * Rewrites the next-state relation for a search that infers the actions of one step of a program.
 * Where an action draws an argument from Nat or Int, it draws one of some given integers instead.
 * Unless a bound is lifted, every step of the result is a step of the original relation.
 */
import { isClosedConstant } from '../compile/analysis.ts';
import {
  type Binding,
  type Definition,
  type Expr,
  type Local,
  makeLocal,
  nextDefinitionId,
} from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import { mentions, parts } from '../semantics/walk.ts';
import type { Span } from '../syntax/ast.ts';

/** A part of Next that may exist only to keep model checking finite. */
export interface Bound {
  /** A `range` is a constant set that an action draws from. A `guard` compares with a maximum. */
  readonly kind: 'range' | 'guard';
  readonly text: string;
  readonly expr: Expr;
}

export interface Rewriting {
  /** The names of the actions to leave out. */
  readonly without?: readonly string[] | undefined;
  /** The texts of the bounds to lift. */
  readonly lifted?: readonly string[] | undefined;
  readonly textOf: (span: Span) => string;
}

/** The positions in the one argument of a rewritten relation, which is a tuple of three sets. */
const positions = { Nat: 1, Int: 2, beyond: 3 } as const;

export class RelationRewriter {
  readonly bounds: Bound[] = [];
  /** Whether an action draws from Nat or Int. */
  isInfinite = false;
  /** The tuple of the naturals, the integers, and the integers that a lifted range gains. */
  readonly parameter: Local;
  readonly expr: Expr;
  readonly #rewriting: Rewriting;
  readonly #definitions = new Map<Definition, Definition>();

  constructor(next: Expr, rewriting: Rewriting) {
    this.#rewriting = rewriting;
    this.parameter = makeLocal('integers', 0, next.span);
    this.expr = this.#action(next, this.parameter);
  }

  #action(expr: Expr, given: Local): Expr {
    if (levelOf(expr) < 2) return this.#guard(expr);
    const inner = (part: Expr): Expr => this.#action(part, given);
    switch (expr.kind) {
      case 'call':
        return this.#call(expr, given);
      case 'and':
      case 'or':
        return { ...expr, items: expr.items.map(inner) };
      case 'builtin':
        return ['/\\', '\\/'].includes(expr.name) ? { ...expr, args: expr.args.map(inner) } : expr;
      case 'let':
        return { ...expr, body: inner(expr.body) };
      case 'if':
        // biome-ignore lint/suspicious/noThenProperty: the branch of an IF; an expression is never awaited.
        return { ...expr, then: inner(expr.then), else: inner(expr.else) };
      case 'quantifier': {
        if (expr.quantifier !== '\\E') return expr;
        const bindings = expr.bindings.map((binding) => this.#binding(binding, given));
        return { ...expr, bindings, body: inner(expr.body) };
      }
      default:
        return expr;
    }
  }

  #call(expr: Extract<Expr, { kind: 'call' }>, given: Local): Expr {
    const definition = plainDefinition(expr);
    if (definition === undefined) return expr;
    const { span } = expr;
    if (this.#rewriting.without?.includes(definition.name))
      return { kind: 'value', value: false, span };
    const rewritten = this.#definitions.get(definition) ?? this.#rewritten(definition);
    this.#definitions.set(definition, rewritten);
    const takesIntegers = rewritten.parameters.length > definition.parameters.length;
    const extra: Expr[] = takesIntegers ? [{ kind: 'local', local: given, span }] : [];
    return { ...expr, definition: rewritten, args: [...expr.args, ...extra] };
  }

  /** A definition cannot see the parameters of its caller, so the integers are passed down. */
  #rewritten(definition: Definition): Definition {
    const given = makeLocal('integers', 0, definition.span);
    const body = this.#action(definition.body(), given);
    const parameters = [...definition.parameters, ...(mentions(body, given) ? [given] : [])];
    return { ...withBody(definition, body), parameters };
  }

  #binding(binding: Binding, given: Local): Binding {
    const { span } = binding.set;
    const part = (position: number): Expr => ({
      kind: 'index',
      function: { kind: 'local', local: given, span },
      argument: { kind: 'value', value: position, span },
      span,
    });
    const finite = withoutInfinity(binding.set, part);
    if (finite !== undefined) {
      this.isInfinite = true;
      return { ...binding, set: finite };
    }
    const isRange = binding.set.kind !== 'set' && isClosedConstant(binding.set);
    if (!isRange || !this.#isLifted('range', binding.set)) return binding;
    const args = [binding.set, part(positions.beyond)];
    return { ...binding, set: { kind: 'builtin', name: '\\cup', args, span } };
  }

  #guard(expr: Expr): Expr {
    const conjuncts = operandsOf(expr, 'and');
    if (conjuncts !== undefined)
      return { kind: 'and', items: conjuncts.map((item) => this.#guard(item)), span: expr.span };
    if (expr.kind !== 'call' || !comparisons.includes(expr.definition.name)) return expr;
    if (!namesMaximum(expr) || !this.#isLifted('guard', expr)) return expr;
    return { kind: 'value', value: true, span: expr.span };
  }

  #isLifted(kind: Bound['kind'], expr: Expr): boolean {
    const text = this.#rewriting.textOf(expr.span).replace(/\s+/g, ' ');
    if (!this.bounds.some((bound) => bound.text === text)) this.bounds.push({ kind, text, expr });
    return this.#rewriting.lifted?.includes(text) === true;
  }
}

const comparisons = ['<', '>', '<=', '=<', '>=', '\\leq', '\\geq'];

function namesMaximum(expr: Expr): boolean {
  if (expr.kind === 'constant') return /max|limit|bound/i.test(expr.constant.name);
  if (expr.kind === 'call' && expr.args.length === 0 && isClosedConstant(expr))
    return /max|limit|bound/i.test(expr.definition.name);
  return parts(expr).some(namesMaximum);
}

/** Whether a constant expression depends neither on the configuration nor on a named maximum. */
export function isLiteral(expr: Expr): boolean {
  if (expr.kind === 'constant' || namesMaximum(expr)) return false;
  if (expr.kind === 'call') {
    if (expr.definition.override !== undefined) return false;
    const definition = plainDefinition(expr);
    if (definition !== undefined && !isLiteral(definition.body())) return false;
  }
  return parts(expr).every(isLiteral);
}

/** A subset of the set, with the given integers for Nat and Int. Undefined if it has neither. */
function withoutInfinity(set: Expr, part: (position: number) => Expr): Expr | undefined {
  const inner = (each: Expr): Expr | undefined => withoutInfinity(each, part);
  const inEach = (sets: readonly Expr[]): readonly Expr[] | undefined =>
    sets.some(inner) ? sets.map((each) => inner(each) ?? each) : undefined;
  switch (set.kind) {
    case 'constant':
      return set.args.length === 0 && set.constant.definition !== undefined
        ? inner({ kind: 'call', definition: set.constant.definition, args: [], span: set.span })
        : undefined;
    case 'call':
      return set.args.length === 0 ? inDefinition(set.definition, part) : undefined;
    case 'builtin': {
      const growing = set.name === '\\cup' ? 2 : Number(set.name === '\\');
      const args = inEach(set.args.slice(0, growing));
      return args && { ...set, args: [...args, ...set.args.slice(growing)] };
    }
    case 'filter': {
      const finite = inner(set.binding.set);
      return finite && { ...set, binding: { ...set.binding, set: finite } };
    }
    case 'product': {
      const items = inEach(set.items);
      return items && { ...set, items };
    }
    case 'recordSet': {
      const values = inEach(set.values);
      return values && { ...set, values };
    }
    default:
      return undefined;
  }
}

function inDefinition(called: Definition, part: (position: number) => Expr): Expr | undefined {
  const definition = resolveOverride(called);
  if ('value' in definition || definition.recursive) return undefined;
  const { name, native } = definition;
  if (native === undefined) return withoutInfinity(definition.body(), part);
  return name === 'Nat' || name === 'Int' ? part(positions[name]) : undefined;
}

/** The called definition after overrides, unless it is a value, native or recursive. */
export function plainDefinition(call: Extract<Expr, { kind: 'call' }>): Definition | undefined {
  const definition = resolveOverride(call.definition);
  if ('value' in definition || definition.native !== undefined) return undefined;
  return definition.recursive ? undefined : definition;
}

export function withBody(definition: Definition, body: Expr): Definition {
  return { ...definition, id: nextDefinitionId(), override: undefined, body: () => body };
}

export function operandsOf(expr: Expr, junction: 'and' | 'or'): readonly Expr[] | undefined {
  if (expr.kind === junction) return expr.items;
  const symbol = junction === 'and' ? '/\\' : '\\/';
  return expr.kind === 'builtin' && expr.name === symbol ? expr.args : undefined;
}

/**
 * The actions that Next chooses between: those that it calls as a disjunct, also behind a guard. An
 * operator that an action calls as one of its conjuncts, such as `Send`, is not among them.
 */
export function branchDefinitions(next: Expr): readonly Definition[] {
  const found = new Set<Definition>();
  const visit = (expr: Expr, position: 'disjunct' | 'body' | 'conjunct'): void => {
    if (levelOf(expr) < 2) return;
    for (const item of operandsOf(expr, 'or') ?? []) visit(item, 'disjunct');
    for (const item of operandsOf(expr, 'and') ?? [])
      visit(item, position === 'disjunct' ? position : 'conjunct');
    if (expr.kind === 'let' || expr.kind === 'quantifier') visit(expr.body, position);
    const definition = expr.kind === 'call' ? plainDefinition(expr) : undefined;
    if (definition === undefined || found.has(definition)) return;
    if (position !== 'conjunct') found.add(definition);
    visit(definition.body(), position === 'conjunct' ? position : 'body');
  };
  visit(next, 'body');
  return [...found];
}
