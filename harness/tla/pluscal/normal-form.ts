/**
 * A form of a module in which two translations of one algorithm are equal, whichever translator
 * wrote them. It leaves out layout, the order of definitions and variables, the spelling of
 * UNCHANGED, the name `Terminating`, and the positions in the messages of assertions.
 */
import type { Expression, Module, Unit } from '../syntax/ast.ts';

/** The first name that the two modules define differently, or undefined if they agree. */
export function firstDifference(left: Module, right: Module): string | undefined {
  const a = normalForm(left);
  const b = normalForm(right);
  return [...a.keys(), ...b.keys()].find((name) => a.get(name) !== b.get(name));
}

/** The operands of nested conjunctions or disjunctions, with or without bullets. */
export function operandsOf(node: Expression, kind: 'and' | 'or'): readonly Expression[] {
  const isInfix = node.kind === 'apply' && node.name === (kind === 'and' ? '/\\' : '\\/');
  const items = isInfix ? node.args : node.kind === kind ? node.items : undefined;
  return items?.flatMap((item) => operandsOf(item, kind)) ?? [node];
}

function normalForm({ units }: Module): ReadonlyMap<string, string> {
  const terminating = units.find((unit) => titleOf(unit) === 'Terminating');
  const body = terminating?.kind === 'operator' ? terminating.body : undefined;
  const forms = new Map<string, string[]>();
  for (const unit of units) {
    if (unit === terminating) continue;
    const title = titleOf(unit);
    const texts = elementsOf(unit).map((each) => JSON.stringify(normalised(each, body)));
    forms.set(title, [...(forms.get(title) ?? []), ...texts]);
  }
  return new Map([...forms].map(([title, texts]) => [title, texts.sort().join()]));
}

function titleOf(unit: Unit): string {
  return 'name' in unit && typeof unit.name === 'object' ? unit.name.name : unit.kind.toUpperCase();
}

/** The parts of a unit whose order does not matter. */
function elementsOf(unit: Unit): readonly object[] {
  if (unit.kind === 'variables') return unit.names;
  return unit.kind === 'operator' && unit.name.name === 'vars' ? itemsOf(unit.body) : [unit];
}

function itemsOf(node: Expression): readonly Expression[] {
  return node.kind === 'tuple' ? node.items : [node];
}

function normalised(tree: unknown, terminating?: Expression): unknown {
  if (typeof tree !== 'object' || tree === null) return tree;
  const inner = (part: unknown): unknown => normalised(part, terminating);
  if (Array.isArray(tree)) return tree.map(inner);
  const node = tree as Expression;
  if (node.kind === 'name' && node.name === 'Terminating' && terminating)
    return normalised(terminating);
  if (node.kind === 'string' && node.value.startsWith('Failure of assertion at line '))
    return 'assertion';
  for (const kind of ['and', 'or'] as const) {
    const operands = operandsOf(node, kind);
    if (operands.length > 1) return { [kind]: operands.map(inner) };
    if (operands[0] !== node) return inner(operands[0]);
  }
  const unchanged = unchangedIn(node)?.map((each) => JSON.stringify(inner(each)));
  if (unchanged !== undefined) return { unchanged: unchanged.sort() };
  return Object.entries(node).flatMap(([key, part]) => (key === 'span' ? [] : [key, inner(part)]));
}

/** The operands of `UNCHANGED <<x, y>>` or `x' = x`. */
function unchangedIn(node: Expression): readonly Expression[] | undefined {
  if (node.kind !== 'apply') return undefined;
  const [left, right] = node.args;
  if (node.name === 'UNCHANGED') return left && itemsOf(left);
  if (node.name !== '=' || left?.kind !== 'apply' || left.name !== "'") return undefined;
  const [primed] = left.args;
  return primed?.kind === 'name' && right?.kind === 'name' && primed.name === right.name
    ? [right]
    : undefined;
}
