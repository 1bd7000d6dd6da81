/**
 * Which built-in operators an expression can reach through its definitions, and so whether its
 * value may be cached.
 */
import type { Argument, Definition, Expr } from '../semantics/ir.ts';
import { resolveOverride } from '../semantics/override.ts';
import { parts } from '../semantics/walk.ts';

const random = [
  'RandomElement',
  'RandomSubset',
  'RandomSetOfSubsets',
  'RandomSubsetSet',
  'TestRandomSetOfSubsets',
];

/** Built-in operators that are nondeterministic or have side effects. They are never memoized. */
const impure = new Set([
  ...random,
  'TLCGet',
  'TLCSet',
  'Print',
  'PrintT',
  'Assert',
  'JavaTime',
  'TLCGetOrDefault',
  'TLCGetAndSet',
  'JsonSerialize',
  'JsonDeserialize',
  'ndJsonSerialize',
  'ndJsonDeserialize',
  'Serialize',
  'Deserialize',
  'CSVRead',
  'CSVRecords',
  'CSVWrite',
  'CSVWriteRecord',
  'SVGSerialize',
  '_TEPosition',
  'Trace',
  'CounterExample',
]);

/** Built-in operators whose value depends on the progress of the search. */
const runQueries = new Set([
  'TLCGet',
  'TLCGetOrDefault',
  'TLCGetAndSet',
  '_TEPosition',
  'Trace',
  'CounterExample',
]);

const isImpure = reaches(
  ({ name, native }) => impure.has(name) || native?.refusal !== undefined,
  // The intermediate state is read from registers that no memo key can name.
  (expr) => expr.kind === 'builtin' && expr.name === '\\cdot',
);

export function isPure(expr: Expr): boolean {
  return !isImpure(expr);
}

/**
 * Whether the expression calls TLCGet, and so is not constant despite its level. Random values are
 * still chosen once, as in TLC.
 */
export const callsTlcGet = callsAnyOf(runQueries);

/** Whether a second evaluation in the same states may give another value. */
export const isUnrepeatable = callsAnyOf(new Set([...runQueries, ...random]));

export const isRandom = callsAnyOf(new Set(random));

/** Whether the expression mentions an infinite set of the standard modules. */
export const mayBeInfinite = callsAnyOf(new Set(['Nat', 'Int', 'Real', 'Seq']));

/** Tests whether an expression or a definition that it reaches has such a part. */
export function hasPart(isPart: Test): Test {
  return reaches(() => false, isPart);
}

export const hasEnabled = hasPart((expr) => expr.kind === 'builtin' && expr.name === 'ENABLED');

type Test = (expr: Expr) => boolean;

function callsAnyOf(natives: ReadonlySet<string>): Test {
  return reaches(({ name }) => natives.has(name));
}

/**
 * The definitions in effect for the operator that is applied here, and for those that are passed to
 * it.
 */
export function calledBy(expr: Argument, called: Definition[] = []): Definition[] {
  let named: Definition | undefined;
  if (expr.kind === 'call' || expr.kind === 'operatorDefinition') named = expr.definition;
  if (expr.kind === 'constant' || expr.kind === 'operatorConstant')
    named = expr.constant.definition;
  const target = named && resolveOverride(named);
  if (target !== undefined && !('value' in target)) called.push(target);
  const args = 'args' in expr ? expr.args : 'leading' in expr ? expr.leading : [];
  for (const arg of args)
    if (arg.kind === 'operatorDefinition' || arg.kind === 'operatorConstant') calledBy(arg, called);
  return called;
}

/**
 * Only final answers are cached: within a cycle of definitions, none is known before all have been
 * read.
 */
function reaches(isNative: (definition: Definition) => boolean, isPart: Test = () => false): Test {
  const known = new WeakMap<Expr | Definition, boolean>();
  const inDefinition = (root: Definition): boolean => {
    if (known.has(root)) return known.get(root) === true;
    const reached = new Set([root]);
    const scan: Test = (expr) => {
      for (const definition of calledBy(expr)) reached.add(definition);
      return isPart(expr) || parts(expr).some(scan);
    };
    for (const each of reached) {
      if (!(known.get(each) ?? (each.native ? isNative(each) : scan(each.body())))) continue;
      known.set(root, true);
      return true;
    }
    for (const each of reached) known.set(each, false);
    return false;
  };
  const inExpr: Test = (expr) => {
    if (expr.kind === 'value' || expr.kind === 'variable' || expr.kind === 'local') return false;
    if (!known.has(expr))
      known.set(
        expr,
        isPart(expr) || parts(expr).some(inExpr) || calledBy(expr).some(inDefinition),
      );
    return known.get(expr) === true;
  };
  return inExpr;
}
