/**
 * Finds the log of a trace specification: the longest constant sequence that its steps read at a
 * position that depends on the state, as in `Log[line]`. A function from processes to such
 * sequences counts too, but has no single position. How the constant got its value does not matter.
 */
import type { Surrounding } from '../compile/entry.ts';
import { calledBy, callsTlcGet, isPure } from '../compile/purity.ts';
import type { LineReader } from '../explore/attempts.ts';
import { definitionOf } from '../explore/formula-parts.ts';
import { enterLet, evaluate, type Located, placeOf, type Scene } from '../explore/place.ts';
import {
  type Definition,
  type Expr,
  isOperatorArgument,
  type Local,
  type Variable,
} from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { parts } from '../semantics/walk.ts';
import { bindingOf, levelAt } from '../temporal/level-at.ts';
import { asFunction } from '../values/functions.ts';
import { imagesOf, Tag, type Value } from '../values/value.ts';

export interface Log {
  /** The constant, as the specification writes it. */
  readonly name: string;
  readonly lines: readonly Value[];
  /** The number of the line that the next step must match. */
  readonly cursor: Located | undefined;
  readonly reads: LineReader;
}

/** A place where a constant is applied to an argument that is not constant. */
interface Lookup {
  readonly index: Expr;
  readonly constant: Expr;
  /** The argument, if it depends on the state alone and selects an element of the constant. */
  readonly cursor: Located | undefined;
}

export function findLog(formulas: readonly Expr[], scene: Scene): Log | undefined {
  const lookups = lookupsIn(formulas, scene);
  let best: { readonly name: string; readonly lines: readonly Value[] } | undefined;
  const nameOf = ({ constant }: Lookup): string => scene.textOf(constant.span);
  for (const [name, { constant }] of new Map(lookups.map((each) => [nameOf(each), each]))) {
    const lines = linesOf(evaluate(constant, placeOf(scene), scene).value);
    if (lines.length > (best?.lines.length ?? 0)) best = { name, lines };
  }
  if (best === undefined) return undefined;
  const { name, lines } = best;
  const own = lookups.filter((each) => nameOf(each) === name);
  const { value } = evaluate((own[0] as Lookup).constant, placeOf(scene), scene);
  const isOneSequence = typeof value === 'object' && value.tag === Tag.tuple;
  const cursor = isOneSequence ? own.find((each) => each.cursor)?.cursor : undefined;
  const reads = lineReader(new Set(own.map(({ index }) => index)), formulas, cursor);
  return { name, lines, cursor, reads };
}

function linesOf(value: Value | undefined): readonly Value[] {
  if (typeof value !== 'object') return [];
  if (value.tag === Tag.tuple) return value.items;
  const logs = asFunction(value);
  return (logs === undefined ? [] : imagesOf(logs)).flatMap((each) =>
    typeof each === 'object' && each.tag === Tag.tuple ? each.items : [],
  );
}

function isConstant(expr: Expr): boolean {
  const isName = (expr.kind === 'call' || expr.kind === 'constant') && expr.args.length === 0;
  return isName && levelOf(expr) === 0 && !callsTlcGet(expr);
}

/** In the order of evaluation. Each definition is read once, with the first call's arguments. */
function lookupsIn(formulas: readonly Expr[], scene: Scene): readonly Lookup[] {
  const found: Lookup[] = [];
  const seen = new Set<Definition>();
  const visit = ({ expr, place }: Located): void => {
    if (isConstant(expr)) return;
    if (expr.kind === 'index') {
      const constant = rootOf(expr.function);
      const around = bindingsFor({ expr: expr.argument, place });
      const argument = { expr: expr.argument, place: { ...place, around: around ?? [] } };
      const level = levelAt(expr.argument, place.around);
      const isFree = around === undefined;
      const varies = level > 0 || callsTlcGet(expr.argument);
      const isCursor = constant === expr.function && varies && level <= 1 && !isFree;
      if (isConstant(constant) && (varies || isFree))
        found.push({ index: expr, constant, cursor: isCursor ? argument : undefined });
    }
    const inside = expr.kind === 'let' ? enterLet(expr.definitions, place) : place;
    for (const part of parts(expr)) visit({ expr: part, place: inside });
    const definition = definitionOf(expr);
    if (definition === undefined || seen.has(definition) || !('args' in expr)) return;
    seen.add(definition);
    const step = { kind: 'arguments', parameters: definition.parameters, args: expr.args } as const;
    visit({ expr: definition.body(), place: { ...place, around: [...place.around, step] } });
  };
  for (const expr of formulas) visit({ expr, place: placeOf(scene) });
  return found;
}

/** `Logs` in `Logs[p]` or `File.lines`. */
function rootOf(expr: Expr): Expr {
  if (expr.kind === 'index') return rootOf(expr.function);
  return expr.kind === 'field' ? rootOf(expr.record) : expr;
}

/** What a parameter or a name of a LET stands for. */
function meaningOf(local: Local, { place }: Located): Located | undefined {
  const { argument, outside = [] } = bindingOf(local, place.around) ?? {};
  if (argument === undefined) return undefined;
  const at = { ...place, around: outside };
  if (argument.kind === 'letDefinition')
    return argument.recursive ? undefined : { expr: argument.body, place: at };
  return isOperatorArgument(argument) ? undefined : { expr: argument, place: at };
}

/**
 * The bindings that the expression needs, or undefined if it has a quantified name. The other
 * bindings around it may have such names, and could then not be compiled.
 */
function bindingsFor(at: Located): readonly Surrounding[] | undefined {
  const { expr, place } = at;
  if (expr.kind === 'callLocal' || ('args' in expr && expr.args.some(isOperatorArgument)))
    return undefined;
  if (expr.kind !== 'local') {
    const needed = parts(expr).map((part) => bindingsFor({ expr: part, place }));
    return needed.includes(undefined) ? undefined : needed.flatMap((each) => each ?? []);
  }
  const meaning = meaningOf(expr.local, at);
  const outer = meaning && bindingsFor(meaning);
  if (meaning === undefined || outer === undefined) return undefined;
  return [...outer, { kind: 'arguments', parameters: [expr.local], args: [meaning.expr] }];
}

function variablesAt(at: Located): readonly Variable[] {
  const { expr, place } = at;
  if (expr.kind === 'variable') return [expr.variable];
  const meaning = expr.kind === 'local' ? meaningOf(expr.local, at) : undefined;
  if (meaning !== undefined) return variablesAt(meaning);
  return parts(expr).flatMap((part) => variablesAt({ expr: part, place }));
}

const line = 1;
const state = 2;

function lineReader(
  lookups: ReadonlySet<Expr>,
  formulas: readonly Expr[],
  cursor: Located | undefined,
): LineReader {
  /** The position in the log is not part of the state that the log describes. */
  const position = new Set(cursor === undefined ? [] : variablesAt(cursor));
  const sets = setsOfWitnesses(formulas);
  const known = new Map<Definition, number>();
  const inDefinition = (definition: Definition, { place }: Located): number => {
    if (known.has(definition)) return known.get(definition) as number;
    known.set(definition, 0);
    const sources = sourcesOf({ expr: definition.body(), place: { ...place, around: [] } });
    known.set(definition, sources);
    return sources;
  };
  const sourcesOf = (at: Located): number => {
    const { expr, place } = at;
    if (lookups.has(expr)) return line;
    if (isConstant(expr)) return 0;
    if (expr.kind === 'variable') return position.has(expr.variable) ? 0 : state;
    let sources = 0;
    if (expr.kind === 'local' || expr.kind === 'callLocal') {
      const set = sets.get(expr.local);
      const meaning = set === undefined ? meaningOf(expr.local, at) : { expr: set, place };
      if (meaning !== undefined) sources = sourcesOf(meaning);
    }
    for (const part of parts(expr)) sources |= sourcesOf({ expr: part, place });
    for (const called of calledBy(expr))
      if (called.native === undefined) sources |= inDefinition(called, at);
    return sources;
  };
  return (guard) => {
    const sources = sourcesOf(guard);
    if ((sources & line) === 0) return undefined;
    return sources === line ? 'line' : 'both';
  };
}

/** A witness depends on the state if its set does. */
function setsOfWitnesses(formulas: readonly Expr[]): ReadonlyMap<Local, Expr> {
  const sets = new Map<Local, Expr>();
  for (const expr of partsReached(formulas))
    if (expr.kind === 'quantifier')
      for (const { names, set } of expr.bindings) for (const name of names) sets.set(name, set);
  return sets;
}

/** Every subexpression of the formulas, and of the definitions that they use. */
function partsReached(formulas: readonly Expr[]): ReadonlySet<Expr> {
  const reached = new Set(formulas);
  for (const expr of reached) {
    for (const part of parts(expr)) reached.add(part);
    for (const called of calledBy(expr)) if (!called.native) reached.add(called.body());
  }
  return reached;
}

/**
 * Runs `action` with each constant that reads a file replaced by its value. An explanation compiles
 * hundreds of small programs, and each would otherwise read and parse the log for itself.
 */
export function withFilesRead<Result>(
  formulas: readonly Expr[],
  scene: Scene,
  action: () => Result,
): Result {
  const replaced: Definition[] = [];
  const calls = [...partsReached(formulas)].filter((expr) => isConstant(expr) && !isPure(expr));
  try {
    // A definition comes after those that use it, so the file itself is read first.
    for (const call of calls.reverse()) {
      const definition = definitionOf(call);
      if (definition === undefined) continue;
      const { value } = evaluate(call, placeOf(scene), scene);
      if (value === undefined) continue;
      const { name, span } = definition;
      definition.override = {
        kind: 'constant',
        name,
        arity: 0,
        span,
        value,
        definition: undefined,
      };
      replaced.push(definition);
    }
    return action();
  } finally {
    for (const definition of replaced) definition.override = undefined;
  }
}
