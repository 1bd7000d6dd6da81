/**
 * Sequencing, branching and joining of an action's paths. Where paths join with different assigned
 * variables, the rest is compiled once per combination.
 */
import type { Expr } from '../semantics/ir.ts';
import { isComplete } from './assignment.ts';
import { type Context, type Continuation, fail, type Path } from './context.ts';
import { lastTest } from './counting.ts';

export function conjunction(
  items: readonly Expr[],
  context: Context,
  path: Path,
  then: Continuation,
): void {
  const [first, ...rest] = items;
  if (first === undefined) return then.emit(context, path);
  context.builder.action(
    first,
    context,
    path,
    rest.length === 0
      ? then
      : {
          small: false,
          emit: (inner, next) =>
            remaining(
              rest,
              { ...inner, bindings: context.bindings },
              { ...next, label: next.label?.isKept ? next.label : path.label, open: false },
              then,
            ),
        },
  );
}

/** The conjuncts after the first. */
function remaining(items: readonly Expr[], context: Context, path: Path, then: Continuation): void {
  if (!isComplete(path)) return conjunction(items, context, path, then);
  const [first, ...rest] = items;
  if (first === undefined) return then.emit(context, path);
  lastTest(first, { ...context, assigned: path.assigned }, path, {
    small: false,
    emit: (inner, next) => remaining(rest, inner, next, then),
  });
}

type Branch = (inner: Context, next: Continuation) => void;

/**
 * Emits every branch. A small continuation is inlined in each; a larger one is emitted once per set
 * of assigned variables.
 */
export function branches(
  context: Context,
  path: Path,
  then: Continuation,
  each: readonly Branch[],
): void {
  if (then.small || each.length === 1) {
    for (const branch of each) parted(context, () => branch(context, then));
    return;
  }
  const join = joinOf(context, path, then);
  context.out.push('{');
  for (const branch of each) parted(context, () => branch(context, join.continuation));
  join.finish();
  context.out.push('}');
}

/**
 * V8 takes a second to optimize a function with the whole of a large next-state relation in it, and
 * the code is no faster.
 */
const linesMax = 100;

/** Wraps the output of `emit` in a block, or in its own function if it is long. */
function parted({ builder, out }: Context, emit: () => void): void {
  const start = out.length;
  emit();
  const lines = out.splice(start);
  if (lines.length <= linesMax) {
    out.push('{', ...lines, '}');
    return;
  }
  const name = builder.fresh('b');
  // Pushed as one line, so that it does not count towards the length of the enclosing block.
  out.push('{', `function ${name}() {\n${lines.join('\n')}\n}`, `${name}();`, '}');
}

function joinOf(
  context: Context,
  path: Path,
  then: Continuation,
): { continuation: Continuation; finish: () => void } {
  const joins = new Map<string, { name: string; path: Path }>();
  return {
    continuation: {
      small: true,
      emit: (inner, next) => {
        const { assigned } = next;
        const key = (
          path.mergesCopies === true ? assigned.map((how) => how === 'no') : assigned
        ).join();
        const join = joins.get(key) ?? {
          name: context.builder.fresh('j'),
          path: { ...next, label: path.label, open: path.open },
        };
        const merged = join.path.assigned.map((how, i) => (how === assigned[i] ? how : 'yes'));
        joins.set(key, { name: join.name, path: { ...join.path, assigned: merged } });
        inner.out.push(`${join.name}();`);
      },
    },
    finish: () => {
      for (const join of joins.values()) {
        const out: string[] = [];
        then.emit({ ...context, out, assigned: join.path.assigned }, join.path);
        context.out.push(`function ${join.name}() {\n${out.join('\n')}\n}`);
      }
    },
  };
}

export function conditional(
  arms: readonly { condition: string; action: Branch }[],
  otherwise: Branch,
  context: Context,
  path: Path,
  then: Continuation,
): void {
  const join = then.small ? undefined : joinOf(context, path, then);
  const next = join?.continuation ?? then;
  context.out.push('{');
  for (const arm of arms) {
    context.out.push(`if (${arm.condition}) {`);
    arm.action(context, next);
    context.out.push('} else {');
  }
  otherwise(context, next);
  for (const _ of arms) context.out.push('}');
  join?.finish();
  context.out.push('}');
}

export function caseAction(
  expr: Extract<Expr, { kind: 'case' }>,
  context: Context,
  path: Path,
  then: Continuation,
): void {
  const closed = { ...path, open: false };
  const run = (index: number, inner: Context, next: Continuation): void => {
    const arm = expr.arms[index];
    if (arm !== undefined) {
      const guard = inner.builder.bool(arm.guard, inner, 'a condition of CASE');
      inner.out.push(`if (${guard}) {`);
      context.builder.action(arm.value, inner, closed, next);
      inner.out.push('} else {');
      run(index + 1, inner, next);
      inner.out.push('}');
    } else if (expr.other !== undefined) context.builder.action(expr.other, inner, closed, next);
    else
      inner.out.push(
        `${fail('CASE: none of the conditions is TRUE, and there is no OTHER', inner)};`,
      );
  };
  const join = then.small ? undefined : joinOf(context, closed, then);
  context.out.push('{');
  run(0, context, join?.continuation ?? then);
  join?.finish();
  context.out.push('}');
}
