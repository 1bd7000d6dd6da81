/**
 * The actions as TLC names them in its files and in `TLCGet("action")`. TLC splits the next-state
 * relation before the search: at disjunctions, at \E over constant sets, and at calls with constant
 * arguments. So a step of `\E m \in inbox : Receive(m)` has the name of the enclosing definition,
 * whereas our own reports call it `Receive(m)`.
 */
import type { Entry, Surrounding } from '../compile/entry.ts';
import { compileProgram, type Program } from '../compile/program.ts';
import { callsTlcGet } from '../compile/purity.ts';
import { evaluationFailure } from '../diagnostic.ts';
import { definitionOf, disjuncts } from '../explore/formula-parts.ts';
import {
  enterElement,
  enterLet,
  evaluate,
  fits,
  isSameWay,
  type Located,
  type Place,
  placeOf,
  type Scene,
} from '../explore/place.ts';
import { sceneOf } from '../explore/violation.ts';
import { atLevel, repeating } from '../modules/host.ts';
import {
  type Argument,
  type Definition,
  type Expr,
  isOperatorArgument,
  type OperatorArgument,
} from '../semantics/ir.ts';
import type { Specification } from '../specification.ts';
import type { Span } from '../syntax/ast.ts';
import { bindingOf, isConstantOperator, levelAt } from '../temporal/level-at.ts';
import { makeTuple, recordOf, str } from '../values/make.ts';
import { show } from '../values/print.ts';
import { elementsOf } from '../values/sets.ts';
import type { Value } from '../values/value.ts';

export interface TlcAction {
  readonly name: string;
  /** The part of the definition that is left after the splitting. */
  readonly span: Span;
  readonly parameters: readonly Parameter[];
}

interface Parameter {
  readonly name: string;
  /** An operator is the string `<Operator Inc>`. */
  readonly value: Value;
  /** How a label shows an operator. */
  readonly text?: string;
}

/** A definition of a module or of a LET. */
export interface Declared extends Pick<Definition, 'name' | 'span' | 'parameters' | 'leading'> {
  readonly body: Expr;
}

/** What the splitting has passed on its way to an expression. */
interface Way extends Pick<TlcAction, 'name' | 'parameters'> {
  /** The definition that gives the name. */
  readonly declared?: Declared;
  /** The expressions that were split. */
  readonly above: readonly Expr[];
}

/** One action of TLC, as a part of the next-state relation. */
export interface TlcPart extends Located, Pick<Way, 'declared' | 'above'> {
  readonly action: TlcAction;
  /** The expression itself, or the call if it is the body of a recursive operator. */
  readonly start: Expr;
}

/** The specification must have a behaviour. */
export function tlcParts(spec: Specification): readonly TlcPart[] {
  const scene = sceneOf(spec, undefined, new Int32Array(spec.variables.length), 'current');
  const root = { expr: spec.next as Expr, place: placeOf(scene) };
  return repeating(() => [...split(root, { name: 'Action', parameters: [], above: [] }, scene)]);
}

/** `Put("jar",1)`. */
export function signatureOf({ name, parameters }: TlcAction): string {
  const values = parameters.map(({ value, text }) => text ?? show(value));
  return values.length === 0 ? name : `${name}(${values.join(',')})`;
}

function moduleOf({ file }: Span): string {
  return file.replace(/^.*[\\/]|\.tla$/g, '');
}

/** `line 3, col 9 to line 5, col 20 of module M`. */
export function tlcLocation(span: Span): string {
  const { line, column, endLine, endColumn } = span;
  const module = moduleOf(span).replace(/\W/g, '_');
  return `line ${line}, col ${column} to line ${endLine}, col ${endColumn} of module ${module}`;
}

/** The record that stands for the action in `CounterExample`, `Trace` and `TLCGet("action")`. */
export function actionRecord({ name, span, parameters }: TlcAction): Value {
  const { line: beginLine, column: beginColumn, endLine, endColumn } = span;
  const module = str(moduleOf(span));
  const location = recordOf({ beginLine, beginColumn, endLine, endColumn, module });
  if (parameters.length === 0) return recordOf({ name: str(name), location });
  return recordOf({
    name: str(name),
    location,
    context: recordOf(Object.fromEntries(parameters.map((each) => [each.name, each.value]))),
    parameters: makeTuple(parameters.map((each) => str(each.name))),
  });
}

export class TlcActions {
  readonly initial: TlcAction;
  /** For a step that cannot be taken again, as when it depends on a register. */
  private readonly whole: TlcAction;
  private readonly program: Program;
  private readonly calls: readonly { readonly action: TlcAction; readonly run: () => void }[];

  /** The specification must have a behaviour. */
  constructor(spec: Specification) {
    const next = spec.next as Expr;
    const parts = tlcParts(spec);
    // Parts that differ only in the values of the same names share their code.
    const shared: TlcPart[] = [];
    const numbers = parts.map((part) => {
      const known = shared.findIndex(
        ({ expr, place }) => expr === part.expr && isSameWay(place.around, part.place.around),
      );
      return known >= 0 ? known : shared.push(part) - 1;
    });
    this.program = compileProgram(shared.map(entryOf), spec.variables);
    this.calls = parts.map(({ action, place }, i) => {
      const entry = this.program.entries[numbers[i] as number] as (...values: Value[]) => void;
      const values = place.around.flatMap((step) => (step.kind === 'value' ? [step.value] : []));
      return { action, run: () => entry(...values) };
    });
    this.initial = unsplit(spec.init as Expr, 'Init');
    this.whole = unsplit(next, 'Next');
  }

  /** Calls `onStep` with each successor of a state on this level, in the order of the search. */
  successors(
    state: Int32Array,
    level: number,
    onStep: (action: TlcAction, next: Int32Array) => void,
  ): void {
    const { program } = this;
    const takeAll = (): void => {
      for (const { action, run } of this.calls) {
        program.sink = () => onStep(action, program.next);
        run();
      }
    };
    program.load(state, 0);
    try {
      repeating(() => atLevel(level, takeAll));
    } catch (error) {
      evaluationFailure(error);
    }
  }

  /**
   * The action that leads from one state to the other. If several do, it is the first one, or that
   * of the successor with the index `choice`.
   */
  between(from: Int32Array, to: Int32Array, level: number, choice = 0): TlcAction | undefined {
    let found: TlcAction | undefined;
    let index = 0;
    this.successors(from, level, (action, next) => {
      const isWanted = index++ === choice || found === undefined;
      if (isWanted && next.every((code, i) => code === to[i])) found = action;
    });
    return found ?? (from.every((code, i) => code === to[i]) ? undefined : this.whole);
  }

  /** The action that led to each state. As in TLC, a stuttering step repeats the one before. */
  along(rows: readonly Int32Array[]): readonly TlcAction[] {
    let last = this.initial;
    return rows.map((row, i) => {
      if (i > 0) last = this.between(rows[i - 1] as Int32Array, row, i) ?? last;
      return last;
    });
  }
}

function unsplit(expr: Expr, otherwise: string): TlcAction {
  const definition = definitionOf(expr);
  const { span } = definition?.body() ?? expr;
  return { name: definition?.qualifiedName ?? otherwise, span, parameters: [] };
}

function entryOf({ expr, place }: Located): Entry {
  const parameters = place.around.flatMap((step) => (step.kind === 'value' ? [step.local] : []));
  const around = place.around.filter((step) => step.kind !== 'value');
  return { kind: 'action', expr, parameters, around, initial: false, name: undefined };
}

function* split(at: Located, way: Way, scene: Scene): Generator<TlcPart> {
  const { expr, place } = at;
  const above = [...way.above, expr];
  const inner = alternatives(at, scene);
  if (inner !== undefined && inner.length > 0) {
    for (const each of inner) yield* split(each, { ...way, above }, scene);
    return;
  }
  const called = calledAt(at);
  if (called === undefined) return yield partOf(at, way);
  const { name, declared, args } = called;
  const given = declared.parameters.flatMap((local, i) => {
    const shown = parameterAt(args[i] as Argument, place, scene);
    return shown === undefined ? [] : [{ local, name: local.name, ...shown }];
  });
  if (given.length < args.length)
    return yield partOf(at, { ...way, name, declared, parameters: [] });
  const values = given.flatMap(({ local, value, text }) =>
    text === undefined ? [{ kind: 'value', local, value } as const] : [],
  );
  // An operator may read the names that are bound where it is passed.
  const outside: readonly Surrounding[] =
    values.length < args.length ? [...place.around, operatorsOf(declared, args)] : called.around;
  const body = { expr: declared.body, place: { ...place, around: [...outside, ...values] } };
  const own = { name, declared, parameters: given.slice(declared.leading) };
  if (called.isRecursive) yield { ...partOf(body, { ...way, ...own }), start: expr };
  else if (called.isSubstituted) yield partOf(body, { ...own, above });
  else yield* split(body, { ...own, above }, scene);
}

function partOf(at: Located, { name, parameters, ...way }: Way): TlcPart {
  return { ...at, ...way, start: at.expr, action: { name, parameters, span: at.expr.span } };
}

/** The same object for each call, so that its parts can share their code. */
const passed = new WeakMap<readonly Argument[], Surrounding>();

function operatorsOf({ parameters }: Declared, args: readonly Argument[]): Surrounding {
  const step = passed.get(args) ?? {
    kind: 'arguments',
    parameters: parameters.filter(({ arity }) => arity > 0),
    args: args.filter(isOperatorArgument),
  };
  passed.set(args, step);
  return step;
}

function alternatives({ expr, place }: Located, scene: Scene): readonly Located[] | undefined {
  if (expr.kind === 'let') return [{ expr: expr.body, place: enterLet(expr.definitions, place) }];
  if (expr.kind !== 'quantifier') return disjuncts(expr)?.map((item) => ({ expr: item, place }));
  if (expr.quantifier !== '\\E') return undefined;
  let places = [place];
  try {
    for (const binding of expr.bindings) {
      const set = constantAt(binding.set, place, scene);
      const items = set === undefined ? [] : elementsOf(set);
      if (!items.every((item) => fits(binding, item))) return undefined;
      // The first of several bounds varies fastest.
      const outer = places;
      places = items.flatMap((item) => outer.map((each) => enterElement(binding, item, each)));
    }
  } catch (error) {
    evaluationFailure(error);
    return undefined;
  }
  return places.map((each) => ({ expr: expr.body, place: each }));
}

function constantAt(expr: Expr, place: Place, scene: Scene): Value | undefined {
  if (levelAt(expr, place.around) > 0 || callsTlcGet(expr)) return undefined;
  return evaluate(expr, place, scene).value;
}

/** Undefined unless the argument is constant. */
function parameterAt(
  argument: Argument,
  place: Place,
  scene: Scene,
): Omit<Parameter, 'name'> | undefined {
  if (!isOperatorArgument(argument)) {
    const value = constantAt(argument, place, scene);
    return value === undefined ? undefined : { value };
  }
  if (!isConstantOperator(argument, place.around)) return undefined;
  const text = `<Operator ${operatorName(argument, place.around)}>`;
  return { value: str(text), text };
}

function operatorName(operator: OperatorArgument, around: readonly Surrounding[]): string {
  switch (operator.kind) {
    case 'lambda':
      return 'LAMBDA';
    case 'operatorBuiltin':
      return operator.name;
    case 'operatorDefinition':
      return operator.definition.qualifiedName;
    case 'operatorConstant':
      return (operator.constant.definition ?? operator.constant).name;
    default: {
      const { argument, outside = [] } = bindingOf(operator.local, around) ?? {};
      if (argument === undefined || argument.kind === 'letDefinition') return operator.local.name;
      return operatorName(argument as OperatorArgument, outside);
    }
  }
}

interface Called {
  readonly name: string;
  readonly declared: Declared;
  readonly args: readonly Argument[];
  /** The bindings around the definition. */
  readonly around: readonly Surrounding[];
  readonly isRecursive?: boolean;
  /** TLC does not look into an instance that has substitutions. */
  readonly isSubstituted?: boolean;
}

function calledAt({ expr, place }: Located): Called | undefined {
  const args = 'args' in expr ? expr.args : [];
  const definition = definitionOf(expr);
  if (definition !== undefined) {
    const { qualifiedName: name, recursive: isRecursive, substituted = false } = definition;
    const declared = { ...definition, body: definition.body() };
    return { name, declared, args, around: [], isRecursive, isSubstituted: substituted };
  }
  if (expr.kind !== 'local' && expr.kind !== 'callLocal') return undefined;
  const { argument, outside: around = [] } = bindingOf(expr.local, place.around) ?? {};
  if (argument?.kind !== 'letDefinition' || argument.recursive) return undefined;
  const { name, span } = expr.local;
  return { name, declared: { ...argument, name, span, leading: 0 }, args, around };
}
