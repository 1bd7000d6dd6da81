/**
 * Divides a next-state relation into its alternatives, each labelled by the named disjunct that it
 * takes. TLC labels a step by the last definition before the first conjunction, so it calls every
 * step of `Next == Running /\ (A \/ B)` a step of `Next`. Here they are steps of `A` and of `B`.
 *
 * A helper such as `Reply` must not become a label, because it would hide the action that calls it.
 * So below a conjunction in an action, a definition counts only if no other one calls it too.
 */
import type { Definition, Expr } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { parts } from '../semantics/walk.ts';
import { operandsOf, plainDefinition, withBody } from './relation-variant.ts';

export interface Alternative {
  /** The relation without its other alternatives. */
  readonly expr: Expr;
  /** The definitions on the way to the alternative, outermost first. The last is its label. */
  readonly definitions: readonly Definition[];
  /** Whether the label lies below a conjunction. */
  readonly isBelowConjunction: boolean;
}

interface Position {
  readonly isDisjunct: boolean;
  /** Whether the expression is in the text of Next itself, whose name is the worst label. */
  readonly isInRoot: boolean;
}

/** The same steps, with the labels of their alternatives. */
export function withLabelledAlternatives(next: Expr): Expr {
  const all = alternativesOf(next);
  if (!all.some(({ isBelowConjunction }) => isBelowConjunction)) return next;
  return { kind: 'or', items: all.map(({ expr }) => expr), span: next.span };
}

/** `finish` may rewrite the definition that labels an alternative. */
export function alternativesOf(
  next: Expr,
  finish: (label: Definition) => Definition = (label) => label,
): readonly Alternative[] {
  const callers = callersIn(next);

  const split = (expr: Expr, { isDisjunct, isInRoot }: Position): readonly Alternative[] => {
    const whole = [{ expr, definitions: [], isBelowConjunction: false }];
    if (levelOf(expr) < 2) return whole;
    const disjuncts = operandsOf(expr, 'or');
    if (disjuncts !== undefined)
      return disjuncts.flatMap((item) => split(item, { isDisjunct: true, isInRoot }));
    if (expr.kind === 'let' || (expr.kind === 'quantifier' && expr.quantifier === '\\E'))
      return split(expr.body, { isDisjunct, isInRoot }).map((one) => ({
        ...one,
        expr: { ...expr, body: one.expr },
      }));
    if (expr.kind === 'call') return splitCall(expr) ?? whole;
    return splitConjunction(expr, { isDisjunct, isInRoot }) ?? whole;
  };

  const splitCall = (call: Extract<Expr, { kind: 'call' }>): readonly Alternative[] | undefined => {
    const called = plainDefinition(call);
    if (called === undefined) return undefined;
    const inner = split(called.body(), { isDisjunct: false, isInRoot: call === next });
    if (inner.every(({ definitions }) => definitions.length === 0)) {
      const expr = { ...call, definition: finish(called), isLabel: true } as const;
      return [{ expr, definitions: [called], isBelowConjunction: false }];
    }
    return inner.map((one) => {
      const part = withBody(called, one.expr);
      const definition = one.definitions.length === 0 ? finish(part) : part;
      const definitions = [called, ...one.definitions];
      return { ...one, expr: { ...call, definition, isLabel: true }, definitions };
    });
  };

  const splitConjunction = (
    expr: Expr,
    { isDisjunct, isInRoot }: Position,
  ): Alternative[] | undefined => {
    const items = conjunctsOf(expr);
    if (items.length < 2) return undefined;
    const actions = items.filter((item) => levelOf(item) === 2 && !isUnchanged(item));
    const candidates = actions.map((action) => {
      const inner = split(action, { isDisjunct: false, isInRoot });
      const labels = new Set(inner.flatMap(({ definitions }) => definitions.slice(-1)));
      const calls = inner.flatMap(({ definitions: [first] }) =>
        first === undefined ? [] : [callers.get(first) ?? []],
      );
      const isChoice =
        labels.size > 1 && (isInRoot || calls.every((each) => new Set(each).size === 1));
      return { action, inner, isChoice, isCalledOnce: calls[0]?.length === 1 };
    });
    // A disjunct such as `m.type = "Vote" /\ CountVote(m) /\ last' = "vote"` only wraps its action.
    const wrapped = isDisjunct && candidates[0]?.isCalledOnce ? candidates[0] : undefined;
    const chosen = candidates.find(({ isChoice }) => isChoice) ?? wrapped;
    return chosen?.inner.map(({ expr: part, definitions }) => ({
      expr: { kind: 'and', items: items.with(items.indexOf(chosen.action), part), span: expr.span },
      definitions,
      isBelowConjunction: true,
    }));
  };

  return split(next, { isDisjunct: false, isInRoot: true });
}

function conjunctsOf(expr: Expr): readonly Expr[] {
  return operandsOf(expr, 'and')?.flatMap(conjunctsOf) ?? [expr];
}

function isUnchanged(expr: Expr): boolean {
  return expr.kind === 'builtin' && expr.name === 'UNCHANGED';
}

type Callers = ReadonlyMap<Definition, readonly (Definition | undefined)[]>;

/** For each action that the relation calls, the calling definition of each call. */
function callersIn(next: Expr): Callers {
  const callers = new Map<Definition, (Definition | undefined)[]>();
  const visit = (expr: Expr, caller: Definition | undefined): void => {
    for (const part of parts(expr)) visit(part, caller);
    const called = expr.kind === 'call' ? plainDefinition(expr) : undefined;
    if (called === undefined || levelOf(expr) < 2) return;
    const earlier = callers.get(called);
    callers.set(called, [...(earlier ?? []), caller]);
    if (earlier === undefined) visit(called.body(), called);
  };
  visit(next, undefined);
  return callers;
}
