/**
 * Finds the local variables that a loop carries from one `await` to the next, such as a worker's
 * count of its jobs. Only a statement of the function itself can reach them. See locals.ts.
 */
import type { AnyNode } from 'acorn';
import { childrenOf, declaredBy } from '../../../services/modules/syntax.ts';
import { assignedBy, isBreakable, isFunction, isWaitingLoop, nodesIn } from './statements.ts';

/** The first and the last line of some code, counted from the first line of a variable's loop. */
export type Lines = readonly [number, number];

/** What a statement does with a variable besides passing it to the operation that it awaits. */
export type Use = 'overwrites' | 'updates' | 'reads';

export interface Local {
  readonly name: string;
  readonly isConstant: boolean;
  /** From the start of the loop to the end of the variable's block. */
  readonly lines: Lines;
  readonly waits: readonly (readonly [Lines, Use])[];
}

export interface LocalTarget {
  readonly kind: 'local';
  readonly local: Local;
  /** The statement's line, counted as in `Lines`. */
  readonly line: number;
}

interface Declared {
  readonly name: string;
  readonly isConstant: boolean;
  readonly block: AnyNode;
  /** The offset from which it has a value. */
  readonly from: number;
}

const isNameOfProperty = (child: AnyNode, parent: AnyNode): boolean => {
  const { computed, key, property, value } = Object(parent);
  return !computed && child !== value && (child === key || child === property);
};

const isVariable = (node: AnyNode, name: string): boolean =>
  node.type === 'Identifier' && node.name === name;

const codeIn = (root: AnyNode): readonly AnyNode[] =>
  nodesIn(root, (child, parent) => !isNameOfProperty(child, parent));

/** The code that runs after the breakpoint of a statement, and before any other. */
const ownCodeIn = (statement: AnyNode): readonly AnyNode[] =>
  nodesIn(statement, (...link) => !isNameOfProperty(...link) && !isBreakable(...link));

function declaredIn(code: AnyNode): readonly Declared[] {
  const { params, body } = Object(code);
  const parameter = { isConstant: false, block: body, from: body.start };
  const variables = nodesIn(code).flatMap((parent) =>
    (isFunction(parent) ? [] : childrenOf(parent)).flatMap((node) => {
      if (node.type !== 'VariableDeclaration') return [];
      const block = node.kind === 'var' ? body : parent;
      const variable = { isConstant: node.kind === 'const', block, from: node.end };
      return declaredBy(node).map((name) => ({ ...variable, name }));
    }),
  );
  return [
    ...params.flatMap(declaredBy).map((name: string) => ({ ...parameter, name })),
    ...variables,
  ];
}

/** Whether a function inside the code uses the variable. */
function isCapturedIn(code: AnyNode, name: string): boolean {
  const uses = (inner: AnyNode): boolean =>
    !declaredIn(inner).some((one) => one.name === name) &&
    (codeIn(inner).some((node) => isVariable(node, name)) || isCapturedIn(inner, name));
  return nodesIn(code).some((node) => node !== code && isFunction(node) && uses(node));
}

/** The variables to which the node itself assigns, or whose collection it adds to. */
function changedBy(node: AnyNode): readonly AnyNode[] {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression')
    return assignedBy(node);
  const { object, property } = node.callee;
  return /^(push|unshift|set|add)$/.test(Object(property).name) ? [object] : [];
}

/** The outermost loops that carry the variable. The head of `for` may declare it. */
function loopsOf({ name, block, from }: Declared): readonly AnyNode[] {
  const isCarrier = (node: AnyNode): boolean =>
    (node === block ? node.type === 'ForStatement' : node.start >= from) && isWaitingLoop(node);
  const changes = (node: AnyNode): boolean => changedBy(node).some((one) => isVariable(one, name));
  return nodesIn(block, (_, parent) => !isCarrier(parent)).filter(
    (node) => isCarrier(node) && nodesIn(node).some(changes),
  );
}

function useIn(statement: AnyNode, name: string): Use | undefined {
  const code = ownCodeIn(statement);
  const awaits = code.filter(({ type }) => type === 'AwaitExpression');
  const isAwaited = ({ start, end }: AnyNode): boolean =>
    awaits.every((one) => one.start <= start && end <= one.end);
  const mentions = code.filter((node) => isVariable(node, name));
  if (mentions.every(isAwaited)) return undefined;
  const assignment = code.find((node) => assignedBy(node).some((one) => isVariable(one, name)));
  if (assignment === undefined) return 'reads';
  return Object(assignment).operator === '=' && mentions.length === 1 ? 'overwrites' : 'updates';
}

/** The first place at which the debugger stops for a statement, if it evaluates anything. */
function offsetOf(statement: AnyNode): number | undefined {
  if (/^For(In|Of)/.test(statement.type)) return Object(statement).right.start;
  if (statement.type === 'VariableDeclaration')
    return statement.declarations.find(({ init }) => init)?.init?.start;
  return ownCodeIn(statement).length > 1 || statement.type === 'Identifier'
    ? statement.start
    : undefined;
}

/** The sites are all statements of the loop, and the later ones that use the variable. */
function sitesFor(
  { name, isConstant, block, from }: Declared,
  loop: AnyNode,
  source: string,
): readonly (readonly [number, LocalTarget])[] {
  const lineOf = (offset: number): number =>
    source.slice(loop.start, offset).split('\n').length - 1;
  const isSite = (node: AnyNode): boolean =>
    node.start >= Math.max(from, loop.start) &&
    (node.end <= loop.end || ownCodeIn(node).some((one) => isVariable(one, name)));
  const statements = nodesIn(block).flatMap((parent) =>
    isFunction(parent) ? [] : childrenOf(parent).filter((one) => isBreakable(one, parent)),
  );
  const sites = statements.filter(isSite);
  const waits = sites.flatMap((site) => {
    const use = useIn(site, name);
    if (use === undefined) return [];
    const ends = ownCodeIn(site).map((node) => (node === site ? site.start : node.end));
    return [[[lineOf(site.start), lineOf(Math.max(...ends))], use] as const];
  });
  const local: Local = { name, isConstant, lines: [0, lineOf(block.end)], waits };
  return sites
    .flatMap((site) => offsetOf(site) ?? [])
    .map((offset) => [offset, { kind: 'local', local, line: lineOf(offset) }]);
}

export interface Carried {
  readonly sites: readonly (readonly [offset: number, target: LocalTarget])[];
  /** The carried variables that an inner function uses too. They live on the heap. */
  readonly captured: readonly string[];
}

/** `code` is an async function. */
export function carriedIn(code: AnyNode, source: string): Carried {
  const all = nodesIn(code).some(isWaitingLoop) ? declaredIn(code) : [];
  const isHidden = (variable: Declared): boolean =>
    all.some(
      ({ name, from }) =>
        name === variable.name && from > variable.from && from < variable.block.end,
    );
  const carried = all.filter((one) => !isHidden(one) && loopsOf(one).length > 0);
  const captured = carried.filter((one) => !one.isConstant && isCapturedIn(one.block, one.name));
  return {
    sites: carried
      .filter((one) => !captured.includes(one))
      .flatMap((one) => loopsOf(one).flatMap((loop) => sitesFor(one, loop, source))),
    captured: captured.map(({ name }) => name),
  };
}
