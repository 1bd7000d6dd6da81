/** Decides which operators are not functions of their arguments' values, and so must be inlined. */

import {
  type Argument,
  type Definition,
  type Expr,
  isOperatorArgument,
  type Local,
  type OperatorArgument,
} from '../semantics/ir.ts';
import { argumentRank } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import { parts } from '../semantics/walk.ts';
import { freeLocals } from './analysis.ts';
import { type Context, findMeaning, type Meaning } from './context.ts';
import { ranksIn } from './level-here.ts';
import { calledBy, hasEnabled } from './purity.ts';

/**
 * A definition that primes a parameter (`Inc(v) == v' = v + 1`) is not a function of values. It is inlined, with the
 * argument expression substituted for the parameter.
 */
export function mustInline(definition: Definition): boolean {
  if (definition.parameters.length === 0 || definition.recursive) return false;
  if (definition.native !== undefined) return false;
  return remembered(definition, () => {
    const body = definition.body();
    return definition.parameters.some((parameter) => primes(body, parameter));
  });
}

/** Cached, because every call site needs the answer. */
const answers = new WeakMap<Definition | Meaning | Expr, boolean>();

function remembered(about: Definition | Meaning | Expr, compute: () => boolean): boolean {
  const known = answers.get(about);
  if (known !== undefined) return known;
  const answer = compute();
  answers.set(about, answer);
  return answer;
}

function primes(expr: Expr, local: Local): boolean {
  if (!freeLocals(expr).has(local)) return false;
  // Inside a LET or an operator argument, the parameter may be primed under another name.
  const isPassedOn = 'args' in expr && (expr.args as readonly Argument[]).some(isOperatorArgument);
  if (expr.kind === 'let' || isPassedOn) return primesNames(expr);
  return primesHere(expr) || parts(expr).some((part) => primes(part, local));
}

/** Whether the expression primes anything that mentions a bound name. */
function primesNames(expr: Expr): boolean {
  return remembered(expr, () => primesHere(expr) || parts(expr).some(primesNames));
}

function primesHere(expr: Expr): boolean {
  switch (expr.kind) {
    case 'builtin':
      return (expr.name === "'" || expr.name === 'UNCHANGED') && freeLocals(expr).size > 0;
    case 'boxAction':
    case 'angleAction':
      return freeLocals(expr.subscript).size > 0;
    case 'call':
      return (
        (freeLocals(expr).size > 0 && isInlined(expr.definition)) || expr.args.some(isInlinedName)
      );
    case 'callLocal':
      return expr.args.some(isInlinedName);
    default:
      return false;
  }
}

function isInlined(called: Definition): boolean {
  const definition = resolveOverride(called);
  return !('value' in definition) && mustInline(definition);
}

function isInlinedName(argument: Argument): boolean {
  const definition = isOperatorArgument(argument) ? definitionOf(argument) : undefined;
  return definition !== undefined && isInlined(definition);
}

/** The definition behind an operator argument that names a definition or a constant. */
export function definitionOf(argument: OperatorArgument): Definition | undefined {
  if (argument.kind === 'operatorDefinition') return argument.definition;
  return argument.kind === 'operatorConstant' ? argument.constant.definition : undefined;
}

/** Whether a LET operator or an operator parameter may prime its arguments. */
export function isPriming(meaning: Meaning | undefined): boolean {
  if (meaning?.kind === 'operator')
    return !meaning.recursive && remembered(meaning, () => primesIn(meaning.body, meaning.context));
  if (meaning?.kind !== 'operatorArgument') return false;
  return remembered(meaning, () => givesPriming([meaning.argument], meaning.context));
}

/** Whether one of the arguments is an operator that may prime its own arguments. */
export function givesPriming(args: readonly Argument[], context: Context): boolean {
  return args.some((argument) => {
    if (argument.kind === 'lambda') return primesIn(argument.body, context);
    if (argument.kind === 'operatorLocal') return isPriming(findMeaning(context, argument.local));
    return isInlinedName(argument);
  });
}

/** Like `primesNames`, but also looks through the local operators in scope. */
function primesIn(body: Expr, context: Context): boolean {
  if (primesNames(body)) return true;
  return [...freeLocals(body)].some((local) => isPriming(findMeaning(context, local)));
}

interface Callee {
  readonly parameters: readonly Local[];
  readonly body: Expr;
  /** It has the LET operators that the body may call. */
  readonly context: Context;
}

/**
 * The action-level arguments that the operator may use under ENABLED, as `Can(A) == ENABLED A` does. There they refer to
 * another next state, so they cannot be passed as values.
 */
export function argumentsForEnabled(
  callee: Callee,
  args: readonly Argument[],
  context: Context,
): readonly Argument[] {
  if (args.length === 0 || !usesEnabled(callee)) return [];
  return args.filter(
    (argument, i) =>
      argumentRank(argument, ranksIn(context)).level === 2 && entersEnabled(callee, i, new Set()),
  );
}

function usesEnabled({ body, context }: Pick<Callee, 'body' | 'context'>): boolean {
  const bodies = new Set([body]);
  for (const each of bodies) {
    if (hasEnabled(each)) return true;
    for (const local of freeLocals(each)) {
      const meaning = findMeaning(context, local);
      if (meaning?.kind === 'operator') bodies.add(meaning.body);
    }
  }
  return false;
}

/** Whether this parameter may occur under an ENABLED. `seen` has the parameters that were followed already. */
function entersEnabled(
  { parameters, body, context }: Callee,
  index: number,
  seen: Set<Local>,
): boolean {
  const local = parameters[index];
  if (local === undefined || seen.has(local)) return false;
  seen.add(local);
  const enters = (expr: Expr): boolean => {
    if (!freeLocals(expr).has(local)) return false;
    if (expr.kind === 'builtin' && expr.name === 'ENABLED') return true;
    const args: readonly Argument[] = 'args' in expr ? expr.args : [];
    // Here the parameter may get another name.
    if (expr.kind === 'let' || args.some(isOperatorArgument))
      return usesEnabled({ body: expr, context });
    const callee = calleeOf(expr, context);
    const isPassed = (argument: Argument, i: number): boolean =>
      callee !== undefined &&
      freeLocals(argument as Expr).has(local) &&
      entersEnabled(callee, i, seen);
    return args.some(isPassed) || parts(expr).some(enters);
  };
  return enters(body);
}

function calleeOf(expr: Expr, context: Context): Callee | undefined {
  const meaning = expr.kind === 'callLocal' ? findMeaning(context, expr.local) : undefined;
  if (meaning?.kind === 'operator') return meaning;
  const [definition] = calledBy(expr);
  if (definition === undefined || definition.native !== undefined) return undefined;
  return { parameters: definition.parameters, body: definition.body(), context };
}
