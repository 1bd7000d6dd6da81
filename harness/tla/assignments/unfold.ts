/**
 * Reads an action through its definitions, parameters and LET names, without evaluating it. With
 * `Set(v, e) == v' = e`, the call `Set(x, 1)` is read as `x' = 1`.
 */
import {
  type Argument,
  type Definition,
  type Expr,
  isOperatorArgument,
  type Local,
  type Variable,
} from '../semantics/ir.ts';
import { definitionLevel } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import { parts } from '../semantics/walk.ts';

/** What a parameter or a LET name stands for, with the names that are visible there. */
interface Meaning {
  readonly body: Argument;
  readonly names: Names;
  /** Set for a definition of a LET. */
  readonly parameters?: readonly Local[];
}

export type Names = ReadonlyMap<Local, Meaning>;

export interface Unfolded {
  readonly body: Expr;
  readonly names: Names;
  /** Set if the expression was a call of a module's definition. */
  readonly definition?: Definition;
}

export const noNames: Names = new Map();

/** The definition that a call runs, after the overrides of the configuration. */
function calledBy(expr: Argument): Definition | undefined {
  const written =
    'definition' in expr ? expr.definition : 'constant' in expr && expr.constant.definition;
  const called = written ? resolveOverride(written) : undefined;
  return called === undefined || 'value' in called ? undefined : called;
}

/** One step of unfolding. Recursive and built-in operators are not unfolded. */
export function unfold(expr: Expr, names: Names): Unfolded | undefined {
  if (expr.kind === 'let') {
    const inner = new Map(names);
    for (const { local, body, parameters, recursive } of expr.definitions)
      if (!recursive) inner.set(local, { body, names: inner, parameters });
    return { body: expr.body, names: inner };
  }
  const args = 'args' in expr ? expr.args : [];
  const bind = (parameters: readonly Local[], outer: Names): Names => {
    if (parameters.length === 0) return outer;
    const inner = new Map(outer);
    for (const [i, body] of args.entries()) inner.set(parameters[i] as Local, { body, names });
    return inner;
  };
  if (expr.kind === 'local' || expr.kind === 'callLocal') {
    const meaning = names.get(expr.local);
    if (meaning === undefined || isOperatorArgument(meaning.body)) return undefined;
    return { body: meaning.body, names: bind(meaning.parameters ?? [], meaning.names) };
  }
  const definition = calledBy(expr);
  if (definition === undefined || definition.native !== undefined || definition.recursive)
    return undefined;
  return { body: definition.body(), names: bind(definition.parameters, noNames), definition };
}

/** Thrown when the analysis has used up its steps. */
export class TooLarge extends Error {}

/**
 * Bounds the work on one relation. Unfolding can take exponential time, as in `A2 == A1 \/ A1`.
 */
export class Budget {
  #steps = 300_000;

  spend(): void {
    if (--this.#steps < 0) throw new TooLarge();
  }
}

/** The variables of `x`, of `<<x, y>>` or of a name for them, and otherwise `undefined`. */
export function listedVariables(expr: Expr, names: Names, budget: Budget): Variable[] | undefined {
  budget.spend();
  if (expr.kind === 'variable') return [expr.variable];
  if (expr.kind === 'tuple') {
    const lists = expr.items.map((item) => listedVariables(item, names, budget));
    return lists.every((list) => list !== undefined) ? lists.flat() : undefined;
  }
  const inner = unfold(expr, names);
  return inner && listedVariables(inner.body, inner.names, budget);
}

/** The variables that an expression may prime, or `undefined` if it may prime any variable. */
export function primedVariables(expr: Expr, names: Names, budget: Budget): Variable[] | undefined {
  const found: Variable[] = [];
  const seen = new Set<Meaning | Definition>();
  const isNew = (entry: Meaning | Definition): boolean => seen.size < seen.add(entry).size;

  const collect = (part: Argument, visible: Names): boolean => {
    budget.spend();
    if (part.kind === 'builtin' && part.name === 'ENABLED') return true;
    if (part.kind === 'builtin' && (part.name === "'" || part.name === 'UNCHANGED')) {
      const listed = listedVariables(part.args[0] as Expr, visible, budget);
      found.push(...(listed ?? []));
      return listed !== undefined;
    }
    if (mayPrimeAnything(part)) return false;
    const meaning = 'local' in part ? visible.get(part.local) : undefined;
    if (meaning && isNew(meaning) && !collect(meaning.body, meaning.names)) return false;
    const called = calledBy(part);
    const isAction = called !== undefined && definitionLevel(called) >= 2;
    if (isAction && isNew(called) && !collect(called.body(), noNames)) return false;
    return operandsOf(part).every((operand) => collect(operand, visible));
  };
  return collect(expr, names) ? found : undefined;
}

function mayPrimeAnything(part: Argument): boolean {
  if (part.kind === 'boxAction' || part.kind === 'angleAction') return true;
  if (part.kind === 'operatorBuiltin') return ["'", 'UNCHANGED', '\\cdot'].includes(part.name);
  if (part.kind === 'builtin') return part.name === '\\cdot';
  // A configuration may yet replace a constant operator with an action.
  return 'constant' in part && part.constant.arity > 0 && part.constant.definition === undefined;
}

function operandsOf(part: Argument): readonly Argument[] {
  if (part.kind === 'lambda') return [part.body];
  if (part.kind === 'operatorDefinition') return part.leading;
  if (isOperatorArgument(part)) return [];
  return 'args' in part ? part.args : parts(part);
}

const fixedKinds: ReadonlySet<Argument['kind']> = new Set([
  'value',
  'constant',
  'call',
  'record',
  'set',
  'tuple',
] as const);

/**
 * Whether a condition tests a parameter for which the caller wrote a fixed argument, as in
 * `Reply(Nil)`. The caller then chooses the branch, and the other branches may never be taken.
 */
export function testsFixedArgument(condition: Expr, names: Names, budget: Budget): boolean {
  budget.spend();
  const meaning = condition.kind === 'local' ? names.get(condition.local) : undefined;
  if (meaning === undefined || isOperatorArgument(meaning.body))
    return parts(condition).some((part) => testsFixedArgument(part, names, budget));
  if (meaning.parameters === undefined && fixedKinds.has(meaning.body.kind)) return true;
  return testsFixedArgument(meaning.body, meaning.names, budget);
}
