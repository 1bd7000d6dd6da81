/** Records, whose shape is known when they are compiled, and EXCEPT. */
import type { ExceptUpdate, Expr } from '../semantics/ir.ts';
import { shapeOf, str } from '../values/make.ts';
import { isCheap } from './analysis.ts';
import { bindJs, block, type Context } from './context.ts';

/**
 * The shape is known here; the values are computed in the order of the text and stored in the order
 * of the shape.
 */
export function compileRecord(
  names: readonly string[],
  values: readonly Expr[],
  context: Context,
): string {
  const { builder } = context;
  const fields = names.map((name, i) => ({
    name: str(name),
    js: builder.expr(values[i] as Expr, context),
  }));
  fields.sort((a, b) => a.name.order - b.name.order);
  const shape = shapeOf(fields.map((field) => field.name));
  return `makeShaped(${builder.constant(shape)}, [${fields.map((field) => field.js).join(', ')}])`;
}

export function compileExcept(expr: Extract<Expr, { kind: 'except' }>, context: Context): string {
  let js = context.builder.expr(expr.base, context);
  for (const update of expr.updates) {
    // The whole path is evaluated first, so an error in it is raised even if nothing is updated.
    const keys = update.path.map((step) => exceptKey(step, context));
    js = compileUpdate(js, keys, update, context);
  }
  return js;
}

/**
 * One update of `base` along the remaining keys of its path. The value is evaluated only if there
 * is an image to replace.
 */
function compileUpdate(
  base: string,
  keys: readonly string[],
  update: ExceptUpdate,
  context: Context,
): string {
  const { builder } = context;
  const [key, ...rest] = keys;
  if (key === undefined) return builder.expr(update.value, bindJs(context, update.at, base));
  const [f, x, at, old] = ['t', 'x', 'i', 'o'].map((prefix) => builder.fresh(prefix)) as [
    string,
    string,
    string,
    string,
  ];
  const inner = block(context);
  const image = compileUpdate(old, rest, update, inner);
  // Pushed as one line, so that the line count of a branch (branches.ts) grows with its formula and
  // not with this code.
  context.out.push(
    [
      `let ${f} = ${base};`,
      `const ${x} = ${key}, ${at} = positionToUpdate(${f}, ${x});`,
      `if (${at} >= 0) {`,
      `const ${old} = imageToUpdate(${f}, ${x}, ${at});`,
      ...inner.out,
      `${f} = replaceImage(${f}, ${x}, ${at}, ${image});`,
      '}',
    ].join('\n'),
  );
  return f;
}

function exceptKey(step: ExceptUpdate['path'][number], context: Context): string {
  if (step.kind === 'field') return context.builder.value(str(step.name));
  const js = context.builder.expr(step.argument, context);
  if (isCheap(step.argument)) return js;
  const name = context.builder.fresh('i');
  context.out.push(`const ${name} = ${js};`);
  return name;
}
