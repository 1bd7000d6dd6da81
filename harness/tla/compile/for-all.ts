/**
 * Compiles \A in an action as TLC evaluates it: as the conjunction of its instances, each of which
 * may assign and branch.
 */
import type { Binding, Expr } from '../semantics/ir.ts';
import { isComplete } from './assignment.ts';
import type { Context, Continuation, Path } from './context.ts';
import { lastTest } from './counting.ts';
import { bindElement } from './loops.ts';

/**
 * Emits one function per assignment pattern at the start of an instance. Each calls the function
 * for the next element.
 */
export function forAll(
  bindings: readonly Binding[],
  body: Expr,
  context: Context,
  path: Path,
  then: Continuation,
): void {
  const [binding, ...others] = bindings;
  if (binding === undefined) return context.builder.action(body, context, path, then);
  const elements = context.builder.fresh('x');
  context.out.push(
    '{',
    `const ${elements} = runThrough(${context.builder.expr(binding.set, context)});`,
  );
  const steps = new Map<string, string>();
  const step = (at: Path): string => {
    const key = at.assigned.join();
    const known = steps.get(key);
    if (known !== undefined) return known;
    const name = context.builder.fresh('j');
    steps.set(key, name);
    const inner: Context = { ...context, assigned: at.assigned, out: [] };
    const index = context.builder.fresh('i');
    const end = () =>
      then.emit(
        { ...inner, bindings: context.bindings },
        { ...at, label: path.label, open: false },
      );
    const instance: Expr =
      others.length === 0
        ? body
        : { kind: 'quantifier', quantifier: '\\A', bindings: others, body, span: body.span };
    const element = () => bindElement(binding, `${elements}[${index}]`, inner);
    inner.out.push(`function ${name}(${index}) {`);
    if (isComplete(at) && at !== path) {
      // All variables are assigned, so the remaining instances are tests in one loop.
      inner.out.push(`for (; ${index} < ${elements}.length; ${index}++) {`);
      const next: Continuation = { small: true, emit: ({ out }) => out.push('continue;') };
      lastTest(instance, element(), at, next);
      inner.out.push('return;', '}');
      end();
    } else {
      inner.out.push(`if (${index} === ${elements}.length) {`);
      end();
      inner.out.push('return;', '}');
      const next: Continuation = {
        small: true,
        emit: (deeper, after) => deeper.out.push(`${step(after)}(${index} + 1);`),
      };
      forAll(others, body, element(), { ...at, open: false }, next);
    }
    inner.out.push('}');
    context.out.push(...inner.out);
    return name;
  };
  const first = step(path);
  context.out.push(`${first}(0);`, '}');
}
