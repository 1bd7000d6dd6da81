/**
 * Variants of an action that each make one of the mistakes that code commonly makes. If a refused
 * step of the code is a step of such a variant, the variant shows the condition that the code has
 * ignored. For reports only.
 */
import { type Binding, type Expr, type LetDefinition, makeLocal } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { mentions, parts } from '../semantics/walk.ts';
import type { Value } from '../values/value.ts';
import { operandsOf, plainDefinition, withBody } from './relation-variant.ts';

/**
 * - `guard`: the action is taken although one guard is false.
 * - `guards`: it is taken whatever its guards are.
 * - `branch`: the condition of an IF, or a truth value of a LET, is inverted.
 * - `witness`: the value that an `\E` chooses is not in its set.
 */
export type MistakeKind = 'guard' | 'guards' | 'branch' | 'witness';

export interface Variant {
  readonly kind: MistakeKind;
  readonly expr: Expr;
}

/** The part of the original action that a node of a variant has changed. */
export type Change =
  | { readonly kind: 'guard'; readonly condition: Expr }
  | { readonly kind: 'branch'; readonly condition: Expr; readonly name?: string }
  | { readonly kind: 'witness'; readonly binding: Binding };

const changes = new WeakMap<Expr, Change>();

/** Defined for the node of a variant at which the mistake is made. */
export function changeAt(expr: Expr): Change | undefined {
  return changes.get(expr);
}

function changed(expr: Expr, change: Change): Expr {
  changes.set(expr, change);
  return expr;
}

/**
 * `witnesses` are sets of values to try outside the set of an `\E`. Each holds one type of value,
 * because a value of the wrong type makes the whole variant an error.
 */
export function variantsOf(action: Expr, witnesses: readonly Value[]): readonly Variant[] {
  const single = withOneMistake(action, witnesses);
  const guards = single.filter(({ kind }) => kind === 'guard');
  return guards.length < 2 ? single : [...single, { kind: 'guards', expr: withoutGuards(action) }];
}

function withOneMistake(expr: Expr, witnesses: readonly Value[]): readonly Variant[] {
  const within = (part: Expr, rebuild = (other: Expr) => replaced(expr, part, other)): Variant[] =>
    withOneMistake(part, witnesses).map((variant) => ({ ...variant, expr: rebuild(variant.expr) }));
  const conjuncts = operandsOf(expr, 'and');
  if (conjuncts !== undefined) return conjuncts.flatMap((item) => within(item));
  if (levelOf(expr) < 2) {
    if (selectsType(expr)) return [];
    return [{ kind: 'guard', expr: changed(not(expr), { kind: 'guard', condition: expr }) }];
  }
  const disjuncts = operandsOf(expr, 'or');
  if (disjuncts !== undefined) return disjuncts.flatMap((item) => withOneMistake(item, witnesses));
  const inner = actionParts(expr).flatMap((part) => within(part));
  switch (expr.kind) {
    case 'let':
      return [...inner, ...expr.definitions.flatMap((each) => withWrongDefinition(expr, each))];
    case 'quantifier':
      return expr.quantifier === '\\E' ? [...inner, ...withWrongWitness(expr, witnesses)] : [];
    case 'if':
      return [inverted(expr, expr.condition), ...inner];
    case 'case':
      return inner;
    default: {
      const called = expr.kind === 'call' ? plainDefinition(expr) : undefined;
      const inBody =
        called &&
        within(called.body(), (body) => ({ ...expr, definition: withBody(called, body) }));
      return [...(inBody ?? []), ...conditionsIn(expr).map((each) => inverted(expr, each))];
    }
  }
}

/** The parts of a LET, a quantifier, an IF or a CASE that are taken as actions. */
function actionParts(expr: Expr): readonly Expr[] {
  if (expr.kind === 'if') return [expr.then, expr.else];
  if (expr.kind === 'case')
    return [...expr.arms.map(({ value }) => value), expr.other ?? []].flat();
  return expr.kind === 'let' || expr.kind === 'quantifier' ? [expr.body] : [];
}

/** Whether the guard is like `m.type = "Vote"`. The action has no meaning for other messages. */
function selectsType(guard: Expr): boolean {
  const [left] = guard.kind === 'builtin' && guard.name === '=' ? guard.args : [];
  return left?.kind === 'field' && /type$/i.test(left.name);
}

function withoutGuards(expr: Expr): Expr {
  const inEach = (all: readonly Expr[]): Expr =>
    all.reduce((whole, part) => replaced(whole, part, withoutGuards(part)), expr);
  const conjuncts = operandsOf(expr, 'and');
  if (conjuncts !== undefined) return inEach(conjuncts);
  if (levelOf(expr) < 2) {
    const always: Expr = { kind: 'value', value: true, span: expr.span };
    return selectsType(expr) ? expr : changed(always, { kind: 'guard', condition: expr });
  }
  const called = expr.kind === 'call' ? plainDefinition(expr) : undefined;
  if (expr.kind === 'call' && called !== undefined)
    return { ...expr, definition: withBody(called, withoutGuards(called.body())) };
  return inEach(operandsOf(expr, 'or') ?? actionParts(expr));
}

const mayBeTruthValue: readonly Expr['kind'][] = ['and', 'or', 'quantifier', 'builtin', 'call'];

/** Inverting a definition that is no truth value gives a variant without steps. */
function withWrongDefinition(expr: Expr, { local, parameters, body }: LetDefinition): Variant[] {
  if (parameters.length > 0 || levelOf(body) > 1) return [];
  const whole = mayBeTruthValue.includes(body.kind) ? [inverted(expr, body, local.name)] : [];
  return [...whole, ...conditionsIn(body).map((each) => inverted(expr, each))];
}

function inverted(expr: Expr, condition: Expr, name?: string): Variant {
  const change = { kind: 'branch', condition, ...(name && { name }) } as const;
  return { kind: 'branch', expr: changed(replaced(expr, condition, not(condition)), change) };
}

const binders: readonly Expr['kind'][] = [
  'function',
  'map',
  'filter',
  'choose',
  'quantifier',
  'let',
];

/** The conditions of the IFs in a value, except those that use a name which is bound inside it. */
function conditionsIn(expr: Expr): readonly Expr[] {
  if (binders.includes(expr.kind)) return [];
  const all = [
    ...(expr.kind === 'if' ? [expr.condition] : []),
    ...parts(expr).flatMap(conditionsIn),
  ];
  const oldValues = expr.kind === 'except' ? expr.updates.map(({ at }) => at) : [];
  return all.filter((condition) => !oldValues.some((at) => mentions(condition, at)));
}

function withWrongWitness(
  expr: Extract<Expr, { kind: 'quantifier' }>,
  witnesses: readonly Value[],
): readonly Variant[] {
  const { span } = expr;
  return expr.bindings.flatMap((binding, at) => {
    if (binding.tuple || binding.names.length > 1 || binding.set.kind === 'set') return [];
    return witnesses.map((value): Variant => {
      const local = makeLocal('witness', 0, span);
      const args = [{ kind: 'local', local, span } as const, binding.set];
      const set: Expr = {
        kind: 'filter',
        binding: { names: [local], tuple: false, set: { kind: 'value', value, span } },
        body: { kind: 'builtin', name: '\\notin', args, span },
        span,
      };
      const bindings = expr.bindings.with(at, { ...binding, set });
      return {
        kind: 'witness',
        expr: changed({ ...expr, bindings }, { kind: 'witness', binding }),
      };
    });
  });
}

function not(expr: Expr): Expr {
  return { kind: 'builtin', name: '~', args: [expr], span: expr.span };
}

const opaque: readonly unknown[] = ['definition', 'value', 'local', 'variable', 'constant'];

/** A copy with `other` in place of the subexpression `old`. Unchanged parts are shared. */
function replaced<Node>(node: Node, old: Expr, other: Expr): Node {
  if (node === old) return other as Node;
  if (typeof node !== 'object' || node === null) return node;
  if ('kind' in node && opaque.includes(node.kind)) return node;
  const entries = Object.entries(node);
  const parts = entries.map(([key, part]) => [key, replaced(part, old, other)] as const);
  if (parts.every(([, part], at) => part === entries[at]?.[1])) return node;
  return (Array.isArray(node) ? parts.map(([, part]) => part) : Object.fromEntries(parts)) as Node;
}
