/** ENABLED: is there a successor at all? The registers of the next state are given back afterwards. */
import type { Expr, Owner } from '../semantics/ir.ts';
import type { Assembly } from './assembly.ts';
import { type Assignment, block, type Context, type Path } from './context.ts';

export function enabledIn(
  expr: Expr,
  owner: Owner | undefined,
  context: Context,
  assembly: Assembly,
): string {
  const saved = context.builder.fresh('e');
  const own = owner !== undefined && hasOwnPrimes(owner) ? owner : undefined;
  for (const variable of own?.replaced ?? []) assembly.ownIndex(variable);
  const inner = block({
    ...context,
    reading: 'current',
    initial: false,
    isAsked: true,
    owner: own,
  });
  const all = Array.from({ length: assembly.width }, (_, i) => i);
  const path: Path = {
    assigned: all.map((): Assignment => 'no'),
    label: undefined,
    open: false,
    mergesCopies: true,
  };
  context.builder.action(expr, inner, path, {
    small: true,
    emit: (deeper) => deeper.out.push('throw FOUND;'),
  });
  const registers = all.map((i) => `p${i}`).join(', ');
  const currents = all.map((i) => `s${i}`).join(', ');
  // Behind a prime it begins in the next state, of which not all may be known yet.
  const begin = context.reading === 'next' ? all.map((i) => `s${i} = p${i} ?? missing(${i});`) : [];
  const forget = all.map((i) => `p${i} = undefined;`);
  context.out.push(
    `const ${saved}p = [${registers}], ${saved}s = [${currents}];`,
    `let ${saved} = false;`,
    ...begin,
    ...forget,
    'sn++; pn++;',
    'try {',
    ...inner.out,
    `} catch (error) { if (error !== FOUND) throw error; ${saved} = true; }`,
    all.length === 0
      ? ''
      : `finally { [${registers}] = ${saved}p; [${currents}] = ${saved}s; sn++; pn++; }`,
  );
  return saved;
}

/** Where each variable has only another name here, its next value is that of the variable. */
export function hasOwnPrimes({ replaced }: Owner): boolean {
  const others = new Set(replaced.map(({ renamed }) => renamed()));
  return others.has(undefined) || others.size < replaced.length;
}

/** The variable of the instance around ENABLED that an expression stands for. */
export function ownVariable(
  { standsFor }: Expr,
  { owner }: Context,
  assembly: Assembly,
): number | undefined {
  return standsFor !== undefined && owner?.replaced.includes(standsFor) === true
    ? assembly.ownIndex(standsFor)
    : undefined;
}
