/** Values that are read in other states than where they were bound. Each is cached by the registers that it can read. */
import type { Expr, Level, Local } from '../semantics/ir.ts';
import { bind, type Context, findMeaning, inAnyState, type Meaning } from './context.ts';
import { mayChangeState } from './inlining.ts';
import { named } from './level-here.ts';
import { readMeaning } from './names.ts';

/** A function that evaluates `expr` in the states of its call. `bound` is the value in the states of its creation. */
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
  return meaning.level === 0
    ? meaning
    : { ...meaning, variant: variantsOf(meaning, () => context) };
}

/** Binds the name of a recursive function for its own body, which may apply it in other states than those of `current`. */
export function bindSelf(expr: Expr, self: Local, context: Context, current: Meaning): Context {
  const plain = bind(context, self, current);
  if (!mayChangeState(expr, context)) return plain;
  const meaning = named(expr, context, current);
  // A variant's body uses the same variants, so compiling ends.
  const outer = findMeaning(context, self);
  const variant = (outer?.kind === 'named' && outer.variant) || variantsOf(meaning, () => inner);
  const name: Expr = { kind: 'local', local: self, span: expr.span };
  const inner: Context = bind(context, self, {
    ...meaning,
    expr: name,
    context: plain,
    variant,
    isSelf: true,
  });
  return inner;
}

/** `scope` gives the names that the expression sees. */
function variantsOf(
  { expr, level, context, current }: Extract<Meaning, { kind: 'named' }>,
  scope: () => Context,
): (caller: Context) => string {
  const declare = declarationsIn(context);
  return ({ reading, owner }) =>
    declare({ reading, owner }, '', () => {
      const isAlike = level < 2 && reading === context.reading && owner === context.owner;
      const within = { ...scope(), reading, owner, initial: context.initial && reading === 'next' };
      return cachedByState(expr, level, within, isAlike ? current : undefined);
    });
}

type Declare = (
  caller: Pick<Context, 'reading' | 'owner'>,
  form: string,
  compile: () => string,
) => string;

/** Reserves a line for the variants of a definition. Each is compiled when a caller first asks for its name. */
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
