/**
 * Restricts the next-state relation to one action. All other branches are removed, but the
 * quantifiers that bind the action's arguments stay. So a step with unknown arguments is still one
 * formula, and the arguments range over the specification's own sets. Known arguments become
 * conditions.
 */
import type { Local } from '../semantics/ir.ts';
import { type Definition, type Expr, makeLocal, nextDefinitionId } from '../semantics/ir.ts';
import { resolveOverride } from '../semantics/override.ts';
import type { Value } from '../values/value.ts';
import { pinned, type Quantifier } from './pinned-quantifier.ts';

/** The restricted relation. Its parameters are the known arguments, in order. */
export interface Restriction {
  readonly expr: Expr;
  readonly parameters: readonly Local[];
}

/**
 * `isKnown`: for each parameter of the action, whether its value is given. Undefined if `next`
 * never takes the action.
 */
export function restricted(
  next: Expr,
  action: Definition,
  isKnown: readonly boolean[],
): Restriction | undefined {
  const { span } = action;
  const given = action.parameters.map(({ name }) => makeLocal(name, 0, span));
  const known = given.map((local, i): Expr | undefined =>
    isKnown[i] === true ? { kind: 'local', local, span } : undefined,
  );
  const expr = new Restrictor(action, narrowed(action, known)).cut(next);
  return expr === undefined
    ? undefined
    : { expr, parameters: given.filter((_, i) => isKnown[i] === true) };
}

/**
 * Like `restricted`, with the argument values substituted. This is for formulas that are evaluated
 * part by part, where a nested definition cannot see the parameters of the whole.
 */
export function restrictedToValues(
  next: Expr,
  action: Definition,
  args: readonly (Value | undefined)[],
): Expr | undefined {
  const { span } = action;
  const known = args.map((value): Expr | undefined =>
    value === undefined ? undefined : { kind: 'value', value, span },
  );
  return new Restrictor(action, narrowed(action, known)).cut(next);
}

/**
 * Like `restricted`, as a predicate over two states, for an action whose arguments are all known.
 * The result implies `next`. A quantifier that only binds an argument becomes a membership test, so
 * its set may be huge or infinite.
 */
export function restrictedPredicate(
  next: Expr,
  action: Definition,
  args: readonly Expr[],
): Expr | undefined {
  return new Restrictor(action, narrowed(action, args), (quantifier) =>
    pinned(quantifier, args),
  ).cut(next);
}

/** Like `restricted`, with another definition in place of the action's. */
export function restrictedToVariant(
  next: Expr,
  action: Definition,
  variant: Definition,
): Expr | undefined {
  return new Restrictor(action, variant).cut(next);
}

/** The action with `parameter = given` before its body, for each argument that is known. */
function narrowed(action: Definition, known: readonly (Expr | undefined)[]): Definition {
  const { span } = action;
  const conditions = action.parameters.flatMap((local, i): Expr[] => {
    const given = known[i];
    if (given === undefined) return [];
    const parameter: Expr = { kind: 'local', local, span: local.span };
    return [{ kind: 'builtin', name: '=', args: [parameter, given], span: local.span }];
  });
  if (conditions.length === 0) return action;
  const body = (): Expr => ({ kind: 'and', items: [...conditions, action.body()], span });
  return { ...action, id: nextDefinitionId(), override: undefined, body };
}

class Restrictor {
  readonly #action: Definition;
  readonly #narrowed: Definition;
  readonly #known = new Map<Definition, Definition | undefined>();
  readonly #rewrite: (quantifier: Quantifier) => Expr;

  constructor(
    action: Definition,
    narrowed: Definition,
    rewrite: (quantifier: Quantifier) => Expr = (quantifier) => quantifier,
  ) {
    this.#rewrite = rewrite;
    this.#action = action;
    this.#narrowed = narrowed;
  }

  /** Undefined where the action does not occur. */
  cut(expr: Expr): Expr | undefined {
    switch (expr.kind) {
      case 'call':
        return this.#call(expr);
      case 'or':
        return junction('or', this.#each(expr.items), expr);
      case 'and':
        return this.#and(expr, expr.items);
      case 'builtin':
        if (expr.name === '\\/') return junction('or', this.#each(expr.args), expr);
        return expr.name === '/\\' ? this.#and(expr, expr.args) : undefined;
      case 'quantifier': {
        const body = expr.quantifier === '\\E' ? this.cut(expr.body) : undefined;
        return body === undefined ? undefined : this.#rewrite({ ...expr, body });
      }
      case 'let': {
        const body = this.cut(expr.body);
        return body === undefined ? undefined : { ...expr, body };
      }
      case 'if': {
        const then = this.cut(expr.then);
        const otherwise = this.cut(expr.else);
        if (then === undefined && otherwise === undefined) return undefined;
        const never = falsehood(expr);
        // biome-ignore lint/suspicious/noThenProperty: the branch of an IF; an expression is never awaited.
        return { ...expr, then: then ?? never, else: otherwise ?? never };
      }
      case 'case':
        return this.#case(expr);
      case 'boxAction':
        // [A]_v without its stuttering: a step of the action is asked for.
        return this.cut(expr.action);
      case 'angleAction': {
        const action = this.cut(expr.action);
        return action === undefined ? undefined : { ...expr, action };
      }
      default:
        return undefined;
    }
  }

  #each(items: readonly Expr[]): readonly Expr[] {
    return items.map((item) => this.cut(item)).filter((item) => item !== undefined);
  }

  /** The conjuncts beside the one that takes the action are its guards and stay. */
  #and(expr: Expr, items: readonly Expr[]): Expr | undefined {
    const cut = items.map((item) => this.cut(item));
    if (cut.every((item) => item === undefined)) return undefined;
    return {
      kind: 'and',
      items: cut.map((item, i) => item ?? (items[i] as Expr)),
      span: expr.span,
    };
  }

  #case(expr: Extract<Expr, { kind: 'case' }>): Expr | undefined {
    const arms = expr.arms.map(({ guard, value }) => ({ guard, value: this.cut(value) }));
    const other = expr.other === undefined ? undefined : this.cut(expr.other);
    if (other === undefined && arms.every(({ value }) => value === undefined)) return undefined;
    const never = falsehood(expr);
    return {
      ...expr,
      arms: arms.map(({ guard, value }) => ({ guard, value: value ?? never })),
      other: other ?? never,
    };
  }

  #call(expr: Extract<Expr, { kind: 'call' }>): Expr | undefined {
    const definition = resolveOverride(expr.definition);
    if ('value' in definition) return undefined;
    if (definition === this.#action) return { ...expr, definition: this.#narrowed };
    const inner = this.#inside(definition);
    return inner === undefined ? undefined : { ...expr, definition: inner };
  }

  #inside(definition: Definition): Definition | undefined {
    if (definition.native !== undefined || definition.recursive) return undefined;
    if (this.#known.has(definition)) return this.#known.get(definition);
    const body = this.cut(definition.body());
    const inner =
      body === undefined
        ? undefined
        : { ...definition, id: nextDefinitionId(), override: undefined, body: () => body };
    this.#known.set(definition, inner);
    return inner;
  }
}

function junction(kind: 'or', items: readonly Expr[], { span }: Expr): Expr | undefined {
  if (items.length < 2) return items[0];
  return { kind, items, span };
}

function falsehood({ span }: Expr): Expr {
  return { kind: 'value', value: false, span };
}

/** One alternative of a relation, with the definition that labels its steps. */
interface Branch {
  readonly label: Definition;
  readonly expr: Expr;
}

/**
 * The definitions that label the relation's steps: the innermost one at the start of each branch.
 */
export function stepDefinitions(next: Expr): readonly Definition[] {
  return [...new Set(stepBranches(next).map(({ label }) => label))];
}

/** The branches of the relation that have a label. */
export function stepBranches(next: Expr): readonly Branch[] {
  const found: Branch[] = [];
  const visit = (expr: Expr, name: Definition | undefined): void => {
    switch (expr.kind) {
      case 'call': {
        const definition = resolveOverride(expr.definition);
        if ('value' in definition) return;
        if (definition.native !== undefined || definition.recursive) return note(name, expr);
        return visit(definition.body(), definition);
      }
      case 'or':
        return expr.items.forEach((item) => {
          visit(item, name);
        });
      case 'quantifier':
        return expr.quantifier === '\\E' ? visit(expr.body, name) : note(name, expr);
      case 'let':
        return visit(expr.body, name);
      case 'boxAction':
      case 'angleAction':
        return visit(expr.action, name);
      case 'and': {
        const labelled = expr.items.find(hasLabel);
        return labelled === undefined ? note(name, expr) : visit(labelled, name);
      }
      case 'builtin':
        if (expr.name !== '\\/') return note(name, expr);
        return expr.args.forEach((item) => {
          visit(item, name);
        });
      default:
        return note(name, expr);
    }
  };
  const note = (label: Definition | undefined, expr: Expr): void => {
    if (label !== undefined) found.push({ label, expr });
  };
  visit(next, undefined);
  return found;
}

/** Whether a conjunct calls the action that labels its conjunction (alternatives.ts). */
function hasLabel(expr: Expr): boolean {
  if (expr.kind === 'and') return expr.items.some(hasLabel);
  if (expr.kind === 'let' || expr.kind === 'quantifier') return hasLabel(expr.body);
  return expr.kind === 'call' && expr.isLabel === true;
}
