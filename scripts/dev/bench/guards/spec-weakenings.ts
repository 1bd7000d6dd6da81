/**
 * Weakens the guards and comparisons of the definitions that `Next` uses. Properties, `TypeOK` and
 * `Init` stay as they are, and so does the assignment of each primed variable.
 */
import {
  childrenOf,
  contextOf,
} from '../../../../harness/conformance/mutants/automatic/spec-operators.ts';
import { namesIn } from '../../../../harness/conformance/mutants/automatic/used-definitions.ts';
import type { Expression } from '../../../../harness/tla/syntax/ast.ts';
import { parse } from '../../../../harness/tla/syntax/parse.ts';
import { type Towards, type Weakening, weakerComparisons } from './weakening.ts';

interface Definition {
  readonly file: string;
  readonly text: string;
  readonly name: string;
  readonly body: Expression;
  readonly source: ReturnType<typeof contextOf>;
}

/** `modules` has the texts by path. The grammar must have been loaded. */
export function specWeakenings(modules: ReadonlyMap<string, string>): readonly Weakening[] {
  const definitions = [...modules].flatMap(([file, text]) => definitionsIn(file, text));
  const used = new Set(definitions.map(({ name }) => name).filter((name) => name.endsWith('Next')));
  for (const name of used)
    for (const definition of definitions.filter((each) => each.name === name))
      for (const other of namesIn(definition.body)) used.add(other);
  // A definition comes after those that it uses, so one pass finds all actions.
  const actions = new Set(["'", 'UNCHANGED']);
  const isAction = (node: Expression): boolean => namesIn(node).some((name) => actions.has(name));
  for (const { name, body } of definitions) if (isAction(body)) actions.add(name);
  // The calls of Min and Max are weakened instead of their definitions.
  return definitions
    .filter(({ name }) => used.has(name) && !extremes.includes(name))
    .flatMap((definition) => new Weakener(definition, isAction).weakenings());
}

const extremes = ['Min', 'Max'];

function definitionsIn(file: string, text: string): readonly Definition[] {
  const [module] = parse(text, file).modules;
  if (module === undefined) return [];
  const source = contextOf(text, module);
  return module.units.flatMap((unit) =>
    unit.kind === 'operator' || unit.kind === 'functionDefinition'
      ? [{ file, text, name: unit.name.name, body: unit.body, source }]
      : [],
  );
}

/** The operands of a conjunction or a disjunction, whether it is a list or infix. */
function operandsOf(node: Expression, kind: 'and' | 'or'): readonly Expression[] | undefined {
  if (node.kind === kind) return node.items;
  const sign = kind === 'and' ? '/\\' : '\\/';
  return node.kind === 'apply' && node.name === sign ? node.args : undefined;
}

const unordered = ['string', 'boolean', 'set', 'tuple', 'record', 'map', 'filter'];

class Weakener {
  readonly #found: Weakening[] = [];
  readonly #definition: Definition;
  readonly #isAction: (node: Expression) => boolean;

  constructor(definition: Definition, isAction: (node: Expression) => boolean) {
    this.#definition = definition;
    this.#isAction = isAction;
  }

  weakenings(): readonly Weakening[] {
    this.#visit(this.#definition.body, true, true);
    return this.#found;
  }

  /** `isGuard` says that the node is an action, or a part of the condition that enables one. */
  #visit(node: Expression, towards: Towards, isGuard: boolean): void {
    const onlyAddsSteps = isGuard && this.#isAction(this.#definition.body);
    const droppable = operandsOf(node, towards ? 'and' : 'or');
    for (const operand of droppable ?? []) this.#drop(operand, towards, onlyAddsSteps);
    if (node.kind === 'filter') this.#drop(node.body, towards, false);
    if (node.kind === 'if')
      for (const value of [true, false]) this.#drop(node.condition, value, false);
    if (node.kind === 'apply' && !this.#isAction(node)) this.#compare(node, towards, onlyAddsSteps);
    for (const [index, child] of childrenOf(node).entries()) {
      const isNegated = node.kind === 'apply' && ['~', '=>'].includes(node.name) && index === 0;
      this.#visit(child, towards !== isNegated, isGuard && passesGuard(node, child));
    }
  }

  /** A junction of the same kind loses one operand at a time, so it is not dropped as a whole. */
  #drop(node: Expression, value: boolean, onlyAddsSteps: boolean): void {
    if (this.#isAction(node) || operandsOf(node, value ? 'and' : 'or') !== undefined) return;
    this.#add(node, { operator: 'dropped', replacement: value ? 'TRUE' : 'FALSE', onlyAddsSteps });
  }

  #compare(node: Expression & { kind: 'apply' }, towards: Towards, onlyAddsSteps: boolean): void {
    const { text, source } = this.#definition;
    const [first, second] = node.args;
    if (first === undefined || second === undefined) return;
    if (extremes.includes(node.name))
      for (const operand of node.args)
        this.#add(node, { operator: 'operand', replacement: `(${source.textOf(operand)})` });
    if (node.args.some(({ kind }) => unordered.includes(kind))) return;
    const gap = text.slice(source.endOf(first), source.startOf(second));
    const sign = gap.replace(/[\s()]/g, '');
    const at = source.endOf(first) + gap.indexOf(sign);
    const left = text.slice(source.startOf(node), at);
    const right = text.slice(at + sign.length, source.endOf(node));
    for (const change of weakerComparisons({ left, sign, right }, towards))
      this.#add(node, { ...change, onlyAddsSteps });
  }

  /** What follows the node keeps its column, because the columns of bullets have a meaning. */
  #add(node: Expression, change: Omit<Weakening, 'file' | 'within' | 'start' | 'end'>): void {
    const { file, name: within, source } = this.#definition;
    const replacement = `${change.replacement}\n${' '.repeat(node.span.endColumn)}`;
    const place = { file, within, start: source.startOf(node), end: source.endOf(node) };
    this.#found.push({ ...place, ...change, replacement });
  }
}

/** Whether a child decides only whether the node holds, and never which value something gets. */
function passesGuard(node: Expression, child: Expression): boolean {
  if (node.kind === 'quantifier' || node.kind === 'let') return child === node.body;
  if (node.kind === 'apply') return ['/\\', '\\/', '~', '=>'].includes(node.name);
  return node.kind === 'and' || node.kind === 'or';
}
