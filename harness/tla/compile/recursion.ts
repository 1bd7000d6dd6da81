/**
 * Compiles recursive actions such as `Loop(n) == IF n = 0 THEN x' = 0 ELSE x' = n \/ Loop(n - 1)`.
 * They cannot be inlined, so each becomes a function that takes its arguments and a continuation.
 * The variables assigned on return depend on the recursive calls, so the body is recompiled to a
 * fixed point. This terminates because the set of assignment patterns is finite and only grows.
 */
import type { Argument, Expr, Local } from '../semantics/ir.ts';
import { isOperatorArgument } from '../semantics/ir.ts';
import { argumentRank, levelOf } from '../semantics/levels.ts';
import { bindPassed, passEach } from './by-name.ts';
import {
  type Assignment,
  type ByName,
  type Context,
  type Continuation,
  forget,
  inAnyState,
  type Path,
  type Recursions,
} from './context.ts';
import { argumentsByName } from './inlining.ts';
import { levelHere, ranksIn } from './level-here.ts';
import { isUnsettled } from './parameters.ts';

/** A call of a recursive operator. */
export interface RecursiveCall {
  /** Uniquely identifies the operator. */
  readonly id: string;
  readonly parameters: readonly Local[];
  readonly body: Expr;
  /** The context of its definition. */
  readonly defining: Context;
  readonly args: readonly Argument[];
}

/**
 * Whether the call is a mere test: only its arguments refer to the next state, and an argument
 * cannot assign.
 */
export function isTest({
  args,
  body,
  defining,
}: Pick<RecursiveCall, 'args' | 'body' | 'defining'>): boolean {
  const hasPrime = args.some((argument) => !isOperatorArgument(argument) && levelOf(argument) >= 2);
  return hasPrime && levelHere(body, defining) < 2;
}

/** An argument is also passed by name if the action may assign a variable that it reads. */
function byNameOf({ args, body, defining }: RecursiveCall, context: Context): ByName {
  const byName = argumentsByName({ body, context: defining, recursive: true }, args, context);
  return args.map((argument, i) => {
    const { level } = argumentRank(argument, ranksIn(context));
    const mayChange = context.initial
      ? level > 0 && (isOperatorArgument(argument) || isUnsettled(argument, context))
      : level > 1;
    return mayChange ? level : byName[i];
  });
}

export function callRecursive(
  call: RecursiveCall,
  context: Context,
  path: Path,
  then: Continuation,
): void {
  // An operator that is defined inside a recursive action needs its names, so its functions are
  // declared there.
  for (let known = context.recursions; known !== undefined; known = known.start.recursions) {
    if (known.start.recursions === call.defining.recursions)
      return callKnown(call, context, known, path, then);
  }
  const recursions: Recursions = {
    start: { ...context, recursions: call.defining.recursions },
    ends: new Map(),
    functions: new Map(),
    isStable: false,
  };
  let out: string[] = [];
  while (!recursions.isStable) {
    recursions.isStable = true;
    recursions.functions.clear();
    out = [];
    callKnown(call, { ...context, out }, recursions, path, then);
  }
  context.out.push('{', ...[...recursions.functions.values()].flat(), ...out, '}');
}

function callKnown(
  call: RecursiveCall,
  context: Context,
  recursions: Recursions,
  path: Path,
  then: Continuation,
): void {
  const { builder, shifts, enabledDepth, initial, owner } = context;
  const byName = byNameOf(call, context);
  const isMoved =
    shifts !== recursions.start.shifts || enabledDepth !== recursions.start.enabledDepth;
  const key = [
    call.id,
    path.assigned,
    byName,
    isMoved,
    initial,
    owner && builder.constant(owner),
  ].join(':');
  const known = recursions.ends.get(key) ?? { name: context.builder.fresh('r'), patterns: [] };
  recursions.ends.set(key, known);
  if (!recursions.functions.has(key)) {
    recursions.functions.set(key, []);
    const within = {
      ...(isMoved ? inAnyState(context) : context),
      bindings: call.defining.bindings,
    };
    const inner = bindPassed(within, call.parameters, byName);
    recursions.functions.set(key, functionOf(call, key, inner, recursions, path));
  }
  const after = context.builder.fresh('a');
  context.out.push(`function ${after}(end) {`, 'switch (end) {');
  for (const [number, assigned] of known.patterns.entries()) {
    context.out.push(`case ${number}: {`);
    then.emit({ ...context, assigned }, { ...path, assigned, open: false });
    context.out.push('return;', '}');
  }
  context.out.push('}', '}');
  if (byName.some((level) => level !== undefined)) forget(context, path.assigned);
  const args = passEach(call.parameters, call.args, byName, { ...context, assigned: undefined });
  context.out.push(`${known.name}(${[...args, after].join(', ')});`);
}

function functionOf(
  call: RecursiveCall,
  key: string,
  context: Context,
  recursions: Recursions,
  path: Path,
): string[] {
  const { name, patterns } = recursions.ends.get(key) as { name: string; patterns: Assignment[][] };
  const out: string[] = [];
  const next = context.builder.fresh('n');
  const names = call.parameters.map((parameter) => `v${parameter.id}`);
  context.builder.action(
    call.body,
    { ...context, out, recursions },
    { ...path, open: false },
    {
      small: true,
      emit: (deeper, end) => {
        let number = patterns.findIndex((pattern) => pattern.join() === end.assigned.join());
        if (number < 0) {
          number = patterns.push([...end.assigned]) - 1;
          recursions.isStable = false;
        }
        deeper.out.push(`${next}(${number});`);
      },
    },
  );
  return [`function ${name}(${[...names, next].join(', ')}) {`, ...out, '}'];
}
