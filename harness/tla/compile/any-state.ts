/**
 * Values that are read in other states than where they were bound. Each is cached by the registers
 * that it can read.
 */
import type { Expr, Level } from '../semantics/ir.ts';
import { type Context, inAnyState, type Meaning } from './context.ts';
import { named } from './level-here.ts';
import { readMeaning } from './names.ts';

/**
 * A function that evaluates `expr` in the states of its call. `bound` is the value in the states of
 * its creation.
 */
export function cachedByState(expr: Expr, level: Level, context: Context, bound?: Meaning): string {
  const inner: Context = { ...inAnyState(context), out: [] };
  const js = context.builder.expr(expr, inner);
  const registers = `${level < 2 ? context.reading : 'all'}Registers`;
  const known = bound === undefined ? '' : `, () => ${readMeaning(bound, context)}`;
  return `cachedByState(() => { ${inner.out.join('\n')} return ${js}; }, ${registers}${known})`;
}

/** Like `named`, but all reads in other states share one function, which is declared here. */
export function namedInAnyState(
  expr: Expr,
  context: Context,
  current: Meaning | undefined,
): Meaning {
  const meaning = named(expr, context, current);
  if (meaning.level === 0) return meaning;
  const declare = declarationsIn(context);
  const variant = ({ reading, owner }: Context): string =>
    declare({ reading, owner }, '', () => {
      const isAlike = meaning.level < 2 && reading === context.reading && owner === context.owner;
      const within = { ...context, reading, owner, initial: context.initial && reading === 'next' };
      return cachedByState(expr, meaning.level, within, isAlike ? current : undefined);
    });
  return { ...meaning, variant };
}

type Declare = (
  caller: Pick<Context, 'reading' | 'owner'>,
  form: string,
  compile: () => string,
) => string;

/**
 * Reserves a line for the variants of a definition. Each is compiled when a caller first asks for
 * its name.
 */
export function declarationsIn({ builder, out }: Context): Declare {
  const line = out.push('') - 1;
  const names = new Map<string, string>();
  return ({ reading, owner }, form, compile) => {
    const key = `${reading} ${form} ${owner && builder.constant(owner)}`;
    const known = names.get(key);
    if (known !== undefined) return known;
    const name = builder.fresh('f');
    names.set(key, name);
    const code = compile();
    out[line] += `const ${name} = ${code};`;
    return name;
  };
}

/** The functions through which the runtime reads and restores the registers with these indexes. */
export function registerAccessors(indexes: readonly number[]): readonly string[] {
  const current = indexes.map((i) => `s${i}`);
  const next = indexes.map((i) => `p${i}`);
  const all = [...current, ...next];
  return [
    `function currentRegisters() { return [${current}]; }`,
    `function nextRegisters() { return [${next}]; }`,
    `function allRegisters() { return [${all}]; }`,
    `function setRegisters(values) { [${all}] = values; sn++; pn++; }`,
  ];
}
