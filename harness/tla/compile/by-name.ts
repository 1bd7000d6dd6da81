/**
 * Call by name at run time, for an operator that reads an argument in other states and cannot be
 * inlined. The argument becomes one closure for each reading, which evaluates it in the states that
 * the registers hold at that moment.
 */
import {
  type Argument,
  type Expr,
  isOperatorArgument,
  type Local,
  localArgument,
  makeLocal,
} from '../semantics/ir.ts';
import { argumentRank } from '../semantics/levels.ts';
import { cachedByState } from './any-state.ts';
import {
  type ByName,
  bind,
  block,
  type Context,
  forget,
  inAnyState,
  meaningOf,
  type Reading,
} from './context.ts';
import { ranksIn } from './level-here.ts';
import { bindParameter, passArgument } from './parameters.ts';

/** Binds the parameters of a JavaScript function. */
export function bindPassed(
  context: Context,
  parameters: readonly Local[],
  byName: ByName,
): Context {
  return parameters.reduce((inner, parameter, i) => {
    const js = `v${parameter.id}`;
    const level = byName[i];
    if (level === undefined) return bindParameter(inner, parameter, js);
    return bind(inner, parameter, { kind: 'byName', js, level, owner: context.owner });
  }, context);
}

/** An operator as a JavaScript function. */
export function operatorFunction(
  { parameters, body }: { readonly parameters: readonly Local[]; readonly body: Expr },
  byName: ByName,
  defining: Context,
): string {
  const inner = bindPassed(block(defining), parameters, byName);
  const js = defining.builder.expr(body, inner);
  return `(${parameters.map(({ id }) => `v${id}`).join(', ')}) => { ${inner.out.join('\n')} return ${js}; }`;
}

/** The arguments for `bindPassed`. Those that are not passed by name are lazy. */
export function passEach(
  parameters: readonly Local[],
  args: readonly Argument[],
  byName: ByName,
  context: Context,
): string[] {
  return args.map((argument, i) =>
    byName[i] === undefined
      ? passArgument(argument, true, context)
      : passByName(argument, parameters[i] as Local, context),
  );
}

export function passByName(argument: Argument, { arity, span }: Local, context: Context): string {
  const { level } = argumentRank(argument, ranksIn(context));
  if (context.assigned !== undefined && (level >= 2 || context.reading === 'next'))
    forget(context, context.assigned);
  if (argument.kind === 'local' || argument.kind === 'operatorLocal') {
    const meaning = meaningOf(context, argument.local);
    if (meaning.kind === 'byName' && meaning.owner === context.owner) return meaning.js;
  }
  const closure = (reading: Reading): string => {
    if (!isOperatorArgument(argument))
      return `readOnly(${cachedByState(argument, level, { ...context, reading })})`;
    const inner: Context = { ...inAnyState(context), reading, out: [] };
    // The operator may prime its own arguments, whose levels are not known here.
    const parameters = Array.from({ length: arity }, () => makeLocal('', 0, span));
    const local = makeLocal('', arity, span);
    const known = bind(inner, local, { kind: 'operatorArgument', argument, context });
    const args = parameters.map((parameter) => localArgument(parameter, span));
    const body: Expr = { kind: 'callLocal', local, args, span };
    return operatorFunction(
      { parameters, body },
      parameters.map(() => 2),
      known,
    );
  };
  return `{ level: ${level}, current: ${closure('current')}, next: ${closure('next')} }`;
}
