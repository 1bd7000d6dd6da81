/**
 * Compiles constructs that iterate over a set: quantifiers, CHOOSE, set comprehensions and function
 * constructors.
 */
import type { Binding, Expr } from '../semantics/ir.ts';
import { enumerationMax } from '../values/value.ts';
import { isCheap, isInfinite, isLazyFunction } from './analysis.ts';
import { bindJs, block, type Context } from './context.ts';
import { mayChangeState } from './inlining.ts';

/**
 * Emits one loop per binding, with `body` in the innermost. The sets are evaluated first, from left
 * to right. As in TLC, the first binding varies fastest, so it is the innermost loop. With `walks`,
 * for actions, an element is visited as often as TLC would enumerate it (`LazySet.walk`).
 */
export function emitLoops(
  bindings: readonly Binding[],
  context: Context,
  body: (inner: Context) => void,
  walks = false,
): void {
  const { builder, out } = context;
  const heads = bindings.map((binding) => loopHead(binding, context, walks));
  const items = bindings.map(() => builder.fresh('x'));
  for (let i = bindings.length - 1; i >= 0; i--)
    out.push(...(heads[i] as (item: string) => string[])(items[i] as string));
  // Destructure in the innermost loop: a non-tuple element must not cause an error if another set
  // is empty.
  const inner = bindings.reduce(
    (around, binding, i) => bindElement(binding, items[i] as string, around),
    context,
  );
  body(inner);
  for (const _ of bindings) out.push('}');
}

/**
 * The lines that open a loop, given the name of its variable. Intervals are counted and never
 * built.
 */
function loopHead(binding: Binding, context: Context, walks: boolean): (item: string) => string[] {
  const { builder, out } = context;
  const { set } = binding;
  if (
    set.kind === 'call' &&
    set.definition.name === '..' &&
    set.definition.native !== undefined &&
    set.definition.override === undefined &&
    !binding.tuple
  ) {
    const [low, high] = set.args as readonly [Expr, Expr];
    const from = builder.fresh('x');
    const to = builder.fresh('x');
    out.push(
      `const ${from} = asInteger(${builder.expr(low, context)}, '..'), ${to} = asInteger(${builder.expr(high, context)}, '..');`,
    );
    return (item) => [`for (let ${item} = ${from}; ${item} <= ${to}; ${item}++) {`];
  }
  const elements = builder.fresh('x');
  if (isLarge(set)) {
    // A nested loop iterates over its set many times, each time from the start.
    const run = walks ? 'walk' : 'enumerate';
    out.push(`const ${elements} = ${builder.expr(set, context)};`, `${run}(${elements});`);
    return (item) => [`for (const ${item} of ${run}(${elements})) {`];
  }
  out.push(
    `const ${elements} = ${walks ? 'walked' : 'runThrough'}(${builder.expr(set, context)});`,
  );
  return (item) => countedLoop(item, elements, context);
}

/**
 * The lines that open a loop over an array. `for ... of` takes several times as long until V8 has
 * optimized it.
 */
function countedLoop(item: string, elements: string, { builder }: Context): string[] {
  const index = builder.fresh('i');
  return [
    `for (let ${index} = 0; ${index} < ${elements}.length; ${index}++) {`,
    `const ${item} = ${elements}[${index}];`,
  ];
}

/** Binds the name, or the names of the tuple, to an element. */
export function bindElement(
  binding: Pick<Binding, 'names' | 'tuple'>,
  item: string,
  context: Context,
): Context {
  const [only] = binding.names;
  if (!binding.tuple && only !== undefined) return bindJs(context, only, item);
  const items = context.builder.fresh('x');
  context.out.push(`const ${items} = takeApart(${item}, ${binding.names.length});`);
  let inner = context;
  for (const [i, name] of binding.names.entries()) inner = bindJs(inner, name, `${items}[${i}]`);
  return inner;
}

export function existsOrForAll(
  expr: Extract<Expr, { kind: 'quantifier' }>,
  context: Context,
): string {
  const { builder, out } = context;
  const exists = expr.quantifier === '\\E';
  const result = builder.fresh('t');
  const label = builder.fresh('L');
  out.push(`let ${result} = ${!exists};`, `${label}: {`);
  emitLoops(expr.bindings, context, (inner) => {
    const js = builder.bool(expr.body, inner, `the body of ${exists ? '\\E' : '\\A'}`);
    inner.out.push(`if (${exists ? js : `!${js}`}) { ${result} = ${exists}; break ${label}; }`);
  });
  out.push('}');
  return result;
}

/**
 * The first matching element in TLC's order. As in TLC, an unbounded CHOOSE is an error when it is
 * evaluated.
 */
export function chooseFrom(expr: Extract<Expr, { kind: 'choose' }>, context: Context): string {
  const { builder, out } = context;
  if (expr.set === undefined) {
    return `raise(${builder.constant('an unbounded CHOOSE has no set to choose from; override the definition in the configuration')})`;
  }
  const result = builder.fresh('t');
  const label = builder.fresh('L');
  out.push(`let ${result};`, `${label}: {`);
  const elements = builder.fresh('x');
  const item = builder.fresh('x');
  out.push(
    `const ${elements} = enumerate(${builder.expr(expr.set, context)});`,
    `for (const ${item} of ${elements}) {`,
  );
  const inner = bindElement(expr, item, context);
  const js = builder.bool(expr.body, inner, 'the body of CHOOSE');
  inner.out.push(`if (${js}) { ${result} = ${item}; break ${label}; }`);
  out.push(
    '}',
    `raise(${builder.constant('no element of the set satisfies the body of CHOOSE')});`,
    '}',
  );
  return result;
}

/**
 * Whether the set may be too large to enumerate in memory, so that it should be iterated or stay
 * lazy.
 */
function isLarge(set: Expr): boolean {
  if (isInfinite(set)) return true;
  if (
    set.kind === 'functionSet' ||
    set.kind === 'recordSet' ||
    set.kind === 'product' ||
    set.kind === 'filter'
  )
    return true;
  if (set.kind !== 'builtin') return false;
  return (
    set.name === 'SUBSET' ||
    set.name === 'UNION' ||
    (['\\cup', '\\cap', '\\'].includes(set.name) && set.args.some(isLarge))
  );
}

/** Whether the expression constructs a set or function by a loop, and not lazily. */
export function isEagerConstructor(expr: Expr): boolean {
  if (expr.kind === 'filter') return !isLarge(expr.binding.set);
  return expr.kind === 'map' || (expr.kind === 'function' && !isLazyFunction(expr));
}

export function filterOf(expr: Extract<Expr, { kind: 'filter' }>, context: Context): string {
  const { builder, out } = context;
  const { binding } = expr;
  if (isLarge(binding.set)) {
    const set = builder.expr(binding.set, context);
    const item = builder.fresh('x');
    const inner = bindElement(binding, item, block(context));
    const js = builder.bool(expr.body, inner, 'the body of a set');
    return `filterLazily(${set}, (${item}) => { ${inner.out.join('\n')} return ${js}; })`;
  }
  const set = builder.fresh('x');
  const kept = builder.fresh('x');
  const elements = builder.fresh('x');
  const item = builder.fresh('x');
  out.push(
    `const ${set} = ${builder.expr(binding.set, context)};`,
    `const ${kept} = [], ${elements} = runThrough(${set});`,
    ...countedLoop(item, elements, context),
  );
  const inner = bindElement(binding, item, context);
  const js = builder.bool(expr.body, inner, 'the body of a set');
  inner.out.push(`if (${js}) ${kept}.push(${item});`);
  out.push('}');
  return `subsetOf(${set}, ${kept})`;
}

export function mapOf(expr: Extract<Expr, { kind: 'map' }>, context: Context): string {
  return `makeSet(${listOf(expr, context)})`;
}

/** The elements as they are computed. */
export function listOf(expr: Extract<Expr, { kind: 'map' }>, context: Context): string {
  const items = context.builder.fresh('x');
  context.out.push(`const ${items} = [];`);
  emitLoops(expr.bindings, context, (inner) => {
    const js = context.builder.expr(expr.body, inner);
    inner.out.push(`if (${items}.push(${js}) > ${enumerationMax}) refuseMore();`);
  });
  return items;
}

/**
 * `[x \in S |-> e]` is evaluated eagerly over a finite set, and lazily if the set is infinite or
 * the function is recursive.
 */
export function functionLiteral(
  expr: Extract<Expr, { kind: 'function' }>,
  context: Context,
): string {
  const { builder, out } = context;
  const whole = builder.expr(domainOf(expr), context);
  if (!isLazyFunction(expr)) return eagerFunction(expr, whole, context);
  const item = builder.fresh('x');
  const self = builder.fresh('x');
  let inner = block(context);
  if (expr.self !== undefined) inner = bindJs(inner, expr.self, self);
  inner = bindArgument(expr.bindings, item, inner);
  const js = builder.expr(expr.body, inner);
  const rule = `(${item}) => { ${inner.out.join('\n')} return ${js}; }`;
  // In its own body, a function's name is a bound name: it has the same value under a prime or
  // ENABLED.
  const isPinned = expr.self !== undefined && mayChangeState(expr, context);
  const apply = isPinned ? `pinned(${rule}, allRegisters, setRegisters)` : rule;
  out.push(`const ${self} = new Rule(asDomain(${whole}), ${apply});`);
  return self;
}

/**
 * The domain of a function constructor as one expression, so that a constant product is hoisted.
 */
function domainOf({ bindings, span }: Extract<Expr, { kind: 'function' }>): Expr {
  const items = bindings.map(({ set }) => set);
  return items.length === 1 ? (items[0] as Expr) : { kind: 'product', items, span };
}

/**
 * Evaluates all images. If one is undefined the function stays lazy: in TLC every function is lazy
 * until it is compared or stored, and `[i \in S |-> e][a]` is defined if e is defined for a.
 */
function eagerFunction(
  expr: Extract<Expr, { kind: 'function' }>,
  whole: string,
  context: Context,
): string {
  const { builder, out } = context;
  const [domain, images, item, rule, made] = ['x', 'x', 'x', 'r', 't'].map((prefix) =>
    builder.fresh(prefix),
  ) as [string, string, string, string, string];
  const inner = bindArgument(expr.bindings, item, block(context));
  const js = builder.expr(expr.body, inner);
  const set = builder.fresh('x');
  out.push(`const ${set} = ${whole}, ${domain} = domainSet(${set}), ${images} = [];`);
  if (isCheap(expr.body)) {
    out.push(
      ...countedLoop(item, `${domain}.items`, context),
      ...inner.out,
      `${images}.push(${js});`,
      '}',
    );
    return `makeFunction(${domain}, ${images})`;
  }
  const failed = builder.fresh('e');
  out.push(
    `const ${rule} = (${item}) => { ${inner.out.join('\n')} return ${js}; };`,
    `let ${made};`,
    'try {',
    ...countedLoop(item, `${domain}.items`, context),
    `${images}.push(${rule}(${item}));`,
    '}',
    `${made} = makeFunction(${domain}, ${images});`,
    `} catch (${failed}) { ${made} = staysRule(${failed}, ${expr.bindings.length === 1 ? set : domain}, ${rule}); }`,
  );
  return made;
}

/** An argument of a function is an element, or the tuple of one element from each set. */
function bindArgument(bindings: readonly Binding[], item: string, context: Context): Context {
  const [only] = bindings;
  if (bindings.length === 1 && only !== undefined) return bindElement(only, item, context);
  const items = context.builder.fresh('x');
  context.out.push(`const ${items} = takeApart(${item}, ${bindings.length});`);
  let inner = context;
  for (const [i, binding] of bindings.entries())
    inner = bindElement(binding, `${items}[${i}]`, inner);
  return inner;
}
