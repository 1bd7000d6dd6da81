/** Parameter passing: by name, by value, or by thunks that are evaluated on first use. */

import { type Argument, type Expr, isOperatorArgument, type Local } from '../semantics/ir.ts';
import { freeLocals, isCheap, isHoistable } from './analysis.ts';
import { namedInAnyState } from './any-state.ts';
import {
  bind,
  block,
  type Context,
  deferred,
  isReadAlike,
  type Meaning,
  meaningOf,
  usedIn,
} from './context.ts';
import { levelHere, named } from './level-here.ts';
import { force } from './names.ts';
import { peek } from './peek.ts';
import { isPure } from './purity.ts';
import { readsOf } from './reads.ts';

/**
 * Binds parameters by name: each argument keeps its own context, and `nameOnce` decides whether its
 * value is cached.
 */
export function bindArguments(
  parameters: readonly Local[],
  args: readonly Argument[],
  context: Context,
): Context {
  let inner: Context = context;
  for (const [i, parameter] of parameters.entries()) {
    const argument = args[i] as Argument;
    if (isOperatorArgument(argument)) {
      inner = bind(inner, parameter, { kind: 'operatorArgument', argument, context });
      continue;
    }
    const current = nameOnce(argument, context);
    const name = current === undefined || argument.kind === 'local' ? named : namedInAnyState;
    inner = bind(inner, parameter, name(argument, context, current));
  }
  return inner;
}

/**
 * Like `bindArguments` for an operator defined elsewhere: the arguments use the caller's context,
 * and the rest uses `defining`.
 */
export function bindingsInside(
  defining: Context,
  parameters: readonly Local[],
  args: readonly Argument[],
  context: Context,
): Context['bindings'] {
  const inner = bindArguments(parameters, args, context);
  return parameters.reduce(
    (outer: Context['bindings'], local) => ({ local, meaning: meaningOf(inner, local), outer }),
    defining.bindings,
  );
}

/**
 * A variable that caches an argument's value in the current reading, or `undefined` if it must be
 * evaluated in place.
 */
export function nameOnce(expr: Expr, context: Context): Meaning | undefined {
  if (isCheap(expr)) return undefined;
  if (expr.kind === 'local') {
    const meaning = behind(expr.local, context);
    return meaning.kind === 'js' || meaning.kind === 'lazy' ? meaning : undefined;
  }
  const level = levelHere(expr, context);
  if (level >= 2 || (level === 1 && context.initial && isUnsettled(expr, context)))
    return undefined;
  const name = context.builder.fresh('v');
  const inner = deferred(context);
  const js = context.builder.expr(expr, inner);
  if (isHoistable(expr) && inner.out.length === 0) return { kind: 'js', js };
  context.out.push(`let ${name} = ${thunk(js, inner.out)};`);
  return { kind: 'lazy', js: name };
}

/**
 * In Init: whether an argument may change its value within the operator, which can assign the
 * variables that it reads.
 */
export function isUnsettled(expr: Expr, context: Context): boolean {
  const { assigned } = context;
  if (!assigned?.includes('no')) return false;
  if (!isPure(expr) || [...readsOf([expr], 'next').next].some((i) => assigned[i] === 'no'))
    return true;
  return [...freeLocals(expr)].some((local) => {
    const meaning = behind(local, context);
    if (meaning.kind === 'named')
      return isUnsettled(meaning.expr, usedIn(context, meaning.context));
    return ['operator', 'operatorArgument', 'byName'].includes(meaning.kind);
  });
}

/** Resolves a name through any aliases. */
function behind(local: Local, context: Context): Meaning {
  let meaning = meaningOf(context, local);
  while (
    meaning.kind === 'named' &&
    meaning.current !== undefined &&
    isReadAlike(meaning, context)
  ) {
    meaning = meaning.current;
  }
  return meaning;
}

export function thunk(js: string, out: readonly string[]): string {
  return out.length === 0
    ? `() => ${js.startsWith('{') ? `(${js})` : js}`
    : `() => { ${out.join('\n')} return ${js}; }`;
}

/**
 * `keepsState` is set if the callee is known not to change the registers, so that variables may be
 * read early (peek.ts).
 */
export function passArgument(
  argument: Argument,
  lazy: boolean,
  context: Context,
  keepsState = false,
): string {
  if (isOperatorArgument(argument) || !lazy) return context.builder.argument(argument, context);
  // An unassigned variable is an error only if it is used.
  if (isCheap(argument))
    return context.builder
      .argument(argument, context)
      .replace(/(?<=^|^\(p\d+ \?\? )unassigned\(\d+, sn\)/, 'lazily(() => $&)');
  if (argument.kind === 'local') {
    const meaning = behind(argument.local, context);
    if (meaning.kind === 'lazy') return sharedThunk(meaning.js);
    // A hoisted constant is evaluated on first use, so it needs a thunk.
    if (meaning.kind === 'js' && !meaning.js.endsWith('()')) return meaning.js;
    if (meaning.kind === 'named' && isCheap(meaning.expr))
      return context.builder.expr(argument, context);
  }
  const inner = block(context);
  const js = context.builder.expr(argument, inner);
  const delayed = `lazily(${thunk(js, inner.out)})`;
  const early = peek(argument, context, keepsState);
  return early === undefined ? delayed : `(${early} ?? ${delayed})`;
}

/**
 * A lazy name as an argument. A parameter's thunk caches its value. The thunk of a LET (`v_1`) does
 * not, so the callee must force the variable itself, or the value would be computed twice.
 */
function sharedThunk(js: string): string {
  return js.startsWith('v_') ? `(typeof ${js} === 'function' ? () => ${force(js)} : ${js})` : js;
}

/**
 * A parameter of an operator that is called through JavaScript: a value, or a function that
 * computes it on first use.
 */
export function bindParameter(context: Context, parameter: Local, js: string): Context {
  return bind(context, parameter, { kind: parameter.arity === 0 ? 'lazy' : 'function', js });
}

/**
 * Passes all arguments lazily, because the operator is not known statically and may not use them,
 * as in TLC.
 */
export function passAll(args: readonly Argument[], context: Context): string {
  return args.map((argument) => passArgument(argument, true, context)).join(', ');
}
