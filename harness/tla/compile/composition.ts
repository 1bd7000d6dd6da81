/**
 * Action composition `A \cdot B`: an A step to an intermediate state, then a B step. While B runs,
 * the intermediate state is the current one, in the registers and in the codes. An instance that
 * substitutes expressions for its variables has no such state, so evaluation fails there. TLC 1.7.4
 * rejects the operator; later versions support it as an option.
 */
import type { Expr } from '../semantics/ir.ts';
import {
  type Assignment,
  block,
  type Context,
  type Continuation,
  fail,
  type Path,
} from './context.ts';
import { hasOwnPrimes } from './enabled.ts';

type Composition = Extract<Expr, { kind: 'builtin' }>;

const notHere =
  'A \\cdot B cannot be evaluated in an instance that substitutes expressions for its variables';

/**
 * Generates all composed steps. Variables that are already assigned must have those values after
 * the second step.
 */
export function compose(expr: Composition, context: Context, path: Path, then: Continuation): void {
  const { variables } = context.builder;
  const [first, second] = expr.args as readonly [Expr, Expr];
  const { builder, out } = context;
  if (expr.owner !== undefined && hasOwnPrimes(expr.owner)) {
    out.push(`${fail(notHere, context)};`);
    return;
  }
  const all = (register: string): string =>
    `[${variables.map((_, i) => `${register}${i}`).join(', ')}]`;
  const registers = (current: string, codes: string, next: string): string =>
    `${all('s')} = ${current}; S.set(${codes}); ${all('p')} = ${next}; sn++; pn++;`;
  const known = path.assigned.map((how): Assignment => (how === 'no' ? 'no' : 'yes'));
  const name = builder.fresh('c');
  const start = `${name}s`;
  const wanted = `${name}p`;
  const codes = `${name}c`;
  const between = `${name}b`;
  const codesBetween = `${name}d`;
  const end = `${name}e`;
  out.push(`const ${start} = ${all('s')}, ${wanted} = ${all('p')}, ${codes} = S.slice();`, 'try {');
  const none = path.assigned.map((): Assignment => 'no');
  const inside: Path = { ...path, open: false, leaf: undefined };
  const { bindings, shifts } = context;
  const afterSecond: Continuation = {
    small: then.small,
    emit: (deeper, last) => {
      deeper.out.push('{', `const ${end} = ${all('p')};`, registers(start, codes, end));
      const assigned = last.assigned.map((how): Assignment => (how === 'no' ? 'no' : 'yes'));
      then.emit({ ...deeper, assigned, bindings, shifts }, { ...last, assigned });
      deeper.out.push(registers(between, codesBetween, end), '}');
    },
  };
  const afterFirst: Continuation = {
    small: false,
    emit: (deeper, middle) => {
      const missing = variables.filter(({ index }) => middle.assigned[index] === 'no');
      if (missing.length > 0) {
        const names = builder.constant(missing.map(({ name }) => name));
        deeper.out.push(`incomplete(${names}, -1, false);`);
        return;
      }
      deeper.out.push(
        '{',
        `const ${between} = ${all('p')}, ${codesBetween} = ${between}.map(stateCode);`,
        registers(between, codesBetween, wanted),
      );
      const at = { ...deeper, assigned: known, bindings, shifts: (shifts ?? 0) + 1 };
      builder.action(second, at, { ...inside, assigned: known }, afterSecond);
      deeper.out.push(registers(start, codes, between), '}');
    },
  };
  builder.action(first, { ...context, assigned: none }, { ...inside, assigned: none }, afterFirst);
  out.push('} finally {', registers(start, codes, wanted), '}');
}

/** For a given step: whether an intermediate state exists. */
export function isComposed(expr: Composition, context: Context): string {
  // A step begins in the current state: a second prime has no meaning.
  if (context.reading === 'next') return fail('A \\cdot B cannot be primed', context);
  const { variables } = context.builder;
  const found = context.builder.fresh('t');
  const inner = block({
    ...context,
    reading: 'current',
    initial: false,
    enabledDepth: (context.enabledDepth ?? 0) + 1,
  });
  const assigned = variables.map((): Assignment => 'yes');
  compose(
    expr,
    { ...inner, assigned },
    { assigned, label: undefined, open: false },
    { small: true, emit: (deeper) => deeper.out.push('throw FOUND;') },
  );
  context.out.push(
    `let ${found} = false;`,
    'try {',
    ...inner.out,
    `} catch (error) { if (error !== FOUND) throw error; ${found} = true; }`,
  );
  return found;
}
