/**
 * Lambda lifting: moves an expression into its own function. Its free names become parameters or
 * are bound again inside. V8 optimises a small function well, but does not optimise one that holds
 * a whole next-state relation.
 */
import type { Expr, Local } from '../semantics/ir.ts';
import { freeLocals } from './analysis.ts';
import { type Bindings, type Context, type Meaning, meaningOf } from './context.ts';
import { nameOnce } from './parameters.ts';

export interface Carried {
  /** Inside the function: the bindings, and the statements that create them. */
  readonly context: Context;
  readonly parameters: readonly string[];
  /** Outside: JavaScript for the values of the parameters. */
  readonly args: readonly string[];
  /** The expressions that its names stand for. The function reads whatever they read. */
  readonly named: readonly Expr[];
}

/**
 * Matches JavaScript that is valid in any scope: a program constant, a number or a hoisted value.
 */
const isGlobal = /^(k\d+|\(?-?\d+\)?|true|false|emptySet|emptyTuple|[dh]_\d+\(\))$/;

/** Matches a name or an element of one. Reading it early cannot fail. */
const isPlace = /^[a-z]\w*(\[\d+\])?$/;

/** Returns `undefined` if a name cannot be lifted, such as a LET operator. */
export function carry(expr: Expr, context: Context): Carried | undefined {
  const parameters: string[] = [];
  const args: string[] = [];
  const named: Expr[] = [];
  const out: string[] = [];
  const byArgument = new Map<string, string>();
  const carried = new Map<Meaning, Meaning | undefined>();

  const meaningInside = (meaning: Meaning): Meaning | undefined => {
    if (carried.has(meaning)) return carried.get(meaning);
    const inside = compute(meaning);
    carried.set(meaning, inside);
    return inside;
  };
  const compute = (meaning: Meaning): Meaning | undefined => {
    if (meaning.kind === 'js') {
      if (isGlobal.test(meaning.js)) return meaning;
      if (!isPlace.test(meaning.js)) return undefined;
      let name = byArgument.get(meaning.js);
      if (name === undefined) {
        name = context.builder.fresh('q');
        byArgument.set(meaning.js, name);
        parameters.push(name);
        args.push(meaning.js);
      }
      return { kind: 'js', js: name };
    }
    if (meaning.kind !== 'named') return undefined;
    const bindings = bindingsInside(freeLocals(meaning.expr), meaning.context);
    if (bindings === undefined) return undefined;
    named.push(meaning.expr);
    const defining: Context = { ...meaning.context, out, bindings: bindings.all };
    const current = meaning.current === undefined ? undefined : nameOnce(meaning.expr, defining);
    // Its variants are declared outside the new function.
    const { variant: _, ...rest } = meaning;
    return { ...rest, context: defining, current };
  };
  const bindingsInside = (
    locals: ReadonlySet<Local>,
    defining: Context,
  ): { all: Bindings | undefined } | undefined => {
    let all: Bindings | undefined;
    for (const local of locals) {
      const meaning = meaningInside(meaningOf(defining, local));
      if (meaning === undefined) return undefined;
      all = { local, meaning, outer: all };
    }
    return { all };
  };
  const bindings = bindingsInside(freeLocals(expr), context);
  if (bindings === undefined) return undefined;
  return { context: { ...context, out, bindings: bindings.all }, parameters, args, named };
}
