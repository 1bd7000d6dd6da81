/** Compiles LET. */

import type { Expr, LetDefinition, Level, Local } from '../semantics/ir.ts';
import { ranksInLet } from '../semantics/levels.ts';
import { freeLocals, isCheap, strictLocals } from './analysis.ts';
import { declarationsIn, namedInAnyState } from './any-state.ts';
import { operatorFunction } from './by-name.ts';
import {
  type ByName,
  bind,
  bindJs,
  type Context,
  deferred,
  fail,
  forget,
  inAnyState,
  type Meaning,
} from './context.ts';
import { levelHere, named, ranksIn } from './level-here.ts';
import { thunk } from './parameters.ts';

/**
 * Values are lazy unless the body certainly needs them. Operators become JavaScript functions.
 * `isAction`: the body may assign.
 */
export function compileLet<T>(
  expr: { readonly definitions: readonly LetDefinition[]; readonly body: Expr | undefined },
  context: Context,
  body: (inner: Context) => T,
  isAction = false,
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
  // All names are bound before any is compiled, because a definition may use a later RECURSIVE one.
  const statements: (() => string)[] = [];
  for (const definition of expr.definitions) {
    const { local } = definition;
    const defining = inner;
    if (local.arity === 0 && isCheap(definition.body)) {
      inner = bind(inner, local, named(definition.body, defining, undefined));
    } else if (local.arity === 0) {
      const value = letValue(definition.body, defining, strict.has(local) && ahead.size === 0);
      statements.push(value.declare);
      inner = bind(inner, local, value.meaning);
    } else {
      const operator =
        ahead.get(local) ?? operatorOf(definition, levelHere(definition.body, defining), defining);
      inner = bind(inner, local, operator);
      if (definition.recursive) Object.assign(operator, { context: inner });
      statements.push(() => declareOperator(definition, operator, context, isAction));
    }
  }
  for (const statement of statements) context.out.push(statement());
  return body(inner);
}

/** The lowest level at which a formula can assign a variable. In Init, any state formula can. */
function assigningLevel({ initial }: Context): Level {
  return initial ? 1 : 2;
}

/**
 * A definition without parameters: what its name means, and a function that compiles its
 * declaration. `isStrict` says that the LET's body certainly evaluates it.
 */
function letValue(
  body: Expr,
  defining: Context,
  isStrict: boolean,
): { readonly meaning: Meaning; readonly declare: () => string } {
  const { builder } = defining;
  const name = builder.fresh('v');
  const level = levelHere(body, defining);
  // A definition that can be an action is evaluated where it is used.
  const mayAssign = defining.assigned !== undefined && level >= assigningLevel(defining);
  const isEager = isStrict && level < 2 && !mayAssign;
  const declare = (): string => {
    const computed = isEager ? defining : deferred(defining);
    const js = builder.expr(body, computed);
    return isEager ? `const ${name} = ${js};` : `let ${name} = ${thunk(js, computed.out)};`;
  };
  const current: Meaning = { kind: isEager ? 'js' : 'lazy', js: name };
  return { meaning: namedInAnyState(body, defining, mayAssign ? undefined : current), declare };
}

function declareOperator(
  definition: LetDefinition,
  operator: Extract<Meaning, { kind: 'operator' }>,
  context: Context,
  isAction: boolean,
): string {
  // An operator may read a variable that is assigned only by the time of the call, so it checks the
  // registers then.
  if (isAction && operator.level >= assigningLevel(context))
    forget(context, context.assigned ?? []);
  const within = isAction ? deferred(operator.context) : operator.context;
  return `const ${operator.js} = ${operatorFunction(definition, [], within)};`;
}

type Operator = Extract<Meaning, { kind: 'operator' }>;

function operatorOf(
  { parameters, body, recursive }: LetDefinition,
  level: Level,
  context: Context,
): Operator {
  const declare = declarationsIn(context);
  const variant = ({ reading, owner }: Context, byName: ByName): string =>
    declare({ reading, owner }, String(byName), () =>
      operatorFunction(operator, byName, { ...inAnyState(operator.context), reading, owner }),
    );
  const js = context.builder.fresh('f');
  const operator: Operator = {
    kind: 'operator',
    js,
    parameters,
    body,
    context,
    level,
    recursive,
    variant,
  };
  return operator;
}

/**
 * The RECURSIVE operators that an earlier definition mentions. No value may be computed before they
 * are defined.
 */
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
