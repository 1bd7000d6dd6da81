/**
 * Decides which operators are not functions of their arguments' values, and so must be inlined or
 * called by name.
 */

import {
  type Argument,
  type Definition,
  type Expr,
  isOperatorArgument,
  type Local,
  type OperatorArgument,
} from '../semantics/ir.ts';
import { argumentRank } from '../semantics/levels.ts';
import { parts } from '../semantics/walk.ts';
import { freeLocals, isCheap, isLazyFunction } from './analysis.ts';
import { type ByName, type Context, findMeaning, type Meaning } from './context.ts';
import { ranksIn } from './level-here.ts';
import { calledBy, hasEnabled, hasPart, mayBeInfinite } from './purity.ts';

/**
 * A definition that primes a parameter (`Inc(v) == v' = v + 1`) is not a function of values. It is
 * inlined, with the argument expression substituted for the parameter.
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
  if (isPrimedName(expr)) return true;
  if (!('args' in expr)) return false;
  return (
    (freeLocals(expr).size > 0 && calledBy(expr).some(primesParameter)) ||
    expr.args.some(isPrimingName)
  );
}

function isPrimedName(expr: Expr): boolean {
  if (expr.kind === 'boxAction' || expr.kind === 'angleAction')
    return freeLocals(expr.subscript).size > 0;
  return expr.kind === 'builtin' && primeNames.includes(expr.name) && freeLocals(expr).size > 0;
}

const primeNames = ["'", 'UNCHANGED'];
const hasPrimedName = hasPart(isPrimedName);
const escapesLevelCheck = hasPart((expr) => {
  if (expr.standsFor !== undefined && freeLocals(expr).size > 0) return true;
  if (expr.kind === 'let') return expr.definitions.some(({ recursive }) => recursive);
  return 'args' in expr && expr.args.some(isOperatorArgument);
});
const hasComposition = hasPart((expr) => expr.kind === 'builtin' && expr.name === '\\cdot');

/**
 * The level check rejects a recursive operator that primes a parameter, unless it does so through
 * an operator argument, a RECURSIVE in a LET, or the variable of a parametrised instance.
 */
function primesParameter(definition: Definition): boolean {
  if (!definition.recursive) return mustInline(definition);
  return hasPrimedName(definition.body()) && escapesLevelCheck(definition.body());
}

function isPrimingName(argument: Argument): boolean {
  if (argument.kind === 'operatorBuiltin') return primeNames.includes(argument.name);
  return isOperatorArgument(argument) && calledBy(argument).some(primesParameter);
}

/** The definition behind an operator argument that names a definition or a constant. */
export function definitionOf(argument: OperatorArgument): Definition | undefined {
  if (argument.kind === 'operatorDefinition') return argument.definition;
  return argument.kind === 'operatorConstant' ? argument.constant.definition : undefined;
}

/**
 * Whether a LET operator or an operator parameter may prime its arguments. An operator parameter
 * also counts if it may put them under ENABLED or in a composition.
 */
export function isPriming(meaning: Meaning | undefined): boolean {
  if (meaning?.kind === 'operator')
    return remembered(meaning, () => someReached(meaning.body, meaning.context, primesNames));
  if (meaning?.kind !== 'operatorArgument') return false;
  return remembered(meaning, () => givesPriming([meaning.argument], meaning.context));
}

/** Whether one of the arguments is an operator that may read its own arguments in other states. */
function givesPriming(args: readonly Argument[], context: Context): boolean {
  return args.filter(isOperatorArgument).some((argument) => {
    if (argument.kind === 'operatorBuiltin')
      return [...primeNames, 'ENABLED', '\\cdot'].includes(argument.name);
    if (argument.kind === 'lambda') return mayChangeState(argument.body, context);
    if (argument.kind === 'operatorLocal') {
      const meaning = findMeaning(context, argument.local);
      if (meaning?.kind !== 'operator') return meaning?.kind === 'byName' || isPriming(meaning);
      return mayChangeState(meaning.body, meaning.context);
    }
    return (
      isPrimingName(argument) ||
      calledBy(argument).some(
        (called) => called.native === undefined && hasOwnStates(called.body()),
      )
    );
  });
}

const hasOwnStates = (body: Expr): boolean => hasEnabled(body) || hasComposition(body);
const changesState = (body: Expr): boolean => primesNames(body) || hasOwnStates(body);

/** Whether the expression may read a bound name in other states than its own. */
export function mayChangeState(expr: Expr, context: Context): boolean {
  return someReached(expr, context, changesState);
}

/**
 * Whether this body or that of a LET operator that it calls passes the test, or calls a priming
 * operator parameter.
 */
function someReached(body: Expr, context: Context, test: (body: Expr) => boolean): boolean {
  const bodies = new Map([[body, context]]);
  for (const [each, defining] of bodies) {
    if (test(each)) return true;
    for (const local of freeLocals(each)) {
      const meaning = local.arity > 0 ? findMeaning(defining, local) : undefined;
      if (meaning?.kind === 'operator') bodies.set(meaning.body, meaning.context);
      else if (meaning?.kind === 'byName' || isPriming(meaning)) return true;
    }
  }
  return false;
}

interface Callee {
  readonly body: Expr;
  /** It has the LET operators that the body may call. */
  readonly context: Context;
  readonly recursive: boolean;
  /** Set for a LET operator that may prime its parameters. */
  readonly primes?: boolean;
  /** False for the parameters whose arguments are evaluated before the call. */
  readonly lazy?: readonly boolean[];
}

/**
 * The arguments that the operator may read in other states than the caller's, as
 * `Can(A) == ENABLED A` does. They cannot be passed as values. Too many are harmless.
 */
export function argumentsByName(
  callee: Callee,
  args: readonly Argument[],
  context: Context,
): ByName {
  if (args.length === 0) return [];
  const reaches = (test: (body: Expr) => boolean) => someReached(callee.body, callee.context, test);
  const mayPrime = callee.recursive
    ? reaches(hasPrimedName) && reaches(escapesLevelCheck)
    : callee.primes;
  const isAny = mayPrime || givesPriming(args, context) || reaches(hasComposition);
  if (!isAny && !reaches(hasEnabled)) return [];
  const levels = args.map((argument, i) => {
    const { level } = argumentRank(argument, ranksIn(context));
    const isOperator = isOperatorArgument(argument);
    // An instance may substitute a constant for a variable.
    if (isAny)
      return level > 0 || isOperator || argument.standsFor !== undefined ? level : undefined;
    // Under a prime, a thunk reads the next-state registers, which ENABLED reuses.
    const isLate =
      isOperator ||
      !(isCheap(argument) || (callee.lazy?.[i] === false && !mayStayLazy(argument, context)));
    return level >= (isLate && context.reading === 'next' ? 1 : 2) ? level : undefined;
  });
  return levels.some((level) => level !== undefined) ? levels : [];
}

const hasLazyFunction = hasPart((expr) => expr.kind === 'function' && isLazyFunction(expr));

/**
 * Whether the value may read variables after it was computed. A name that depends on a variable may
 * stand for one that does.
 */
function mayStayLazy(expr: Expr, context: Context): boolean {
  const ranks = ranksIn(context);
  return (
    hasLazyFunction(expr) ||
    mayBeInfinite(expr) ||
    [...freeLocals(expr)].some((local) => (ranks(local)?.level ?? 0) > 0)
  );
}

/** Operators that each call the previous one twice would make inlined code grow exponentially. */
const inlinedMax = 500;

/**
 * The context for inlining a call, or undefined if the outermost inlined call has grown too large.
 */
export function inlinedIn(context: Context): Context | undefined {
  const inlining = context.inlining ?? { left: inlinedMax };
  return inlining.left-- > 0 ? { ...context, inlining } : undefined;
}
