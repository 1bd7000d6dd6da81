/**
 * Compiles a leaf of the next-state relation, a part that ends all its paths, as its own function.
 * Its steps are memoized if it reads few variables.
 */
import type { Expr } from '../semantics/ir.ts';
import type { Assembly } from './assembly.ts';
import { guardsOf } from './conjuncts.ts';
import type { Context, Continuation, Path } from './context.ts';
import { makesValues } from './cost.ts';
import type { Emission } from './emission.ts';
import { carry } from './lambda-lifting.ts';
import { memoIn } from './memo.ts';
import { keysOfParameters, memoizedAction } from './memoized-functions.ts';
import { isPure } from './purity.ts';
import { readsOfAction } from './reads.ts';

/** The program that a leaf becomes a part of. */
interface Target {
  readonly assembly: Assembly;
  readonly emission: Emission;
}

export function leafOf(expr: Expr, context: Context, path: Path, target: Target): boolean {
  const { assembly, emission } = target;
  const carried = carry(expr, context);
  if (carried === undefined) return false;
  const variables = readsOfAction([expr, ...carried.named]);
  const width = variables.length + carried.parameters.length;
  const isWhole = variables.length === assembly.variables.length;
  if (expr.kind === 'quantifier' && (isWhole || width === 0)) return false;
  const pure = isPure(expr) && carried.named.every(isPure);
  const pays = !isWhole && width > 0 && pure && makesValues(expr);
  const { guards, rest } = pays ? guardsOf(expr) : { guards: [], rest: expr };
  const before = { ...carried.context, out: [...carried.context.out] };
  const name = assembly.fresh('l');
  const memo = pays ? memoIn(assembly, width, true) : undefined;
  const inside: Path = {
    ...path,
    open: guards.length === 0 && path.open,
    leaf: undefined,
    mergesCopies: !pays,
  };
  for (const guard of guards) {
    const js = before.builder.bool(guard, before, 'a conjunct of an action');
    before.out.push(`if (!${js}) return;`);
  }
  const then: Continuation = {
    small: true,
    emit: (inner, end) => emission.emit(inner, end, false, memo !== undefined),
  };
  context.builder.action(rest, { ...carried.context, assigned: path.assigned }, inside, then);
  const part = { name, parameters: carried.parameters, out: carried.context.out, js: '' };
  if (memo === undefined)
    assembly.functions.push(`function ${name}(${part.parameters.join(', ')}) {`, ...part.out, '}');
  else {
    // A leaf is never inside ENABLED or a composition, so the current state is the loaded one.
    const keys = [...variables.map((i) => `z${i}`), ...keysOfParameters(carried.parameters, memo)];
    const guarded = guards.length === 0 ? [] : before.out;
    assembly.functions.push(...memoizedAction(part, memo, keys, guarded));
  }
  context.out.push(`${name}(${carried.args.join(', ')});`);
  return true;
}
