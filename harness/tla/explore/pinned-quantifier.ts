/**
 * Removes the enumeration from `\E x \in S : P` where P can hold only for one known value of x. The
 * result, `\E x \in {value} : x \in S /\ P`, is equivalent. Its cost does not depend on the size of
 * S, and when it is false because of the bound, the explanation names `x \in S`.
 */
import type { Binding, Expr, Local } from '../semantics/ir.ts';

export type Quantifier = Extract<Expr, { kind: 'quantifier' }>;

/** `known`: the expressions that count as known values, compared by identity. */
export function pinned(quantifier: Quantifier, known: readonly Expr[]): Expr {
  const bounds: Expr[] = [];
  const pin = (local: Local, set: Expr): Binding => {
    const value = forcedValue(quantifier.body, local, known);
    if (value === undefined) return { names: [local], tuple: false, set };
    const span = { ...set.span, line: local.span.line, column: local.span.column };
    const name: Expr = { kind: 'local', local, span: local.span };
    bounds.push({ kind: 'builtin', name: '\\in', args: [name, set], span });
    return { names: [local], tuple: false, set: { kind: 'set', items: [value], span } };
  };
  const bindings = quantifier.bindings.flatMap((binding) =>
    binding.tuple ? [binding] : binding.names.map((local) => pin(local, binding.set)),
  );
  if (bounds.length === 0) return quantifier;
  const { body, span } = quantifier;
  return { ...quantifier, bindings, body: { kind: 'and', items: [...bounds, body], span } };
}

/**
 * The known value that `local` must equal for `expr` to be true, if the form of `expr` shows one.
 */
function forcedValue(expr: Expr, local: Local, known: readonly Expr[]): Expr | undefined {
  const forcedBy = (part: Expr): Expr | undefined => forcedValue(part, local, known);
  const inEveryBranch = (branches: readonly Expr[]): Expr | undefined => {
    const [first, ...others] = branches.filter((branch) => !isFalse(branch)).map(forcedBy);
    return others.every((other) => other === first) ? first : undefined;
  };
  switch (expr.kind) {
    case 'builtin':
      return expr.name === '=' && isLocal(expr.args[0], local)
        ? known.find((value) => value === expr.args[1])
        : undefined;
    case 'and':
      return expr.items.map(forcedBy).find(isDefined);
    case 'or':
      return inEveryBranch(expr.items);
    case 'if':
      return inEveryBranch([expr.then, expr.else]);
    case 'case':
      return inEveryBranch([...expr.arms.map(({ value }) => value), expr.other].filter(isDefined));
    case 'quantifier':
      return expr.quantifier === '\\E' ? forcedBy(expr.body) : undefined;
    case 'let':
      return forcedBy(expr.body);
    case 'call': {
      const { definition, args } = expr;
      if (definition.native !== undefined || definition.recursive) return undefined;
      return definition.parameters
        .filter((_, i) => isLocal(args[i] as Expr, local))
        .map((parameter) => forcedValue(definition.body(), parameter, known))
        .find(isDefined);
    }
    default:
      return undefined;
  }
}

function isLocal(expr: Expr | undefined, local: Local): boolean {
  return expr?.kind === 'local' && expr.local === local;
}

function isFalse(expr: Expr): boolean {
  return expr.kind === 'value' && expr.value === false;
}

function isDefined(expr: Expr | undefined): expr is Expr {
  return expr !== undefined;
}
