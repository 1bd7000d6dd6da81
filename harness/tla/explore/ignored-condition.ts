/**
 * Finds the condition that a step of a variant (mistakes.ts) has ignored, with its values. The
 * variant is true for the step, so this follows the disjuncts and the witnesses that make it true,
 * down to the changed node. The condition thus belongs to the choices that the code has made.
 */
import type { Binding, Expr } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import type { Falsehood } from '../spec.ts';
import { elementsOf } from '../values/sets.ts';
import type { Value } from '../values/value.ts';
import { describeAt, explainAt } from './explain.ts';
import { type Change, changeAt } from './mistakes.ts';
import { enterCall, enterElement, enterLet, evaluate, type Place, type Scene } from './place.ts';
import { operandsOf, plainDefinition } from './relation-variant.ts';

export interface IgnoredCondition {
  /** The innermost formula that decides the condition. */
  readonly falsehood: Falsehood;
  /**
   * The conjunct as the action states it, if `falsehood` is only a part of it: the call of a
   * definition with its arguments, or the text of a disjunction or a quantifier.
   */
  readonly conjunct?: string;
  /** Set if the condition selects a branch: its text, or its name in a LET, and its value. */
  readonly branch?: { readonly text: string; readonly holds: boolean };
}

/**
 * `variant` must be true in the scene. Several witnesses may make it true, such as two messages
 * that get the same reply. Those are preferred that are the arguments of the step's action.
 */
export function ignoredIn(
  variant: Expr,
  place: Place,
  scene: Scene,
  args: readonly Value[],
): IgnoredCondition | undefined {
  const changes = [...changesOnTheWay(variant, place, scene)];
  const hasArguments = ([, { bindings }]: Found): boolean =>
    args.every((argument) => bindings.some(({ value }) => value === argument));
  const [change, at] = changes.find(hasArguments) ?? changes[0] ?? [];
  if (change === undefined || at === undefined) return undefined;
  if (change.kind === 'witness') return { falsehood: notInSet(change.binding, at, scene) };
  const { condition } = change;
  if (change.kind === 'guard') return whyFalse(condition, at, scene);
  const holds = evaluate(condition, at, scene).value === true;
  const branch = { text: change.name ?? scene.textOf(condition.span), holds };
  if (!holds) return { ...whyFalse(condition, at, scene), branch };
  const described = describeAt(condition, at, scene);
  return { falsehood: { ...described, text: `~(${described.text})` }, branch };
}

type Found = readonly [Change, Place];

/** The changed nodes in the true parts of a true formula, in order, except guards that hold. */
function* changesOnTheWay(expr: Expr, place: Place, scene: Scene): Generator<Found> {
  const holds = (part: Expr, at = place): boolean => evaluate(part, at, scene).value === true;
  const change = changeAt(expr);
  const inside = expr.kind === 'let' ? enterLet(expr.definitions, place) : place;
  if (change !== undefined && change.kind !== 'witness') {
    if (change.kind === 'branch' || !holds(change.condition)) yield [change, inside];
    return;
  }
  const disjuncts = operandsOf(expr, 'or')?.filter((item) => holds(item));
  for (const item of operandsOf(expr, 'and') ?? disjuncts ?? [])
    yield* changesOnTheWay(item, place, scene);
  if (levelOf(expr) < 2) return;
  if (expr.kind === 'let') yield* changesOnTheWay(expr.body, inside, scene);
  const taken = branchTaken(expr, holds);
  if (taken !== undefined) yield* changesOnTheWay(taken, place, scene);
  if (expr.kind === 'quantifier')
    for (const at of placesOf(expr.bindings, place, scene).filter((one) => holds(expr.body, one)))
      yield* change === undefined ? changesOnTheWay(expr.body, at, scene) : [[change, at] as const];
  const called = expr.kind === 'call' ? plainDefinition(expr) : undefined;
  if (expr.kind === 'call' && called !== undefined)
    yield* changesOnTheWay(called.body(), enterCall(called, expr.args, place, scene), scene);
}

function branchTaken(expr: Expr, holds: (condition: Expr) => boolean): Expr | undefined {
  if (expr.kind === 'if') return holds(expr.condition) ? expr.then : expr.else;
  if (expr.kind !== 'case') return undefined;
  return expr.arms.find(({ guard }) => holds(guard))?.value ?? expr.other;
}

/** One place for each choice of the bound names. */
function placesOf(bindings: readonly Binding[], place: Place, scene: Scene): readonly Place[] {
  const [binding, ...rest] = bindings;
  if (binding === undefined) return [place];
  const { value } = evaluate(binding.set, place, scene);
  return (value === undefined ? [] : elementsOf(value)).flatMap((item) =>
    placesOf(rest, enterElement(binding, item, place), scene),
  );
}

function notInSet({ names, set }: Binding, place: Place, scene: Scene): Falsehood {
  const args = [...names.map((local): Expr => ({ kind: 'local', local, span: local.span })), set];
  const membership: Expr = { kind: 'builtin', name: '\\in', args, span: set.span };
  const text = `${names[0]?.name} \\in ${scene.textOf(set.span)}`;
  return { ...describeAt(membership, place, scene), text };
}

function whyFalse(condition: Expr, place: Place, scene: Scene): IgnoredCondition {
  const part = operandsOf(condition, 'and')?.find(
    (item) => evaluate(item, place, scene).value !== true,
  );
  if (part !== undefined) return whyFalse(part, place, scene);
  if (condition.kind === 'let')
    return whyFalse(condition.body, enterLet(condition.definitions, place), scene);
  const named = place.around
    .flatMap((step) => (step.kind === 'let' ? step.definitions : []))
    .find(({ local }) => condition.kind === 'local' && local === condition.local);
  if (named !== undefined) {
    const inner = whyFalse(named.body, place, scene);
    return operandsOf(named.body, 'or') ? { ...inner, conjunct: named.local.name } : inner;
  }
  const falsehood = explainAt(condition, place, scene);
  if (falsehood.span === condition.span) return { falsehood };
  const call = condition.kind === 'call' ? falsehood.path[place.path.length] : undefined;
  const conjunct = call === undefined ? scene.textOf(condition.span) : callText(call);
  return { falsehood, conjunct };
}

/** Longer arguments are cut. */
const argumentMax = 30;

/** `DecisionSent(rm2, "aborted")` */
export function callText({ name, args = [] }: Falsehood['path'][number]): string {
  const short = args.map((text) =>
    text.length > argumentMax ? `${text.slice(0, argumentMax - 3)}...` : text,
  );
  return short.length === 0 ? name : `${name}(${short.join(', ')})`.replace(/\s+/g, ' ');
}
