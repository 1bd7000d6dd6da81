/**
 * Evaluates a subexpression in its context: the enclosing bindings, and the state in which
 * variables are read. Explanations consist of many such small evaluations.
 */
import { truncated } from '../../lib/text.ts';
import type { Reading } from '../compile/context.ts';
import type { Surrounding } from '../compile/entry.ts';
import { compileProgram, type Program } from '../compile/program.ts';
import { type EvaluationError, evaluationFailure } from '../diagnostic.ts';
import type {
  Argument,
  Binding,
  Definition,
  Expr,
  LetDefinition,
  Local,
  Variable,
} from '../semantics/ir.ts';
import type { Falsehood } from '../spec.ts';
import type { Span } from '../syntax/ast.ts';
import { intern } from '../values/intern.ts';
import { show } from '../values/print.ts';
import { Tag, type Value } from '../values/value.ts';

/** The states in which a formula is evaluated, and the source text of the specification. */
export interface Scene {
  readonly variables: readonly Variable[];
  readonly before: Int32Array | undefined;
  readonly after: Int32Array;
  /** How variables without a prime are read: actions read `before`, invariants `after`. */
  readonly reading: Reading;
  readonly textOf: (span: Span) => string;
}

export interface Place {
  readonly around: readonly Surrounding[];
  readonly reading: Reading;
  readonly bindings: Falsehood['bindings'];
  readonly path: Falsehood['path'];
}

/** A subexpression in its context. */
export interface Located {
  readonly expr: Expr;
  readonly place: Place;
}

export function placeOf(scene: Scene, around: readonly Surrounding[] = []): Place {
  const bindings = around.flatMap((step) =>
    step.kind === 'value' ? [{ name: step.local.name, value: step.value }] : [],
  );
  return { around, reading: scene.reading, bindings, path: [] };
}

/** The value of a subexpression, or its evaluation error. */
export function evaluate(
  expr: Expr,
  place: Place,
  scene: Scene,
): { value?: Value; error?: EvaluationError } {
  try {
    const { program, isGiven } = compiledAt(expr, place, scene);
    if (scene.before !== undefined) program.load(scene.before, 0);
    program.loadNext(scene.after, 0);
    const given = isGiven ? place.around.filter(isValue).map(({ value }) => value) : [];
    const value = (program.entries[0] as (...given: Value[]) => Value)(...given);
    return {
      value: typeof value === 'object' && value.tag === Tag.lazySet ? value : intern(value),
    };
  } catch (error) {
    return { error: evaluationFailure(error) };
  }
}

interface Compiled {
  readonly program: Program;
  /**
   * Whether the enclosing bound values are passed as arguments. Otherwise they are compiled in, and
   * the program cannot be reused.
   */
  readonly isGiven: boolean;
  readonly place: Pick<Place, 'around' | 'reading'>;
  readonly hasBefore: boolean;
}

/**
 * Caches compiled subexpressions. The same one is evaluated for many set elements and states, and
 * compiling takes a hundred times as long. An expression belongs to one specification, so its
 * programs do too.
 */
const compiled = new WeakMap<Expr, Compiled[]>();
/**
 * The cache size per expression. It is bounded because some contexts are created anew for each
 * explanation.
 */
const placesMax = 8;

function compiledAt(expr: Expr, place: Place, { variables, before }: Scene): Compiled {
  const { around, reading } = place;
  const hasBefore = before !== undefined;
  const known = compiled.get(expr) ?? [];
  const same = known.find(
    (each) =>
      each.hasBefore === hasBefore &&
      each.place.reading === reading &&
      isSameWay(each.place.around, around),
  );
  if (same !== undefined) return same;
  const parameters = around.filter(isValue).map(({ local }) => local);
  // If a name is bound twice, the inner binding applies, and only the order of the bindings shows
  // which that is.
  const isGiven = new Set(parameters).size === parameters.length;
  const inside = isGiven ? around.filter((step) => !isValue(step)) : around;
  const entry = { kind: 'value', expr, reading, around: inside } as const;
  const program = compileProgram([{ ...entry, parameters: isGiven ? parameters : [] }], variables);
  const made = { program, isGiven, place: { around, reading }, hasBefore };
  if (isGiven) compiled.set(expr, [made, ...known].slice(0, placesMax));
  return made;
}

function isValue(step: Surrounding): step is Extract<Surrounding, { kind: 'value' }> {
  return step.kind === 'value';
}

/** Whether the same names are bound in the same order, whatever their values. */
export function isSameWay(one: readonly Surrounding[], other: readonly Surrounding[]): boolean {
  return (
    one.length === other.length &&
    one.every((step, i) => {
      const twin = other[i] as Surrounding;
      if (step.kind === 'value') return twin.kind === 'value' && twin.local === step.local;
      if (step.kind === 'let') return twin.kind === 'let' && twin.definitions === step.definitions;
      return (
        twin.kind === 'arguments' && twin.args === step.args && twin.parameters === step.parameters
      );
    })
  );
}

/** Whether the element matches the binding's pattern. */
export function fits({ names, tuple }: Pick<Binding, 'names' | 'tuple'>, item: Value): boolean {
  if (!tuple) return true;
  return typeof item === 'object' && item.tag === Tag.tuple && item.items.length === names.length;
}

/** `item` must match the pattern. */
export function enterElement(
  binding: Pick<Binding, 'names' | 'tuple'>,
  item: Value,
  place: Place,
): Place {
  const values =
    binding.tuple && typeof item === 'object' && item.tag === Tag.tuple ? item.items : [item];
  const steps = binding.names.map((local: Local, i) => ({
    kind: 'value' as const,
    local,
    value: values[i] as Value,
  }));
  return {
    ...place,
    around: [...place.around, ...steps],
    bindings: [
      ...place.bindings,
      ...steps.map(({ local, value }) => ({ name: local.name, value })),
    ],
  };
}

export function enterLet(definitions: readonly LetDefinition[], place: Place): Place {
  return { ...place, around: [...place.around, { kind: 'let', definitions }] };
}

/** Longer arguments are truncated in call chains. */
const argumentMax = 60;

/** Enters the body of a definition. Arguments that have a value are recorded for display. */
export function enterCall(
  definition: Definition,
  args: readonly Argument[],
  place: Place,
  scene: Scene,
): Place {
  const shown: string[] = [];
  const named = definition.parameters.flatMap((parameter, i) => {
    const argument = args[i];
    if (argument === undefined || !('span' in argument)) {
      shown.push(parameter.name);
      return [];
    }
    const { value } = evaluate(argument, place, scene);
    const text = value === undefined ? scene.textOf(argument.span) : show(value);
    shown.push(truncated(text, argumentMax));
    return value === undefined ? [] : [{ name: parameter.name, value }];
  });
  return {
    ...place,
    around: [...place.around, { kind: 'arguments', parameters: definition.parameters, args }],
    bindings: [...place.bindings, ...named],
    path: [...place.path, { name: definition.qualifiedName, span: definition.span, args: shown }],
  };
}
