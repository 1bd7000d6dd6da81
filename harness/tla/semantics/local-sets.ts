/**
 * Sets of bound names. An expression's set usually equals that of one of its parts, so sets are
 * shared and never mutated.
 */
import type { Local } from './ir.ts';

export const noLocals: ReadonlySet<Local> = new Set();

export function unionOf<T>(
  items: readonly T[],
  localsOf: (item: T) => ReadonlySet<Local>,
): ReadonlySet<Local> {
  let all = noLocals;
  let own: Set<Local> | undefined;
  for (const item of items) {
    const locals = localsOf(item);
    if (all.size === 0) all = locals;
    if (locals === all || locals.size === 0) continue;
    own ??= new Set(all);
    all = own;
    for (const local of locals) own.add(local);
  }
  return all;
}
