/** Finds the statements of a script that may assign to something which outlives their function. */
import type { AnyNode, CallExpression, MemberExpression } from 'acorn';
import { childrenOf, declaredBy, targetsOf } from '../../../services/modules/syntax.ts';

/** What a statement assigns to. `object` and `key` are the texts of expressions. */
export type Target =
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

interface Scope {
  /** The parameters and variables of the function. */
  readonly names: ReadonlySet<string>;
  /** The expressions, such as a constant's name, whose object the function itself has made. */
  readonly newObjects: ReadonlySet<string>;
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

const isFunction = (node: AnyNode): boolean => node.type.includes('Function');

function scopeOf(code: AnyNode, parent: AnyNode): Scope {
  const isConstructor = parent.type === 'MethodDefinition' && parent.kind === 'constructor';
  const names = new Set<string>(Object(code).params.flatMap(declaredBy));
  const newObjects = new Set(isConstructor ? ['this'] : []);
  function visit(node: AnyNode): void {
    if (node.type === 'VariableDeclaration')
      for (const { id, init } of node.declarations) {
        for (const name of declaredBy(id)) names.add(name);
        const isNew = /^(Object|Array|New)Expression$/.test(init?.type ?? '');
        if (isNew && node.kind === 'const' && id.type === 'Identifier') newObjects.add(id.name);
      }
    if (!isFunction(node)) childrenOf(node).forEach(visit);
  }
  childrenOf(code).forEach(visit);
  return { names, newObjects };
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

/** The variables and properties that the node itself assigns to, or deletes. */
function assignedBy(node: AnyNode): readonly AnyNode[] {
  if (node.type === 'AssignmentExpression') return targetsOf(node.left);
  const isDelete = node.type === 'UnaryExpression' && node.operator === 'delete';
  return isDelete || node.type === 'UpdateExpression' ? targetsOf(node.argument) : [];
}

/** Whether the debugger can stop each time before this child runs. */
function isBreakable(child: AnyNode, parent: AnyNode): boolean {
  if (/Statement$|^VariableDeclaration$/.test(child.type)) return true;
  const { body, test, update } = Object(parent);
  if (parent.type === 'ArrowFunctionExpression') return child === body;
  return /^(For|While|DoWhile)Statement$/.test(parent.type) && (child === test || child === update);
}

/** Returns a function that finds what a node itself assigns to, without its children. */
function targetFinderFor(source: string): (node: AnyNode, scope: Scope) => Targets {
  const textOf = ({ start, end }: AnyNode): string => source.slice(start, end);

  function inObject(node: AnyNode, scope: Scope, member?: MemberExpression): Targets {
    const object = textOf(node);
    if (scope.newObjects.has(object) || coverageCounter.test(object)) return [];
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
      return scope.names.has(name) ? [] : [{ kind: 'variable', name }];
    });
  }

  return targetsIn;
}

/**
 * The targets of each such statement, by the statement's offset in the source. Any other statement
 * that calls or returns is listed without targets.
 */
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
    const targets = scope ? targetsIn(node, scope) : [];
    if (targets.length > 0 || (scope && /^((Call|New)Expression|ReturnStatement)$/.test(node.type)))
      sites.set(offset, [...(sites.get(offset) ?? []), ...targets]);
    let previous = offset;
    for (const child of childrenOf(node)) {
      if (child.start === lastReturnEnd && child.start !== node.start)
        moved.set(child.start, moved.get(previous) ?? previous);
      previous = child.start;
      const childScope = isFunction(child) ? scopeOf(child, node) : scope;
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
