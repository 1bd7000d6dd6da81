/**
 * Summarises a next-state relation, construct by construct. A construct that is not understood
 * counts as assigning every variable that it may prime, because a false alarm is worse than a miss.
 */
import { type Expr, isOperatorArgument, type Variable } from '../semantics/ir.ts';
import { resolveOverride } from '../semantics/override.ts';
import { parts } from '../semantics/walk.ts';
import {
  allOf,
  anyOf,
  type Branch,
  type Conflict,
  conflictsAmong,
  dead,
  type Effect,
  leaf,
  type Summary,
} from './summary.ts';
import {
  Budget,
  listedVariables,
  type Names,
  noNames,
  primedVariables,
  testsFixedArgument,
  unfold,
} from './unfold.ts';

interface Context {
  readonly names: Names;
  readonly action: string;
  /** Set while the expression is still the whole body of the action. */
  readonly whole?: Branch | undefined;
}

/** For these built-in operators, the argument that decides whether a step is possible. */
const decidingArgument: ReadonlyMap<string, number> = new Map([
  ['Assert', 0],
  ['Print', 1],
]);

function operatorOf(expr: Expr): string {
  if (expr.kind === 'builtin') return expr.name;
  return expr.kind === 'and' ? '/\\' : expr.kind === 'or' ? '\\/' : expr.kind;
}

/** The operands of `a /\ b /\ c`, however it is nested. */
function flattened(expr: Expr, operator: string): readonly Expr[] {
  if (operatorOf(expr) !== operator) return [expr];
  return parts(expr).flatMap((part) => flattened(part, operator));
}

/** `x' = e`, `x' \in S` or `UNCHANGED x`. */
function isAssignment(expr: Expr): boolean {
  const [left] = parts(expr);
  const isRelation = ['=', '\\in'].includes(operatorOf(expr));
  return operatorOf(expr) === 'UNCHANGED' || (isRelation && operatorOf(left as Expr) === "'");
}

export class Scanner {
  /** The conflicts found so far, each with the conjunction in which its two parts meet. */
  readonly conflicts: (Conflict & { readonly action: string })[] = [];
  readonly #variables: readonly Variable[];
  readonly #budget = new Budget();
  readonly #mayBeAbstract: boolean;

  /** `mayBeAbstract`: a constraint on the next state counts as assigning every variable. */
  constructor(variables: readonly Variable[], mayBeAbstract: boolean) {
    this.#mayBeAbstract = mayBeAbstract;
    this.#variables = variables;
  }

  /** Throws TooLarge. */
  scan(expr: Expr, context: Context = { names: noNames, action: 'Next' }): Summary {
    this.#budget.spend();
    const { names, action } = context;
    const branch = context.whole ?? { action, span: expr.span, isWhole: false };
    const operator = operatorOf(expr);
    if (operator === '/\\') return this.#conjunction(flattened(expr, operator), context, branch);
    if (operator === '\\/' || expr.kind === 'if' || expr.kind === 'case')
      return this.#alternatives(expr, context, branch);
    if (expr.kind === 'quantifier' && expr.quantifier === '\\E')
      return this.scan(expr.body, context);
    const inner = unfold(expr, names);
    if (inner === undefined) return this.#atom(expr, context, branch);
    if (inner.definition === undefined)
      return this.scan(inner.body, { ...context, names: inner.names });
    const { name, span } = inner.definition;
    const whole = { action: name, span, isWhole: true };
    const summary = this.scan(inner.body, { names: inner.names, action: name, whole });
    return { ...summary, isNamed: true };
  }

  #conjunction(items: readonly Expr[], context: Context, branch: Branch): Summary {
    if (items.length === 1) return this.scan(items[0] as Expr, { ...context, whole: branch });
    const known = this.conflicts.length;
    const conjuncts = items.map((item) => this.scan(item, { ...context, whole: undefined }));
    const summary = allOf(conjuncts, branch);
    // An action that is switched off with FALSE has no mistakes.
    if (summary.isDead) this.conflicts.length = known;
    for (const conflict of conflictsAmong(conjuncts))
      this.conflicts.push({ ...conflict, action: context.action });
    return summary;
  }

  #alternatives(expr: Expr, { names, action }: Context, branch: Branch): Summary {
    const { conditions, alternatives } = choiceOf(expr);
    const summaries = alternatives.map((item) => this.scan(item, { names, action }));
    const isChosen = conditions.some((item) => testsFixedArgument(item, names, this.#budget));
    const isDisjunction = operatorOf(expr) === '\\/';
    return anyOf(summaries, branch, isChosen ? 'chosen' : isDisjunction ? 'actions' : 'cases');
  }

  #atom(expr: Expr, context: Context, branch: Branch): Summary {
    const { names, action } = context;
    if (this.#isDeadEnd(expr, context)) return dead(branch);
    const primed = primedVariables(expr, names, this.#budget) ?? this.#variables;
    const isAbstract = this.#mayBeAbstract && primed.length > 0 && !isAssignment(expr);
    const summary = leaf(branch, isAbstract ? this.#variables : primed);
    if (expr.kind !== 'builtin') return summary;
    const listed = (part: Expr | undefined): readonly Variable[] =>
      (part && listedVariables(part, names, this.#budget)) ?? [];
    const effect: Effect = { action, span: expr.span, isWhole: false, isCertain: true };
    const [left, right] = expr.args;
    if (expr.name === 'UNCHANGED')
      return { ...summary, unchanged: new Map(listed(left).map((each) => [each, effect])) };
    if (expr.name !== '=' || left === undefined) return summary;
    const isPrimed = operatorOf(left) === "'";
    const [target, ...others] = listed(isPrimed ? parts(left)[0] : left);
    if (target === undefined || others.length > 0) return summary;
    if (!isPrimed) {
      const tests = new Map([[target, expr.span]]);
      return { ...leaf({ ...branch, tests }, [...summary.primed]), tests };
    }
    const isCopy = listed(right)[0] === target;
    return isCopy ? summary : { ...summary, changed: new Map([[target, effect]]) };
  }

  /** FALSE, `Assert(FALSE, ...)`, or a value such as a string, which stops the search. */
  #isDeadEnd(expr: Expr, context: Context): boolean {
    if (expr.kind === 'value') return expr.value !== true;
    if (expr.kind !== 'call') return false;
    const called = resolveOverride(expr.definition);
    if ('value' in called) return called.value !== true;
    const argument = called.native && expr.args[decidingArgument.get(called.name) ?? -1];
    if (argument === undefined || isOperatorArgument(argument)) return false;
    return this.scan(argument, context).isDead === true;
  }
}

/** The alternatives of an IF, a CASE or a disjunction, and the conditions that select them. */
function choiceOf(expr: Expr): Record<'conditions' | 'alternatives', readonly Expr[]> {
  if (expr.kind === 'if')
    return { conditions: [expr.condition], alternatives: [expr.then, expr.else] };
  if (expr.kind === 'case') {
    const values = expr.arms.map(({ value }) => value);
    const alternatives = expr.other === undefined ? values : [...values, expr.other];
    return { conditions: expr.arms.map(({ guard }) => guard), alternatives };
  }
  const alternatives = flattened(expr, '\\/');
  const conjunctions = alternatives.filter((item) => operatorOf(item) === '/\\');
  return { conditions: conjunctions.map((item) => parts(item)[0] as Expr), alternatives };
}
