/**
 * Decomposes SPECIFICATION and PROPERTY formulas into initial predicates, step formulas, invariants
 * and other temporal formulas. It unfolds definitions, LET names and parameters, and evaluates
 * nothing.
 */
import type { Span } from '../syntax/ast.ts';
import { type Expr, isOperatorArgument, type LetDefinition } from './ir.ts';
import { levelOf, type Ranks, ranksInLet } from './levels.ts';
import { resolveOverride } from './override.ts';
import { parts as partsOf } from './walk.ts';

/** `[]P`, where P is state-level. */
export interface Invariant {
  readonly expr: Expr;
  /**
   * Whether TLC also treats it as an invariant: it is not inside a LET or an operator with
   * arguments, and contains no temporal LET.
   */
  readonly isPlain: boolean;
  /** The span of the whole formula. */
  readonly span: Span;
}

export interface TemporalParts {
  readonly initial: Expr[];
  readonly invariants: Invariant[];
  /** `[][A]_v`: A generates steps, and [A]_v checks them. */
  readonly steps: { action: Expr; whole: Expr }[];
  /** Fairness and liveness. */
  readonly temporal: Expr[];
}

/** The context of a subformula. */
interface Enclosing {
  /** The enclosing LETs, including those that bind arguments, innermost first. */
  readonly lets: readonly (readonly LetDefinition[])[];
  readonly ranks: Ranks;
  /** Puts a part back into those LETs, and into the enclosing quantifiers. */
  whole(part: Expr): Expr;
}

/**
 * Decomposes a conjunction of temporal formulas. `looksEverywhere` also unfolds LETs and operators
 * with arguments. Without it they count as temporal as a whole, even if they have state-level
 * conjuncts. `entersForAll` reads `\A x \in S : []F` as `[](\A x \in S : F)` if S is constant. A
 * step's `action` then has no meaning.
 */
export function takeApart(
  formula: Expr,
  looksEverywhere = true,
  entersForAll = false,
): TemporalParts {
  const parts: TemporalParts = { initial: [], invariants: [], steps: [], temporal: [] };
  const visit = (expr: Expr, enclosing: Enclosing): void => {
    const level = levelOf(expr, enclosing.ranks);
    const { whole } = enclosing;
    const isClosed = !looksEverywhere && hasNamesOfItsOwn(expr);
    const inside = level <= 1 || isClosed ? undefined : enter(expr, enclosing);
    const isState = level <= 1 && (looksEverywhere || !definesHigher(expr, 3));
    const conjuncts = itemsOfConjunction(expr);
    if (isState) parts.initial.push(whole(expr));
    else if (conjuncts !== undefined) for (const item of conjuncts) visit(item, enclosing);
    else if (entersForAll && expr.kind === 'quantifier' && isConstantForAll(expr, enclosing))
      visit(expr.body, { ...enclosing, whole: (body) => whole({ ...expr, body }) });
    else if (inside !== undefined) visit(inside.body, inside.enclosing);
    else if (expr.kind === 'builtin' && expr.name === '[]') addAlways(expr, enclosing, parts);
    else parts.temporal.push(whole(expr));
  };
  visit(formula, { lets: [], ranks: () => undefined, whole: (part) => part });
  return parts;
}

/** The conjuncts of a bulleted list or of an infix conjunction. Undefined for other formulas. */
function itemsOfConjunction(expr: Expr): readonly Expr[] | undefined {
  if (expr.kind === 'and') return expr.items;
  return expr.kind === 'builtin' && expr.name === '/\\' ? expr.args : undefined;
}

/** Adds `[]F` as a step if F is `[A]_v`, and as an invariant if F is a state predicate. */
function addAlways(
  always: Extract<Expr, { kind: 'builtin' }>,
  enclosing: Enclosing,
  parts: TemporalParts,
): void {
  const { whole } = enclosing;
  const [inner] = always.args as readonly [Expr];
  if (inner.kind === 'boxAction')
    parts.steps.push({ action: whole(inner.action), whole: whole(inner) });
  else if (levelOf(inner, enclosing.ranks) <= 1)
    parts.invariants.push({
      expr: whole(inner),
      span: always.span,
      isPlain: enclosing.lets.length === 0 && !definesHigher(inner, 2),
    });
  else parts.temporal.push(whole(always));
}

function hasNamesOfItsOwn(expr: Expr): boolean {
  return expr.kind === 'let' || (expr.kind === 'call' && expr.args.length > 0);
}

function isConstantForAll(
  { quantifier, bindings }: Extract<Expr, { kind: 'quantifier' }>,
  { ranks }: Enclosing,
): boolean {
  return quantifier === '\\A' && bindings.every(({ set }) => levelOf(set, ranks) === 0);
}

function within(
  definitions: readonly LetDefinition[],
  { lets, ranks, whole }: Enclosing,
): Enclosing {
  return {
    lets: [definitions, ...lets],
    ranks: ranksInLet(definitions, ranks),
    whole: (body) => whole({ kind: 'let', definitions, body, span: body.span }),
  };
}

/** Unfolds a definition, a LET or a LET name into its body and that body's context. */
function enter(
  expr: Expr,
  enclosing: Enclosing,
): { readonly body: Expr; readonly enclosing: Enclosing } | undefined {
  switch (expr.kind) {
    case 'let':
      return { body: expr.body, enclosing: within(expr.definitions, enclosing) };
    case 'local':
    case 'callLocal': {
      const found = enclosing.lets.flat().find(({ local }) => local === expr.local);
      if (found === undefined || found.recursive) return undefined;
      return applied(
        found.parameters,
        expr.kind === 'local' ? [] : expr.args,
        found.body,
        enclosing,
      );
    }
    case 'call': {
      const definition = resolveOverride(expr.definition);
      if ('value' in definition || definition.native !== undefined || definition.recursive)
        return undefined;
      return applied(definition.parameters, expr.args, definition.body(), enclosing);
    }
    default:
      return undefined;
  }
}

function applied(
  parameters: LetDefinition['parameters'],
  args: Extract<Expr, { kind: 'call' }>['args'],
  body: Expr,
  enclosing: Enclosing,
): { readonly body: Expr; readonly enclosing: Enclosing } | undefined {
  if (args.some(isOperatorArgument)) return undefined;
  if (parameters.length === 0) return { body, enclosing };
  const filled = parameters.map(
    (local, i): LetDefinition => ({
      local,
      parameters: [],
      recursive: false,
      body: args[i] as Expr,
    }),
  );
  return { body, enclosing: within(filled, enclosing) };
}

/**
 * Whether a LET in it defines an action or a temporal formula. TLC counts such definitions even if
 * they are unused.
 */
function definesHigher(expr: Expr, least: 2 | 3, met = new Set<unknown>()): boolean {
  if (expr.kind === 'builtin' && expr.name === 'ENABLED') return false;
  if (expr.kind === 'let' && expr.definitions.some(({ body }) => levelOf(body) >= least))
    return true;
  if (expr.kind === 'call' && expr.definition.native === undefined && !met.has(expr.definition)) {
    met.add(expr.definition);
    if (definesHigher(expr.definition.body(), least, met)) return true;
  }
  return partsOf(expr).some((part) => definesHigher(part, least, met));
}
