/**
 * Finds the local variables that a loop carries from one `await` to the next, such as a worker's
 * count of its jobs. Only a statement of the function itself can reach them. See locals.ts.
 */
import type { AnyNode } from 'acorn';
import { childrenOf, declaredBy } from '../../../services/modules/syntax.ts';
import {
  assignedBy,
  hasAwait,
  isBreakable,
  isFunction,
  isWaitingLoop,
  nodesIn,
} from './statements.ts';

/** The first and the last line of some code, counted from the first line of a variable's loop. */
export type Lines = readonly [number, number];

/** What a statement does with a variable besides passing it to the operation that it awaits. */
export type Use = 'overwrites' | 'updates' | 'reads';

export interface Local {
  readonly name: string;
  readonly isConstant: boolean;
  /** Whether its function is a generator that a helper drives, so that a wait has no line in it. */
  readonly isCompiled: boolean;
  /** From the start of the loop to the end of the variable's block. */
  readonly lines: Lines;
  readonly waits: readonly (readonly [Lines, Use])[];
}

export interface LocalTarget {
  readonly kind: 'local';
  readonly local: Local;
  /** The statement's line, counted as in `Lines`. It is undefined for the declaration. */
  readonly line: number | undefined;
  /** Whether the statement may take a job from a collection, as `count += jobs.shift()` does. */
  readonly mayTake?: boolean;
}

type Sites = readonly (readonly [offset: number, target: LocalTarget])[];
/** The loops that wait, each with the names of the variables that it changes. */
type Loops = ReadonlyMap<AnyNode, ReadonlySet<string>>;

interface Declared {
  readonly name: string;
  readonly isConstant: boolean;
  readonly block: AnyNode;
  /** The offset from which it has a value. */
  readonly from: number;
  /** The offset of a statement that runs once whenever the variable is made. */
  readonly entry?: number | undefined;
}

const takingMethods = /^(shift|pop|splice)$/;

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
      if (node.type === 'CatchClause')
        return declaredBy(node.param).map((name) => ({
          ...parameter,
          name,
          block: node,
          from: node.start,
        }));
      if (node.type !== 'VariableDeclaration') return [];
      const entry = offsetOf(node) ?? (node.kind === 'let' ? node.start : undefined);
      const block = node.kind === 'var' ? body : parent;
      const variable = { isConstant: node.kind === 'const', block, from: node.end, entry };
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
function loopsOf({ name, block, from }: Declared, loops: Loops): readonly AnyNode[] {
  const isCarrier = (loop: AnyNode): boolean =>
    loop === block ? loop.type === 'ForStatement' : loop.start >= from && loop.end <= block.end;
  const all = [...loops].flatMap(([loop, names]) =>
    names.has(name) && isCarrier(loop) ? loop : [],
  );
  return all.filter(
    (loop) => !all.some((outer) => outer.start < loop.start && loop.end <= outer.end),
  );
}

function useIn(statement: AnyNode, name: string): Use | undefined {
  const { await: isAwaitingLoop, left } = Object(statement);
  if (isAwaitingLoop) return declaredBy(left).includes(name) ? 'overwrites' : undefined;
  const code = ownCodeIn(statement);
  const awaits = code.filter(({ type }) => /^(Await|Yield)Expr/.test(type));
  const isAwaited = ({ start, end }: AnyNode): boolean =>
    awaits.every((one) => one.start <= start && end <= one.end);
  const mentions = code.filter((node) => isVariable(node, name));
  if (mentions.every(isAwaited)) return undefined;
  const assignment = code.find((node) => assignedBy(node).some((one) => isVariable(one, name)));
  if (assignment === undefined) return 'reads';
  if (!/^(\?\?|\|\|)?=$/.test(Object(assignment).operator)) return 'updates';
  const reads = mentions.filter(
    (one) => one.start < assignment.end && !assignedBy(assignment).includes(one),
  );
  if (reads.length === 0) return 'overwrites';
  return reads.every(isAwaited) ? 'reads' : 'updates';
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

/** The node's inner statements at which the debugger can stop, in the order of the source. */
const stopsIn = (root: AnyNode): readonly AnyNode[] =>
  nodesIn(root)
    .flatMap((parent) =>
      isFunction(parent) ? [] : childrenOf(parent).filter((one) => isBreakable(one, parent)),
    )
    .filter((one) => offsetOf(one) !== undefined)
    .sort((one, other) => one.start - other.start);

/** The statements that wait, and those that may be the first to run after a wait. */
function stopsAroundWaits(parent: AnyNode): readonly AnyNode[] {
  const stops: AnyNode[] = [];
  let followsStop = false;
  for (const child of childrenOf(parent)) {
    const own = isBreakable(child, parent) && offsetOf(child) !== undefined ? [child] : [];
    if (hasAwait(child)) {
      stops.push(...own, ...stopsAroundWaits(child));
      followsStop = false;
    } else if (!followsStop) {
      const first = own[0] ?? stopsIn(child)[0];
      if (first !== undefined) stops.push(first);
      followsStop = first !== undefined && parent.type === 'BlockStatement';
    }
  }
  return stops;
}

/** The sites are around the loop's waits and changes, and wherever later code uses the variable. */
function sitesFor(variable: Declared, loop: AnyNode, isCompiled: boolean, source: string): Sites {
  const { name, isConstant, block, from, entry } = variable;
  const lineOf = (offset: number): number =>
    source.slice(loop.start, offset).split('\n').length - 1;
  const isSite = (stop: AnyNode): boolean =>
    ownCodeIn(stop)
      .flatMap((node) => (stop.start < loop.end ? changedBy(node) : node))
      .some((node) => isVariable(node, name));
  const stops = [...new Set([...stopsAroundWaits(loop), ...stopsIn(block).filter(isSite)])].filter(
    ({ start }) => start >= Math.max(from, loop.start),
  );
  const waits = [loop, ...stops].flatMap((stop) => {
    const use = useIn(stop, name);
    if (use === undefined) return [];
    const ends = ownCodeIn(stop).map((node) => (node === stop ? stop.start : node.end));
    return [[[lineOf(stop.start), lineOf(Math.max(...ends))], use] as const];
  });
  const local: Local = { name, isConstant, isCompiled, lines: [0, lineOf(block.end)], waits };
  const siteOf = (stop: AnyNode): Sites[number] => {
    const mayTake = ownCodeIn(stop).some((node) => takingMethods.test(Object(node).property?.name));
    return [offsetOf(stop)!, { kind: 'local', local, line: lineOf(offsetOf(stop)!), mayTake }];
  };
  return [
    ...stops.map(siteOf),
    ...(isCompiled ? [[entry!, { kind: 'local', local, line: undefined }] as const] : []),
  ];
}

export interface Carried {
  readonly sites: Sites;
  /** The carried variables that an inner function uses too. They live on the heap. */
  readonly captured: readonly string[];
}

/** Returns undefined unless the function is async, or a compiler has made it from one that was. */
export function carriedIn(code: AnyNode, parent: AnyNode, source: string): Carried | undefined {
  const { async, generator } = Object(code);
  if (!async && !(generator && parent.type === 'CallExpression')) return undefined;
  const namesChangedIn = (loop: AnyNode) =>
    new Set(nodesIn(loop).flatMap(changedBy).flatMap(declaredBy));
  const loops: Loops = new Map(
    nodesIn(code)
      .filter(isWaitingLoop)
      .map((loop) => [loop, namesChangedIn(loop)]),
  );
  const all = loops.size > 0 ? declaredIn(code) : [];
  const isHidden = (variable: Declared): boolean =>
    all.some(
      ({ name, from }) =>
        name === variable.name && from > variable.from && from < variable.block.end,
    );
  const carried = all.filter((one) => loopsOf(one, loops).length > 0 && !isHidden(one));
  const captured = carried.filter((one) => !one.isConstant && isCapturedIn(one.block, one.name));
  return {
    sites: carried
      .filter((one) => !captured.includes(one) && (async || one.entry !== undefined))
      .flatMap((one) => loopsOf(one, loops).flatMap((loop) => sitesFor(one, loop, !async, source))),
    captured: captured.map(({ name }) => name),
  };
}
