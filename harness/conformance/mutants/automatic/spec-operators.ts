/**
 * Mutation operators for TLA+: a dropped conjunct, a weaker guard, the other quantifier, a missing
 * or extra prime, an off-by-one bound. They work on the syntax tree and produce text edits. Mutants
 * that obviously cannot run, such as one that leaves a variable without a next value, are not
 * generated.
 */
import type { Expression, Module, Span } from '../../../tla/syntax/ast.ts';
import { parse } from '../../../tla/syntax/parse.ts';
import type { Edit } from './edit.ts';

interface Change {
  readonly operator: string;
  readonly replacement: string;
  readonly from?: number;
  readonly to?: number;
}

interface Context {
  readonly textOf: (node: { readonly span: Span }) => string;
  readonly startOf: (node: { readonly span: Span }) => number;
  readonly endOf: (node: { readonly span: Span }) => number;
  readonly variables: ReadonlySet<string>;
}

/** All changes of a module. The grammar must have been loaded. */
export function specEdits(file: string, text: string): readonly Edit[] {
  const [module] = parse(text, file).modules;
  if (module === undefined) return [];
  const context = contextOf(text, module);
  const edits: Edit[] = [];
  for (const unit of module.units) {
    if (unit.kind !== 'operator' && unit.kind !== 'functionDefinition') continue;
    visit(unit.body, (node) => {
      const start = context.startOf(node);
      const end = context.endOf(node);
      for (const { from = start, to = end, ...change } of changesOf(node, context))
        edits.push({ file, within: unit.name.name, start: from, end: to, ...change });
    });
  }
  return edits;
}

export function contextOf(text: string, module: Module): Context {
  const lines = [0];
  for (let i = 0; i < text.length; i++) if (text[i] === '\n') lines.push(i + 1);
  const startOf: Context['startOf'] = ({ span }) => (lines[span.line - 1] ?? 0) + span.column - 1;
  const endOf: Context['endOf'] = ({ span }) => (lines[span.endLine - 1] ?? 0) + span.endColumn;
  const variables = module.units.flatMap((unit) =>
    unit.kind === 'variables' ? unit.names.map(({ name }) => name) : [],
  );
  return {
    startOf,
    endOf,
    textOf: (node) => text.slice(startOf(node), endOf(node)),
    variables: new Set(variables),
  };
}

/** Every expression inside, the node itself first. */
function visit(node: Expression, look: (node: Expression) => void): void {
  look(node);
  for (const child of childrenOf(node)) visit(child, look);
}

/** The expressions directly inside a node. */
export function childrenOf(node: object): readonly Expression[] {
  return Object.entries(node).flatMap(([name, value]: [string, unknown]): readonly Expression[] => {
    if (name === 'span' || typeof value !== 'object' || value === null) return [];
    const isExpression = 'kind' in value && 'span' in value && !isNoExpression(value.kind);
    return isExpression ? [value as Expression] : childrenOf(value);
  });
}

/** Definitions inside LET are traversed. Patterns and parameters are not mutated. */
function isNoExpression(kind: unknown): boolean {
  return ['identifier', 'tuplePattern', 'operator', 'functionDefinition'].includes(String(kind));
}

const others: Readonly<Record<string, readonly string[]>> = {
  '=': ['#'],
  '#': ['='],
  '/=': ['='],
  '<': ['=<', '>='],
  '>': ['>=', '=<'],
  '=<': ['<', '>'],
  '<=': ['<', '>'],
  '\\leq': ['<', '>'],
  '>=': ['>', '<'],
  '\\geq': ['>', '<'],
  '\\in': ['\\notin'],
  '\\notin': ['\\in'],
  '+': ['-'],
  '-': ['+'],
  '\\cup': ['\\cap'],
  '\\union': ['\\cap'],
  '\\cap': ['\\cup'],
  '..': [],
};
const comparing = new Set([
  '=',
  '#',
  '/=',
  '<',
  '>',
  '=<',
  '<=',
  '\\leq',
  '>=',
  '\\geq',
  '\\in',
  '\\notin',
]);
const keepsLeft = new Set(['\\cup', '\\union', '\\', '\\cap']);

function changesOf(node: Expression, context: Context): readonly Change[] {
  switch (node.kind) {
    case 'and':
    case 'or':
      return node.items
        .filter((item) => !isAssignment(item, context))
        .map((item) => ({
          operator: node.kind === 'and' ? 'conjunct dropped' : 'disjunct dropped',
          replacement: node.kind === 'and' ? 'TRUE' : 'FALSE',
          from: context.startOf(item),
          to: context.endOf(item),
        }));
    case 'apply':
      return applied(node, context);
    case 'quantifier': {
      const sign = context.startOf(node);
      const replacement = node.quantifier === '\\A' ? '\\E' : '\\A';
      return [{ operator: 'quantifier', replacement, from: sign, to: sign + 2 }];
    }
    case 'number': {
      const value = Number(node.digits);
      if (!Number.isSafeInteger(value)) return [];
      const near = value > 0 ? [value + 1, value - 1] : [1];
      return near.map((other) => ({ operator: 'off by one', replacement: String(other) }));
    }
    case 'if': {
      const yes = context.textOf(node.then);
      const no = context.textOf(node.else);
      return [yes, no].map((branch) => ({ operator: 'branch', replacement: `(${branch})` }));
    }
    case 'except':
      return [{ operator: 'update dropped', replacement: context.textOf(node.base) }];
    case 'set':
      return node.items.length < 2 ? [] : elements(node.items, context);
    case 'name':
      return context.variables.has(node.name)
        ? [{ operator: 'primed', replacement: `${node.name}'` }]
        : [];
    default:
      return [];
  }
}

/**
 * `x' = e`, `x' \in S` and UNCHANGED: without them a variable has no next value, and nothing runs.
 */
function isAssignment(item: Expression, context: Context): boolean {
  if (item.kind !== 'apply') return false;
  if (item.name === 'UNCHANGED') return true;
  const [left] = item.args;
  return (
    (item.name === '=' || item.name === '\\in') && left !== undefined && isPrimed(left, context)
  );
}

function isPrimed(node: Expression, context: Context): boolean {
  return node.kind === 'apply' && context.textOf(node).endsWith("'");
}

function applied(
  node: Extract<Expression, { kind: 'apply' }>,
  context: Context,
): readonly Change[] {
  const [left, right] = node.args;
  if (left === undefined) return [];
  if (right === undefined) {
    if (isPrimed(node, context))
      return [{ operator: 'unprimed', replacement: context.textOf(left) }];
    return node.name === '~' || node.name === '\\lnot'
      ? [{ operator: 'negation dropped', replacement: `(${context.textOf(left)})` }]
      : [];
  }
  // Only infix operators are mutated. `Op(a, b)` starts with its name.
  if (context.startOf(left) !== context.startOf(node) || isAssignment(node, context)) return [];
  const a = context.textOf(left);
  const b = context.textOf(right);
  if (node.name === '/\\' || node.name === '\\/') {
    const dropped = node.name === '/\\' ? 'conjunct dropped' : 'disjunct dropped';
    const [one, other] = [a, b].map((side) => ({ operator: dropped, replacement: `(${side})` }));
    const sides = isAssignment(right, context) ? [] : [one as Change];
    return isAssignment(left, context) ? sides : [...sides, other as Change];
  }
  if (node.name === '=>') return [{ operator: 'antecedent dropped', replacement: `(${b})` }];
  const at = { from: context.endOf(left), to: context.startOf(right) };
  const operator = comparing.has(node.name) ? 'comparison' : 'operator';
  const changes: Change[] = (others[node.name] ?? []).map((other) => ({
    operator,
    replacement: ` ${other} `,
    ...at,
  }));
  if (keepsLeft.has(node.name))
    changes.push({ operator: 'operand dropped', replacement: `(${a})` });
  return changes;
}

function elements(items: readonly Expression[], context: Context): readonly Change[] {
  return items.map((item, index) => {
    const next = items[index + 1];
    const previous = items[index - 1];
    return {
      operator: 'element dropped',
      replacement: '',
      from:
        next === undefined && previous !== undefined
          ? context.endOf(previous)
          : context.startOf(item),
      to: next === undefined ? context.endOf(item) : context.startOf(next),
    };
  });
}
