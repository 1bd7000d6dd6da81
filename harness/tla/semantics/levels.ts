/**
 * Computes expression levels (Specifying Systems, 17.2): 0 constant, 1 state, 2 action, 3 temporal.
 * Unused parts do not count: a LET definition contributes only where it is referenced, and an
 * argument only if the operator uses the parameter.
 */
import type { Argument, Definition, Expr, LetDefinition, Level, Local } from './ir.ts';
import { resolveOverride } from './override.ts';
import { parts } from './walk.ts';

/** A name's level, and for an operator the parameters that raise it (`undefined`: any may). */
export interface Rank {
  readonly level: Level;
  readonly raising?: readonly boolean[] | undefined;
}

/**
 * The ranks of the names bound around an expression, or `undefined` for those that count as
 * constants.
 */
export type Ranks = (local: Local) => Rank | undefined;

const constants: Ranks = () => undefined;

/** The state of one traversal, which detects cycles among recursive definitions. */
interface Visit {
  /** The definitions whose levels are being computed, each with its depth on the stack. */
  readonly running: Map<Definition, number>;
  /**
   * The least depth of a running definition that was reached again. Levels computed below it are
   * not final.
   */
  earliest: number;
}

const newVisit = (): Visit => ({ running: new Map(), earliest: Number.POSITIVE_INFINITY });

export function levelOf(expr: Expr, ranks: Ranks = constants): Level {
  return exprLevel(newVisit(), expr, ranks);
}

/** The level of a definition's body, with its parameters counted as constants. */
export function definitionLevel(definition: Definition): Level {
  return bodyLevel(newVisit(), definition);
}

/** The rank of a parameter that is bound to this argument. */
export function argumentRank(argument: Argument, ranks: Ranks): Rank {
  return rankOfArgument(newVisit(), argument, ranks);
}

/** The ranks in the scope of a LET's definitions. */
export function ranksInLet(definitions: readonly LetDefinition[], outside: Ranks): Ranks {
  return letRanks(newVisit(), definitions, outside);
}

function exprLevel(visit: Visit, expr: Expr, ranks: Ranks): Level {
  switch (expr.kind) {
    case 'value':
      return 0;
    case 'local':
      return ranks(expr.local)?.level ?? 0;
    case 'variable':
      return 1;
    case 'builtin':
      return builtinLevel(visit, expr, ranks);
    case 'call':
      return appliedLevel(visit, definitionRank(visit, expr.definition), expr.args, ranks);
    case 'constant': {
      const { definition } = expr.constant;
      return appliedLevel(
        visit,
        definition === undefined ? undefined : definitionRank(visit, definition),
        expr.args,
        ranks,
      );
    }
    case 'callLocal':
      return appliedLevel(visit, ranks(expr.local), expr.args, ranks);
    case 'boxAction':
    case 'angleAction':
      return 2;
    case 'fairness':
      return 3;
    case 'temporalQuantifier':
      return expr.quantifier === '\\AA' || expr.quantifier === '\\EE'
        ? 3
        : partsLevel(visit, expr, ranks);
    case 'let':
      return exprLevel(visit, expr.body, letRanks(visit, expr.definitions, ranks));
    default:
      return partsLevel(visit, expr, ranks);
  }
}

function builtinLevel(visit: Visit, expr: Extract<Expr, { kind: 'builtin' }>, ranks: Ranks): Level {
  switch (expr.name) {
    // A parameter may stand for a variable: `Put(v, e) == v' = e` is an action.
    case "'":
    case 'UNCHANGED':
      return partsLevel(visit, expr, ranks) === 0 && !expr.args.some(mentionsAnyName) ? 0 : 2;
    // In TLC, ENABLED is state-level whatever its operand.
    case 'ENABLED':
      return 1;
    case '[]':
    case '<>':
    case '~>':
    case '-+->':
      return 3;
    case '\\cdot':
      return 2;
    default:
      return partsLevel(visit, expr, ranks);
  }
}

/**
 * Whether the expression mentions a bound name or an instance's variable, even one that a constant
 * is substituted for.
 */
function mentionsAnyName(expr: Expr): boolean {
  if (expr.kind === 'local' || expr.kind === 'callLocal' || expr.standsFor !== undefined)
    return true;
  if ('args' in expr && expr.args.some(({ kind }) => kind === 'operatorLocal')) return true;
  return parts(expr).some(mentionsAnyName);
}

function highest(a: Level, b: Level): Level {
  return a > b ? a : b;
}

function partsLevel(visit: Visit, expr: Expr, ranks: Ranks): Level {
  let level: Level = 0;
  for (const part of parts(expr)) level = highest(level, exprLevel(visit, part, ranks));
  return level;
}

/** The level of an operator applied to arguments. Only arguments that it uses count. */
function appliedLevel(
  visit: Visit,
  rank: Rank | undefined,
  args: readonly Argument[],
  ranks: Ranks,
): Level {
  let level: Level = rank?.level ?? 0;
  for (const [i, argument] of args.entries()) {
    if (level === 3) break;
    if (rank?.raising?.[i] !== false)
      level = highest(level, rankOfArgument(visit, argument, ranks).level);
  }
  return level;
}

/** See `argumentRank`. */
function rankOfArgument(visit: Visit, argument: Argument, ranks: Ranks): Rank {
  switch (argument.kind) {
    case 'operatorDefinition': {
      const { level, raising } = definitionRank(visit, argument.definition);
      const { leading } = argument;
      return {
        level: appliedLevel(visit, { level, raising }, leading, ranks),
        raising: raising?.slice(leading.length),
      };
    }
    case 'lambda':
      return operatorRank(visit, argument, ranks);
    case 'operatorConstant': {
      const { definition } = argument.constant;
      return definition === undefined ? { level: 0 } : definitionRank(visit, definition);
    }
    case 'operatorLocal':
      return ranks(argument.local) ?? { level: 0 };
    case 'operatorBuiltin':
      if (["'", 'UNCHANGED', '\\cdot'].includes(argument.name)) return { level: 2 };
      if (argument.name === 'ENABLED') return { level: 1, raising: [false] };
      return { level: ['[]', '<>', '~>', '-+->'].includes(argument.name) ? 3 : 0 };
    default:
      return { level: exprLevel(visit, argument, ranks) };
  }
}

interface Operator {
  readonly parameters: readonly Local[];
  readonly body: Expr;
}

function operatorRank(visit: Visit, { parameters, body }: Operator, ranks: Ranks): Rank {
  const level = exprLevel(visit, body, ranks);
  return level === 3 || parameters.length === 0
    ? { level }
    : { level, raising: raisingOf(visit, parameters, body) };
}

/** Keyed by the operator's body. */
const raisingParameters = new WeakMap<Expr, readonly boolean[] | undefined>();

/**
 * For each parameter, whether a temporal argument makes the operator temporal. All arguments of
 * outer operators count.
 */
function raisingOf(
  visit: Visit,
  parameters: readonly Local[],
  body: Expr,
): readonly boolean[] | undefined {
  if (!raisingParameters.has(body)) {
    // During a recursive visit, every parameter counts as raising.
    raisingParameters.set(body, undefined);
    const raises = (parameter: Local): boolean =>
      exprLevel(visit, body, (local) => (local === parameter ? { level: 3 } : undefined)) === 3;
    raisingParameters.set(body, parameters.map(raises));
  }
  return raisingParameters.get(body);
}

/** See `ranksInLet`. A recursive reference counts as a constant. */
function letRanks(visit: Visit, definitions: readonly LetDefinition[], outside: Ranks): Ranks {
  const known = new Map<Local, Rank>();
  const unfinished: Rank = { level: 0 };
  const running: Local[] = [];
  const reread = new Set<Local>();
  const inside: Ranks = (local) => {
    const rank = known.get(local);
    if (rank === unfinished && local !== running.at(-1)) reread.add(local);
    if (rank !== undefined) return rank;
    const definition = definitions.find((each) => each.local === local);
    if (definition === undefined) return outside(local);
    const { size } = known.set(local, unfinished);
    running.push(local);
    const found = operatorRank(visit, definition, inside);
    running.pop();
    // The ranks that were computed meanwhile may rest on the unfinished one.
    if (found.level > 0 && reread.has(local))
      for (const later of [...known.keys()].slice(size)) known.delete(later);
    known.set(local, found);
    return found;
  };
  return inside;
}

/**
 * A recursive reference to a running definition counts as level 0, because recursion adds nothing.
 * Only the definition at which the cycle was entered may cache its level: the others have not yet
 * seen the whole cycle.
 */
function bodyLevel(visit: Visit, called: Definition): Level {
  const definition = resolveOverride(called);
  if ('value' in definition) return 0;
  if (definition.level !== undefined) return definition.level;
  const known = visit.running.get(definition);
  if (known !== undefined) {
    visit.earliest = Math.min(visit.earliest, known);
    return 0;
  }
  const began = visit.running.size;
  const outside = visit.earliest;
  visit.earliest = Number.POSITIVE_INFINITY;
  visit.running.set(definition, began);
  const level = exprLevel(visit, definition.body(), constants);
  visit.running.delete(definition);
  if (visit.earliest >= began) {
    definition.level = level;
    visit.earliest = outside;
  } else visit.earliest = Math.min(visit.earliest, outside);
  return level;
}

function definitionRank(visit: Visit, called: Definition): Rank {
  const level = bodyLevel(visit, called);
  const definition = resolveOverride(called);
  if ('value' in definition || definition.native !== undefined || level === 3) return { level };
  const { parameters, recursive } = definition;
  if (parameters.length === 0 || recursive) return { level };
  return { level, raising: raisingOf(visit, parameters, definition.body()) };
}
