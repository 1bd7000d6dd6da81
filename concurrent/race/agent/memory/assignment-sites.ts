/** Finds the statements of a script that may assign to something which outlives their function. */
import type { AnyNode, CallExpression, MemberExpression } from 'acorn';
import { childrenOf, declaredBy } from '../../../services/modules/syntax.ts';
import { type Carried, carriedIn, type LocalTarget } from './local-sites.ts';
import {
  assignedBy,
  hasAwait,
  isBreakable,
  isFunction,
  isWaitingLoop,
  nodesIn,
} from './statements.ts';

/** What a statement assigns to. `object` and `key` are the texts of expressions. */
export type Target =
  | LocalTarget
  | { readonly kind: 'variable'; readonly name: string }
  | { readonly kind: 'private'; readonly object: string; readonly name: string }
  | {
      readonly kind: 'property';
      readonly object: string;
      /** Undefined if evaluating it twice may give another value. */
      readonly key: string | undefined;
      /** Whether the object is reached through `this`, or through an outer variable. */
      readonly isOuter?: boolean;
    }
  /** An outer collection or buffer that gets an item, or any collection that loses one. */
  | { readonly kind: 'collection'; readonly object: string }
  /** A collection that gets an awaited value, from a method that was read before the wait. */
  | { readonly kind: 'awaited'; readonly object: string; readonly method: string }
  /** An array that is read at a position which the function moves, as in `jobs[next++]`. */
  | { readonly kind: 'cursor'; readonly object: string }
  /** A field that may hold a buffer, which is written to. */
  | { readonly kind: 'bytes'; readonly object: string }
  /** An outer object whose method `next` is called. */
  | { readonly kind: 'iterator'; readonly object: string }
  /** An object in which a function such as lodash's `set` may change something at any depth. */
  | { readonly kind: 'tree'; readonly object: string }
  /** An array on which a function is called with `call` or `apply`, as a saved `splice` may be. */
  | { readonly kind: 'borrowed'; readonly object: string; readonly method: string }
  /** A property of an object whose expression may have a side effect, such as `getQueue()`. */
  | { readonly kind: 'result'; readonly object: string };

type Targets = readonly Target[];
type Found = readonly [offset: number, target: Target];

interface Scope {
  /** The parameters and variables of the function. */
  readonly names: ReadonlySet<string>;
  /** The expressions, such as a constant's name, whose object the function itself has made. */
  readonly newObjects: ReadonlySet<string>;
  /** The expressions to which the function assigns. */
  readonly assigned: ReadonlySet<string>;
  readonly carried: Carried | undefined;
  /** Whether the code is in a loop with an `await`, whose variables may outlive a request. */
  readonly isInWaitingLoop?: true;
}

/** The counters of Istanbul, which it adds to every statement. */
const coverageCounter = /^(cov_\w+|__cov\w*)\b/;

/** The methods of arrays, dates and buffers that change their object, and that are not patched. */
const inPlaceMethods =
  /^(sort|reverse|fill|copyWithin|set(UTC)?(Date|FullYear|Hours|Milliseconds|Minutes|Month|Seconds|Time)|write((Big)?U?[Ii]nt|Float|Double)\w*)$/;

const assigners = /^(Object\.(assign|definePropert\w+)|Reflect\.(set|(define|delete)Property))$/;
/**
 * The names of such functions, also as a compiler imports them, with the least number of arguments.
 * Their own statements may be in a long loop by then, because an ORM uses them for each row.
 */
const treeChangers: readonly (readonly [name: RegExp, argumentsMin: number])[] = [
  [/(\b|_)(set|update)(With)?(_?\d*\.default)?\)?$/, 3],
  [/(\b|_)(assign(In)?|defaults(Deep)?|extend|merge|unset)(With)?(_?\d*\.default)?\)?$/, 2],
];
const calleeLengthMax = 40;
const readers = /(hasOwn|hop|toStr|slice|concat|indexOf|Enumerable)\w*$/i;

function scopeOf(code: AnyNode, parent: AnyNode, source: string): Scope {
  const isConstructor = parent.type === 'MethodDefinition' && parent.kind === 'constructor';
  const names = new Set<string>(Object(code).params.flatMap(declaredBy));
  const newObjects = new Set(isConstructor ? ['this'] : []);
  const assigned = new Set<string>();
  for (const node of nodesIn(code)) {
    for (const { start, end } of assignedBy(node)) assigned.add(source.slice(start, end));
    if (node.type === 'VariableDeclaration')
      for (const { id, init } of node.declarations) {
        for (const name of declaredBy(id)) names.add(name);
        const isNew = /^(Object|Array|New)Expression$/.test(init?.type ?? '');
        if (isNew && node.kind === 'const' && id.type === 'Identifier') newObjects.add(id.name);
      }
  }
  return { names, newObjects, assigned, carried: carriedIn(code, parent, source) };
}

const isOuterIn = ({ names, newObjects }: Scope, object: string): boolean => {
  const root = object.replace(/[^\w$].*/s, '');
  return !names.has(root) && !newObjects.has(root);
};

/** Whether an expression only reads, if its getters do. */
function isPure(node: AnyNode): boolean {
  const kinds = /^(Identifier|PrivateIdentifier|Literal|Template|(This|Member|Chain|Binary)Expr)/;
  return kinds.test(node.type) && childrenOf(node).every(isPure);
}

/** The variables and properties that an argument may stand for. */
function receiversIn(node: AnyNode): readonly AnyNode[] {
  if (node.type === 'ConditionalExpression')
    return [node.consequent, node.alternate].flatMap(receiversIn);
  const isPlace =
    node.type === 'Identifier' ? node.name !== 'undefined' : node.type === 'MemberExpression';
  return isPlace && isPure(node) ? [node] : [];
}

/** The targets of a call of a method that may change a collection, a buffer or an iterator. */
function inReceiver(object: string, method: string, scope: Scope): Targets {
  const isOuter = isOuterIn(scope, object);
  if (method === 'next') return isOuter ? [{ kind: 'iterator', object }] : [];
  const isAdding = /^(push|unshift|set|add|write)$/.test(method) && isOuter;
  const isTaking = /^(pop|shift|splice|delete|clear)$/.test(method);
  if (isAdding || (isTaking && !scope.newObjects.has(object)))
    return [{ kind: 'collection', object }];
  return /^(set|write)$/.test(method) && object.includes('.') ? [{ kind: 'bytes', object }] : [];
}

/** The offset is that of the method's name, where the debugger stops after the arguments. */
function awaitedBy(node: AnyNode, source: string): readonly Found[] {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return [];
  const { object, property } = node.callee;
  const method = source.slice(property.start, property.end);
  const isAdding = /^(push|unshift|set|add)$/.test(method) && isPure(object);
  if (!isAdding || !node.arguments.some(hasAwait)) return [];
  const collection = source.slice(object.start, object.end);
  return [[property.start, { kind: 'awaited', object: collection, method }]];
}

/** The array that the node reads at a cursor, which outlives the function's call or its wait. */
function cursorsIn(node: AnyNode, scope: Scope, source: string): Targets {
  const { callee, arguments: args, computed, property } = Object(node);
  const isSlice = /^(slice|at)$/.test(callee?.property?.name);
  const array: AnyNode | undefined = (isSlice ? callee : node).object;
  const position: AnyNode | undefined = isSlice ? args[0] : computed && property;
  if (!array || !position || !isPure(array)) return [];
  const isCursor = (text: string): boolean =>
    scope.assigned.has(text) && (scope.isInWaitingLoop ?? isOuterIn(scope, text));
  const hasCursor = nodesIn(position).some(({ start, end }) => isCursor(source.slice(start, end)));
  return hasCursor ? [{ kind: 'cursor', object: source.slice(array.start, array.end) }] : [];
}

/** Returns a function that finds what a node itself assigns to, without its children. */
function targetFinderFor(source: string): (node: AnyNode, scope: Scope) => Targets {
  const textOf = ({ start, end }: AnyNode): string => source.slice(start, end);

  function inObject(node: AnyNode, scope: Scope, member?: MemberExpression): Targets {
    const object = textOf(node);
    const isOwn = scope.newObjects.has(object) && !scope.isInWaitingLoop;
    if (isOwn || coverageCounter.test(object)) return [];
    if (!isPure(node)) return [{ kind: 'result', object }];
    if (member === undefined) return [{ kind: 'property', object, key: undefined }];
    const { property, computed } = member;
    const name = textOf(property);
    if (property.type === 'PrivateIdentifier') return [{ kind: 'private', object, name }];
    const key = computed ? name : JSON.stringify(name);
    const isOuter = isOuterIn(scope, object);
    return [{ kind: 'property', object, key: isPure(property) ? key : undefined, isOuter }];
  }

  function inMethodCall(call: CallExpression, callee: MemberExpression, scope: Scope): Targets {
    const { object, property } = callee;
    const [first] = call.arguments;
    const method = isPure(object) ? textOf(property) : '';
    if (inPlaceMethods.test(method)) return inObject(object, scope);
    // Most of these calls only read, as `hasOwnProperty.call` does.
    if (/^(call|apply)$/.test(method) && !readers.test(textOf(object)) && first !== undefined)
      return receiversIn(first).map((one) => ({
        kind: 'borrowed',
        object: textOf(one),
        method: textOf(object),
      }));
    if (textOf(property) === 'copy' && first !== undefined)
      return receiversIn(first).map((one) => ({ kind: 'collection', object: textOf(one) }));
    return inReceiver(textOf(object), method, scope);
  }

  function inCall(call: CallExpression, scope: Scope): Targets {
    const { callee, arguments: args } = call;
    const [first] = args;
    // Only the end of the callee matters, and it may be a long function.
    const name = source.slice(Math.max(callee.start, callee.end - calleeLengthMax), callee.end);
    if (first !== undefined && assigners.test(name))
      return first.type === 'ObjectExpression' ? [] : inObject(first, scope);
    const isDeep = treeChangers.some(([names, least]) => args.length >= least && names.test(name));
    const trees = isDeep ? receiversIn(first!).map(textOf) : [];
    return [
      ...trees.flatMap(
        (object): Targets => (scope.newObjects.has(object) ? [] : [{ kind: 'tree', object }]),
      ),
      ...(callee.type === 'MemberExpression' ? inMethodCall(call, callee, scope) : []),
    ];
  }

  function targetsIn(node: AnyNode, scope: Scope): Targets {
    if (node.type === 'CallExpression') return inCall(node, scope);
    return assignedBy(node).flatMap((target) => {
      if (target.type === 'MemberExpression') return inObject(target.object, scope, target);
      const name = textOf(target);
      const isCaptured = scope.isInWaitingLoop && scope.carried!.captured.includes(name);
      return scope.names.has(name) && !isCaptured ? [] : [{ kind: 'variable', name }];
    });
  }

  return targetsIn;
}

/** The targets of each such statement, by the statement's offset in the source. */
export function sitesOf(program: AnyNode, source: string): ReadonlyMap<number, Targets> {
  const sites = new Map<number, Targets>();
  const targetsIn = targetFinderFor(source);
  /**
   * In minified code, a statement may begin where a `return` ends, as in `if(a)return;b=1`. Its
   * breakpoint would be that of the `return`, so it gets the offset of the statement before it.
   */
  const moved = new Map<number, number>();
  let lastReturnEnd = -1;

  /** `scope` is undefined outside functions, where code runs only once. */
  function visit(node: AnyNode, offset: number, scope: Scope | undefined): void {
    const all = scope ? [...targetsIn(node, scope), ...cursorsIn(node, scope, source)] : [];
    const found = all.map((target): Found => [offset, target]);
    const locals = (isFunction(node) && scope?.carried?.sites) || [];
    for (const [at, target] of [...locals, ...found, ...awaitedBy(node, source)])
      sites.set(at, [...(sites.get(at) ?? []), target]);
    const inner: Scope | undefined =
      scope?.carried && isWaitingLoop(node) ? { ...scope, isInWaitingLoop: true } : scope;
    let previous = offset;
    for (const child of childrenOf(node)) {
      if (child.start === lastReturnEnd && child.start !== node.start)
        moved.set(child.start, moved.get(previous) ?? previous);
      previous = child.start;
      const childScope = isFunction(child) ? scopeOf(child, node, source) : inner;
      visit(child, isBreakable(child, node) ? child.start : offset, childScope);
    }
    if (node.type === 'ReturnStatement') lastReturnEnd = node.end;
  }

  visit(program, 0, undefined);
  for (const [from, to] of moved) {
    if (sites.has(from)) sites.set(to, [...(sites.get(to) ?? []), ...sites.get(from)!]);
    sites.delete(from);
  }
  return sites;
}
