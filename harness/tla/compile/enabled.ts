/**
 * Compiles ENABLED: whether any successor exists. The next-state registers are restored afterwards.
 */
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
    enabledDepth: (context.enabledDepth ?? 0) + 1,
    owner: own,
    shifts: context.reading === 'next' ? (context.shifts ?? 0) + 1 : context.shifts,
  });
  const all = Array.from({ length: assembly.width }, (_, i) => i);
  const path: Path = {
    assigned: all.map((): Assignment => 'no'),
    label: undefined,
    open: false,
    mergesCopies: true,
  };
  // The name makes this line unique: a nested ENABLED throws too.
  const found = `throw FOUND; // ${saved}`;
  context.builder.action(expr, inner, path, {
    small: true,
    emit: (deeper) => deeper.out.push(found),
  });
  // Under a prime, the step starts from the next state, which may be only partly assigned.
  const isPrimed = context.reading === 'next';
  const begin = isPrimed ? all.map((i) => `s${i} = p${i} ?? missing(${i});`) : [];
  const registers = all.flatMap((i) => (isPrimed ? [`p${i}`, `s${i}`] : [`p${i}`]));
  const changed = isPrimed ? 'sn++; pn++;' : 'pn++;';
  context.out.push(
    ...registers.map((register) => `const ${saved}${register} = ${register};`),
    `let ${saved} = false;`,
    ...begin,
    ...all.map((i) => `p${i} = undefined;`),
    changed,
    ...untilFound(inner.out, found, saved),
    'finally {',
    ...registers.map((register) => `${register} = ${saved}${register};`),
    changed,
    '}',
  );
  return saved;
}

/**
 * Wraps `lines` in a `try` that sets `result` and stops at the line `found`. A throw is slow, so
 * that line becomes a `break` unless it may be in a nested function.
 */
function untilFound(lines: readonly string[], found: string, result: string): readonly string[] {
  if (lines.some((line) => line.startsWith('function ')))
    return [
      'try {',
      ...lines,
      `} catch (error) { if (error !== FOUND) throw error; ${result} = true; }`,
    ];
  const leave = `${result} = true; break ${result};`;
  return [`${result}: try {`, ...lines.map((line) => (line === found ? leave : line)), '}'];
}

/** If the instance only renames variables, their primed values are those of the outer variables. */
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
  for (let variable = standsFor; variable !== undefined; variable = variable.outer)
    if (owner?.replaced.includes(variable) === true) return assembly.ownIndex(variable);
  return undefined;
}
