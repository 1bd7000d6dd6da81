/**
 * Memoizes `[A]_v` under a refinement mapping. The concrete variables that such a formula reads
 * rarely have the same values twice, but many concrete steps map to the same abstract step. So the
 * key is the values of the mapping before and after the step, together with any variable that the
 * action reads directly.
 */
import type { Definition, Expr } from '../semantics/ir.ts';
import { definitionLevel } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import type { Assembly } from './assembly.ts';
import { type Context, primed } from './context.ts';
import { isHeavy } from './cost.ts';
import { lookUp, memoIn, storeFound } from './memo.ts';
import { type Part, unmemoized } from './memoized-functions.ts';
import { isPure } from './purity.ts';
import { keysOfReads, readsOf } from './reads.ts';

/**
 * The source of the function for a conjunct, which `part` computes. Undefined if the conjunct is
 * not a step of a refinement that is worth a memo. `start` is a context without bindings.
 */
export function memoizedByAbstractStep(
  conjunct: Expr,
  part: Part,
  start: Context,
  assembly: Assembly,
): string[] | undefined {
  if (conjunct.kind !== 'boxAction' || !start.builder.memoizes) return undefined;
  const mapping = new Map(stateFunctionsIn(conjunct.subscript));
  if (mapping.size === 0 || !isPure(conjunct) || !isHeavy(conjunct)) return undefined;

  const context: Context = { ...start, out: [] };
  const mappedValues = [...mapping.values()].flatMap((call) => [
    start.builder.expr(call, context),
    start.builder.expr(call, primed(context)),
  ]);
  const mappedKeys = mappedValues.map((_, i) => `m${i}`);
  const directReads = readsOf([conjunct], 'current', new Set(mapping.keys()));
  const keys = [...mappedKeys, ...keysOfReads(directReads)];
  const code = memoIn(assembly, keys.length, true);
  const { memo } = code;
  const evaluate = `${part.name}_now()`;
  return [
    `function ${part.name}() {`,
    'if (stale) settle();',
    `if (${memo}.rest > 0) { ${memo}.rest--; return ${evaluate}; }`,
    `let ${mappedKeys.join(', ')};`,
    // The formula may hold without evaluating a part of the mapping that is undefined in this
    // state. If it does need that part, evaluating it raises the same error again.
    'try {',
    ...context.out,
    ...mappedValues.map((value, i) => `${mappedKeys[i]} = keyOf(${value}, ${memo});`),
    `} catch { return ${evaluate}; }`,
    `if (${mappedKeys.map((key) => `${key} === 0`).join(' || ')}) return ${evaluate};`,
    ...lookUp(code, keys, () => 'return true;'),
    `if (!${evaluate}) return false;`,
    storeFound(code, keys, 'true'),
    'return true;',
    '}',
    ...unmemoized(part),
  ];
}

/**
 * The state functions that a subscript lists, each with an expression that calls it. For the
 * subscript of an instantiated specification, these are the expressions of its `WITH`.
 */
function stateFunctionsIn(subscript: Expr): readonly (readonly [Definition, Expr])[] {
  if (subscript.kind === 'tuple') return subscript.items.flatMap(stateFunctionsIn);
  if (subscript.kind !== 'call' || subscript.args.length > 0) return [];
  const definition = resolveOverride(subscript.definition);
  if ('value' in definition || definition.native !== undefined || definition.recursive) return [];
  const body = definition.body();
  if (body.kind === 'variable' || definitionLevel(definition) !== 1) return [];
  const isListOfVariables = subscript.standsFor === undefined && body.kind === 'tuple';
  return isListOfVariables ? stateFunctionsIn(body) : [[definition, subscript]];
}
