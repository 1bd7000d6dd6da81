/** Compiles LET. */

import type { Expr, LetDefinition, Level, Local } from '../semantics/ir.ts';
import { ranksInLet } from '../semantics/levels.ts';
import { freeLocals, isCheap, strictLocals } from './analysis.ts';
import { forget } from './assignment.ts';
import { bind, bindJs, block, type Context, fail, type Meaning } from './context.ts';
import { levelHere, named, ranksIn } from './level-here.ts';
import { bindParameter, thunk } from './parameters.ts';

/** Values are lazy unless the body certainly needs them. Operators become JavaScript functions. */
export function compileLet<T>(
  expr: { readonly definitions: readonly LetDefinition[]; readonly body: Expr | undefined },
  context: Context,
  body: (inner: Context) => T,
): T {
  let inner: Context = context;
  const strict = expr.body === undefined ? new Set<Local>() : strictLocals(expr.body);
  for (const { local, recursive } of expr.definitions) {
    if (!recursive || local.arity > 0) continue;
    const message = `recursion through ${local.name}, which has no parameters, is not supported in a LET`;
    inner = bindJs(inner, local, fail(message, context));
  }
  const ahead = operatorsUsedAhead(expr.definitions, context);
  for (const [local, operator] of ahead) inner = bind(inner, local, operator);
  const redefine = (caller: Context): Context => {
    const end = expr.definitions.findLastIndex(({ recursive }) => recursive) + 1;
    const again = { definitions: expr.definitions.slice(0, end), body: undefined };
    return compileLet(again, { ...caller, bindings: context.bindings }, (bound) => bound);
  };
  for (const operator of ahead.values()) Object.assign(operator, { context: inner, redefine });
  for (const definition of expr.definitions) {
    const { local, parameters } = definition;
    const defining = inner;
    if (local.arity === 0) {
      if (isCheap(definition.body)) {
        inner = bind(inner, local, named(definition.body, defining, undefined));
        continue;
      }
      const name = context.builder.fresh('v');
      // A definition that can be an action is evaluated where it is used. In Init, any formula on variables can be one.
      const level = levelHere(definition.body, defining);
      const isActive = defining.assigned !== undefined && level >= (defining.initial ? 1 : 2);
      const isNeeded = strict.has(local) && level < 2 && !isActive && ahead.size === 0;
      const computed = isNeeded ? { ...defining, out: context.out } : block(defining);
      const js = context.builder.expr(definition.body, computed);
      if (isNeeded) context.out.push(`const ${name} = ${js};`);
      else context.out.push(`let ${name} = ${thunk(js, computed.out)};`);
      const current: Meaning = { kind: isNeeded ? 'js' : 'lazy', js: name };
      inner = bind(inner, local, named(definition.body, defining, isActive ? undefined : current));
      continue;
    }
    const operator =
      ahead.get(local) ?? operatorOf(definition, levelHere(definition.body, defining), defining);
    const { js: name, level } = operator;
    inner = bind(inner, local, operator);
    if (definition.recursive) Object.assign(operator, { context: inner, redefine });
    const within = definition.recursive ? inner : defining;
    const js = letFunction(
      definition.body,
      parameters,
      level < (within.initial ? 1 : 2) ? within : atCall(within),
    );
    context.out.push(`const ${name} = ${js};`);
  }
  return body(inner);
}

type Operator = Extract<Meaning, { kind: 'operator' }>;

function operatorOf(
  { parameters, body, recursive }: LetDefinition,
  level: Level,
  context: Context,
): Operator {
  const js = context.builder.fresh('f');
  return { kind: 'operator', js, parameters, body, context, level, recursive };
}

/** The RECURSIVE operators that an earlier definition mentions. No value may be computed before they are defined. */
function operatorsUsedAhead(
  definitions: readonly LetDefinition[],
  context: Context,
): ReadonlyMap<Local, Operator> {
  const operators = new Map<Local, Operator>();
  for (const [index, definition] of definitions.entries()) {
    const { local, recursive } = definition;
    if (!recursive || local.arity === 0) continue;
    if (!definitions.slice(0, index).some(({ body }) => freeLocals(body).has(local))) continue;
    const level = ranksInLet(definitions, ranksIn(context))(local)?.level ?? 0;
    operators.set(local, operatorOf(definition, level, context));
  }
  return operators;
}

/** An operator may read a variable that is assigned only by the time of the call, so it checks the registers then. */
function atCall(defining: Context): Context {
  if (defining.assigned === undefined) return defining;
  forget(defining, defining.assigned);
  return { ...defining, assigned: undefined };
}

function letFunction(body: Expr, parameters: readonly Local[], defining: Context): string {
  const names = parameters.map((parameter) => `v${parameter.id}`);
  let inner: Context = block(defining);
  for (const [i, parameter] of parameters.entries())
    inner = bindParameter(inner, parameter, names[i] as string);
  const js = defining.builder.expr(body, inner);
  return `(${names.join(', ')}) => { ${inner.out.join('\n')} return ${js}; }`;
}
