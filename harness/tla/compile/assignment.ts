/** Compiles the conjuncts that do not branch: assignments to a variable, and tests. */
import type { Expr } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import {
  type Assignment,
  type Context,
  type Continuation,
  fail,
  forget,
  meaningOf,
  type Path,
  primed,
} from './context.ts';
import { levelHere } from './level-here.ts';
import { bindArguments } from './parameters.ts';
import { callsTlcGet } from './purity.ts';

/**
 * Once all variables are assigned, TLC evaluates the remaining conjuncts as tests, without
 * branching.
 */
export function isComplete(path: Path): boolean {
  return !path.assigned.includes('no');
}

/** Compiles a conjunct that assigns no variable. */
export function test(expr: Expr, context: Context, path: Path, then: Continuation): void {
  if (
    context.assigned?.includes('no') === true &&
    (context.initial || levelHere(expr, context) >= 2)
  )
    forget(context, path.assigned);
  const js = context.builder.bool(expr, context, 'a conjunct of an action');
  const counts = context.initial ? undefined : context.builder.counters(expr);
  if (counts === undefined) context.out.push(`if (${js}) {`);
  else context.out.push(`${counts.asked}++;`, `if (${js}) {`, `${counts.held}++;`);
  then.emit(context, { ...path, open: false });
  context.out.push('}');
}

function assign(path: Path, index: number, how: Assignment): Path {
  return {
    ...path,
    open: false,
    assigned: path.assigned.map((old, i) => (i === index ? how : old)),
  };
}

/**
 * The variable that `expr` primes, looking through parameters and LETs, or `undefined` if it is not
 * a primed variable.
 */
function targetOf(expr: Expr, context: Context): number | undefined {
  if (context.initial) return variableOf(expr, context);
  const [prime, defining] = seeThrough(expr, context);
  if (prime.kind !== 'builtin' || prime.name !== "'") return undefined;
  return variableOf(prime.args[0] as Expr, { ...defining, owner: context.owner });
}

/** Whether the formula has the form of an assignment, even if its variable has a value already. */
export function isAssignment(expr: Expr, context: Context): boolean {
  if (expr.kind !== 'builtin') return false;
  if (expr.name === 'UNCHANGED') return true;
  if (!['=', '\\in', '\\subseteq'].includes(expr.name)) return false;
  return targetOf(expr.args[0] as Expr, { ...context, out: [] }) !== undefined;
}

function variableOf(expr: Expr, context: Context): number | undefined {
  const [found] = seeThrough(expr, context);
  return context.builder.ownVariable(found, context) ?? indexOf(found);
}

function indexOf(found: Expr): number | undefined {
  return found.kind === 'variable' ? found.variable.index : undefined;
}

/** Resolves a name to the expression that it stands for. */
function seeThrough(expr: Expr, context: Context): readonly [Expr, Context] {
  let at = expr;
  let defining = context;
  for (;;) {
    if (context.builder.ownVariable(at, context) !== undefined) return [at, defining];
    if (at.kind === 'local') {
      const meaning = meaningOf(defining, at.local);
      if (meaning.kind !== 'named') return [at, defining];
      at = meaning.expr;
      defining = meaning.context;
    } else if (at.kind === 'call') {
      const definition = resolveOverride(at.definition);
      if ('value' in definition || definition.native !== undefined) return [at, defining];
      const body = definition.body();
      const isPrime = body.kind === 'builtin' && body.name === "'" && at.args.length === 0;
      if (!isPrime && !['variable', 'tuple', 'call'].includes(body.kind)) return [at, defining];
      if (at.args.length > 0)
        defining = bindArguments(definition.parameters, at.args, { ...defining, out: context.out });
      at = body;
    } else return [at, defining];
  }
}

/**
 * The name of a constant or bound identifier under UNCHANGED. TLC has already evaluated these and
 * rejects them there, although it compares other expressions. Inside ENABLED it compares these too,
 * and so it does with a constant that an INSTANCE substitutes for a variable.
 */
function valueName(expr: Expr, context: Context): string | undefined {
  if (context.enabledDepth !== undefined) return undefined;
  if (expr.standsFor !== undefined && expr.kind !== 'local') return undefined;
  switch (expr.kind) {
    case 'constant':
      return expr.args.length === 0 && expr.constant.definition === undefined
        ? expr.constant.name
        : undefined;
    case 'call': {
      const isComputed = expr.args.length === 0 && levelOf(expr) === 0 && !callsTlcGet(expr);
      return isComputed ? expr.definition.name : undefined;
    }
    case 'local': {
      const meaning = meaningOf(context, expr.local);
      return meaning.kind === 'named' ? valueName(meaning.expr, meaning.context) : expr.local.name;
    }
    default:
      return undefined;
  }
}

/**
 * UNCHANGED of a variable or of nested tuples of variables is a copy. Of any other expression it is
 * a test.
 */
export function unchanged(expr: Expr, context: Context, path: Path, then: Continuation): void {
  const value = valueName(expr, context);
  if (value !== undefined) {
    const why =
      context.recursions === undefined
        ? ''
        : '; a RECURSIVE action receives only the values of its arguments, and of those of its INSTANCE';
    const message = `${value} is not a variable, so it cannot appear in an UNCHANGED that assigns variables${why}`;
    context.out.push(`${fail(message, context)};`);
    return;
  }
  const [found, defining] = seeThrough(expr, context);
  const own = context.builder.ownVariable(found, context);
  if (own !== undefined && path.assigned[own] === 'no') {
    context.out.push(`p${own} = intern(${context.builder.expr(expr, context)}); pn++;`);
    return then.emit(context, assign(path, own, 'yes'));
  }
  if (own === undefined && found.kind === 'variable') {
    const { index } = found.variable;
    if (path.assigned[index] === 'no') {
      context.out.push(`p${index} = s${index}; pn++;`);
      return then.emit(context, assign(path, index, 'unchanged'));
    }
    if (path.assigned[index] === 'unchanged') return then.emit(context, { ...path, open: false });
    context.out.push(`if (equal(p${index}, s${index})) {`);
    then.emit(context, { ...path, open: false });
    context.out.push('}');
    return;
  }
  if (found.kind === 'tuple') {
    const run = (from: number, inner: Context, before: Path): void => {
      const [index, next] = copyVariables(found.items, from, inner, before);
      const item = found.items[index];
      if (item === undefined)
        return then.emit({ ...inner, bindings: context.bindings, assigned: next.assigned }, next);
      unchanged(item, { ...inner, bindings: defining.bindings, assigned: next.assigned }, next, {
        small: false,
        emit: (deeper, after) => run(index + 1, deeper, after),
      });
    };
    return run(0, context, { ...path, open: false });
  }
  forget(context, path.assigned);
  const test = `equal(${context.builder.expr(expr, primed(context))}, ${context.builder.expr(expr, context)})`;
  context.out.push(`if (${test}) {`);
  then.emit(context, { ...path, open: false });
  context.out.push('}');
}

/**
 * Copies items from index `from` while they are unassigned variables. Returns the next index and
 * the new path.
 */
function copyVariables(
  items: readonly Expr[],
  from: number,
  context: Context,
  path: Path,
): readonly [number, Path] {
  const assigned = [...path.assigned];
  let at = from;
  for (; at < items.length; at++) {
    const item = items[at] as Expr;
    if (item.kind !== 'variable' || context.builder.ownVariable(item, context) !== undefined) break;
    const { index } = item.variable;
    if (assigned[index] !== 'no') break;
    assigned[index] = 'unchanged';
    context.out.push(`p${index} = s${index};`);
  }
  if (at === from) return [at, path];
  context.out.push('pn++;');
  return [at, { ...path, assigned }];
}

type Builtin = Extract<Expr, { kind: 'builtin' }>;

/** `x' = e` */
export function assignEqual(expr: Builtin, context: Context, path: Path, then: Continuation): void {
  const [a, b] = expr.args as readonly [Expr, Expr];
  const target = targetOf(a, context);
  if (target === undefined || path.assigned[target] !== 'no')
    return test(expr, context, path, then);
  const js = context.builder.expr(b, context);
  context.out.push(`p${target} = intern(${js}); pn++;`);
  return then.emit(context, assign(path, target, 'yes'));
}

/** `x' \in S`, and `x' \subseteq S`, which later versions of TLC read as `x' \in SUBSET S`. */
export function assignMember(
  expr: Builtin,
  context: Context,
  path: Path,
  then: Continuation,
): void {
  const [a, b] = expr.args as readonly [Expr, Expr];
  const target = targetOf(a, context);
  if (target === undefined || path.assigned[target] !== 'no')
    return test(expr, context, path, then);
  const set: Expr =
    expr.name === '\\in' ? b : { kind: 'builtin', name: 'SUBSET', args: [b], span: b.span };
  const item = context.builder.fresh('x');
  context.out.push(
    `for (const ${item} of walked(${context.builder.expr(set, context)})) {`,
    `p${target} = ${item}; pn++;`,
  );
  then.emit(context, assign(path, target, 'yes'));
  context.out.push('}');
}
