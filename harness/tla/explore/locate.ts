/**
 * Locates an evaluation error. Compiled code carries no positions, so the formula is evaluated
 * again part by part, in evaluation order, down to the innermost undefined subexpression.
 */
import { compileProgram } from '../compile/program.ts';
import { angled, boxed } from '../compile/steps.ts';
import { EvaluationError, endlessMessage, evaluationFailure } from '../diagnostic.ts';
import type { Argument, Binding, Expr } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import { parts } from '../semantics/walk.ts';
import { elementsOf } from '../values/sets.ts';
import type { Value } from '../values/value.ts';
import {
  enterCall,
  enterElement,
  enterLet,
  evaluate,
  fits,
  type Place,
  placeOf,
  type Scene,
} from './place.ts';

/**
 * The error with its span and the chain of operators, innermost first; the names bound there are in
 * `bindings`.
 */
export interface LocatedError {
  readonly error: EvaluationError;
  readonly bindings: Place['bindings'];
}

/**
 * How a formula is computed: as a value in two given states, or as an action that makes the next
 * state.
 */
type Mode = 'value' | 'action' | 'initial';

export function locateError(
  expr: Expr,
  scene: Scene,
  mode: Mode,
  error: EvaluationError,
): LocatedError {
  const found =
    mode === 'value'
      ? inValue(expr, placeOf(scene), scene)
      : inAction(expr, placeOf(scene), scene, mode);
  return found ?? { error, bindings: [] };
}

/** The maximum depth of nested calls that are entered. */
const pathMax = 40;

/**
 * An infinite recursion fails in every call. A few frames are enough, and each attempt overflows
 * the stack.
 */
function isEnough({ message }: EvaluationError, { path }: Place): boolean {
  return path.length > 2 && message === endlessMessage;
}

function fails(expr: Expr, place: Place, scene: Scene): EvaluationError | undefined {
  return evaluate(expr, place, scene).error;
}

function at(expr: Expr, place: Place, error: EvaluationError): LocatedError {
  const located = new EvaluationError(error.message, expr.span);
  located.frames = [...place.path].reverse().map(({ name, span, args = [] }) => {
    return { operator: args.length === 0 ? name : `${name}(${args.join(', ')})`, span };
  });
  return { error: located, bindings: place.bindings };
}

/** The innermost part of `expr` that has no value here; undefined if it has one. */
function inValue(expr: Expr, place: Place, scene: Scene): LocatedError | undefined {
  const error = fails(expr, place, scene);
  if (error === undefined) return undefined;
  if (isEnough(error, place)) return at(expr, place, error);
  return inside(expr, place, scene) ?? at(expr, place, error);
}

function firstOf(exprs: readonly Expr[], place: Place, scene: Scene): LocatedError | undefined {
  for (const expr of exprs) {
    const found = inValue(expr, place, scene);
    if (found !== undefined) return found;
  }
  return undefined;
}

function inside(expr: Expr, place: Place, scene: Scene): LocatedError | undefined {
  switch (expr.kind) {
    case 'and':
    case 'or':
      return firstOf(expr.items, place, scene);
    case 'quantifier':
    case 'map':
      return inLoop(expr.bindings, expr.body, place, scene);
    case 'function':
      // The body of a recursive function cannot be evaluated apart from the function.
      return expr.self === undefined ? inLoop(expr.bindings, expr.body, place, scene) : undefined;
    case 'filter':
      return inLoop([expr.binding], expr.body, place, scene);
    case 'choose':
      return expr.set === undefined
        ? undefined
        : inLoop([{ ...expr, set: expr.set }], expr.body, place, scene);
    case 'if':
      return inCase([{ guard: expr.condition, value: expr.then }], expr.else, place, scene);
    case 'case':
      return inCase(expr.arms, expr.other, place, scene);
    case 'let': {
      const values = expr.definitions.filter(({ parameters }) => parameters.length === 0);
      const bodies = values.map(({ body }) => body);
      const inBody = inValue(expr.body, enterLet(expr.definitions, place), scene);
      return inBody ?? firstOf(bodies, place, scene);
    }
    case 'call':
      return inCall(expr, place, scene);
    case 'callLocal':
    case 'constant':
      return firstOf(valueArguments(expr.args), place, scene);
    case 'builtin':
      if (expr.name === "'")
        return inValue(expr.args[0] as Expr, { ...place, reading: 'next' }, scene);
      if (expr.name === 'ENABLED') return inEnabled(expr.args[0] as Expr, place, scene);
      return firstOf(expr.args, place, scene);
    case 'except': {
      const steps = expr.updates.flatMap(({ path }) => path);
      const indexes = steps.flatMap((step) => (step.kind === 'index' ? [step.argument] : []));
      return firstOf([expr.base, ...indexes], place, scene);
    }
    case 'boxAction':
      return inside(boxed(expr.action, expr.subscript, expr), place, scene);
    case 'angleAction':
      return inside(angled(expr.action, expr.subscript, expr), place, scene);
    default:
      return firstOf(parts(expr), place, scene);
  }
}

/** Searches the guards up to the first that holds, and then only the value of that arm. */
function inCase(
  arms: readonly { readonly guard: Expr; readonly value: Expr }[],
  other: Expr | undefined,
  place: Place,
  scene: Scene,
): LocatedError | undefined {
  for (const { guard, value } of arms) {
    const error = inValue(guard, place, scene);
    if (error !== undefined) return error;
    if (evaluate(guard, place, scene).value === true) return inValue(value, place, scene);
  }
  return other === undefined ? undefined : inValue(other, place, scene);
}

function inCall(
  call: Extract<Expr, { kind: 'call' }>,
  place: Place,
  scene: Scene,
): LocatedError | undefined {
  const definition = resolveOverride(call.definition);
  const args = valueArguments(call.args);
  if ('value' in definition || definition.native !== undefined) return firstOf(args, place, scene);
  if (place.path.length > pathMax) return undefined;
  const error = inValue(definition.body(), enterCall(definition, call.args, place, scene), scene);
  // An undefined argument fails where the parameter is used, but its own position is more
  // informative.
  return error !== undefined && isParameter(error, definition.body())
    ? (firstOf(args, place, scene) ?? error)
    : error;
}

/** Leaves out operator arguments, whose parameters are bound only where they are called. */
function valueArguments(args: readonly Argument[]): readonly Expr[] {
  return args.filter((argument): argument is Expr => 'span' in argument);
}

/** The action starts in the state in which ENABLED is read. */
function inEnabled(action: Expr, place: Place, scene: Scene): LocatedError | undefined {
  const before = place.reading === 'next' ? scene.after : scene.before;
  const reading = 'current';
  return inAction(action, { ...place, reading }, { ...scene, before, reading }, 'action');
}

function isParameter(found: LocatedError, body: Expr): boolean {
  const span = found.error.span;
  const visit = (expr: Expr): boolean =>
    (expr.kind === 'local' && expr.span === span) || parts(expr).some(visit);
  return visit(body);
}

/** The maximum number of elements tried. If none fails, the error is attributed to the loop. */
const triedMax = 20_000;

function inLoop(
  bindings: readonly Binding[],
  body: Expr,
  place: Place,
  scene: Scene,
): LocatedError | undefined {
  const sets = firstOf(
    bindings.map((binding) => binding.set),
    place,
    scene,
  );
  if (sets !== undefined) return sets;
  let tried = 0;
  const visit = (index: number, here: Place): LocatedError | undefined => {
    const binding = bindings[index];
    if (binding === undefined) {
      tried++;
      return inValue(body, here, scene);
    }
    const { value } = evaluate(binding.set, place, scene);
    for (const item of safeElements(value)) {
      if (tried > triedMax) return undefined;
      // A pattern mismatch is attributed to the loop.
      if (!fits(binding, item)) return undefined;
      const found = visit(index + 1, enterElement(binding, item, here));
      if (found !== undefined) return found;
    }
    return undefined;
  };
  return visit(0, place);
}

function safeElements(value: Value | undefined): readonly Value[] {
  try {
    return value === undefined ? [] : elementsOf(value);
  } catch (error) {
    evaluationFailure(error);
    return [];
  }
}

// Actions run conjunct by conjunct, so the failing part is found by running longer and longer
// prefixes.

/** The error raised by running an action or a prefix of it. The next state may be incomplete. */
function actionFails(
  expr: Expr,
  place: Place,
  scene: Scene,
  mode: 'action' | 'initial',
): EvaluationError | undefined {
  try {
    const program = compileProgram(
      [
        {
          kind: 'action',
          expr,
          parameters: [],
          initial: mode === 'initial',
          name: undefined,
          around: place.around,
          partial: true,
        },
      ],
      scene.variables,
    );
    if (scene.before !== undefined) program.load(scene.before, 0);
    (program.entries[0] as () => void)();
    return undefined;
  } catch (error) {
    return evaluationFailure(error);
  }
}

function inAction(
  expr: Expr,
  place: Place,
  scene: Scene,
  mode: 'action' | 'initial',
): LocatedError | undefined {
  const error = actionFails(expr, place, scene, mode);
  if (error === undefined) return undefined;
  if (isEnough(error, place)) return at(expr, place, error);
  return insideAction(expr, place, scene, mode) ?? at(expr, place, error);
}

function insideAction(
  expr: Expr,
  place: Place,
  scene: Scene,
  mode: 'action' | 'initial',
): LocatedError | undefined {
  switch (expr.kind) {
    case 'and':
      return inConjunction(expr.items, place, scene, mode);
    case 'or':
      return firstAction(expr.items, place, scene, mode);
    case 'quantifier': {
      if (expr.quantifier === '\\A') return inValue(expr, place, scene);
      const sets = firstOf(
        expr.bindings.map((binding) => binding.set),
        place,
        scene,
      );
      return sets ?? inActionLoop(expr.bindings, 0, expr.body, place, scene, mode);
    }
    case 'let':
      return inAction(expr.body, enterLet(expr.definitions, place), scene, mode);
    case 'if': {
      const { value, error } = evaluate(expr.condition, place, scene);
      if (error !== undefined) return inValue(expr.condition, place, scene);
      return inAction(value === true ? expr.then : expr.else, place, scene, mode);
    }
    case 'call': {
      const definition = resolveOverride(expr.definition);
      if ('value' in definition || definition.native !== undefined)
        return inValue(expr, place, scene);
      if (place.path.length > pathMax) return undefined;
      return inAction(
        definition.body(),
        enterCall(definition, expr.args, place, scene),
        scene,
        mode,
      );
    }
    case 'builtin':
      if (expr.name === '/\\') return inConjunction(expr.args, place, scene, mode);
      if (expr.name === '\\/') return firstAction(expr.args, place, scene, mode);
      if (mayAssign(expr, mode)) return inValue(expr.args[1] as Expr, place, scene);
      return inGuard(expr, place, scene);
    default:
      return inGuard(expr, place, scene);
  }
}

/** The left side of such a formula may have no value yet, so only its right side is evaluated. */
function mayAssign(expr: Extract<Expr, { kind: 'builtin' }>, mode: 'action' | 'initial'): boolean {
  if (expr.name === '=' || expr.name === '\\in') return true;
  return expr.name === '\\subseteq' && (mode === 'initial' || levelOf(expr) > 1);
}

/** A formula with primes cannot be evaluated apart from its action, so it is not searched. */
function inGuard(expr: Expr, place: Place, scene: Scene): LocatedError | undefined {
  return levelOf(expr) <= 1 ? inValue(expr, place, scene) : undefined;
}

function firstAction(
  exprs: readonly Expr[],
  place: Place,
  scene: Scene,
  mode: 'action' | 'initial',
): LocatedError | undefined {
  for (const expr of exprs) {
    const found = inAction(expr, place, scene, mode);
    if (found !== undefined) return found;
  }
  return undefined;
}

function inConjunction(
  items: readonly Expr[],
  place: Place,
  scene: Scene,
  mode: 'action' | 'initial',
): LocatedError | undefined {
  for (const [i, item] of items.entries()) {
    const beginning: Expr = { kind: 'and', items: items.slice(0, i + 1), span: item.span };
    const error = actionFails(beginning, place, scene, mode);
    if (error !== undefined)
      return insideAction(item, place, scene, mode) ?? at(item, place, error);
  }
  return undefined;
}

function inActionLoop(
  bindings: readonly Binding[],
  index: number,
  body: Expr,
  place: Place,
  scene: Scene,
  mode: 'action' | 'initial',
): LocatedError | undefined {
  const binding = bindings[index];
  if (binding === undefined) return inAction(body, place, scene, mode);
  const { value } = evaluate(binding.set, place, scene);
  for (const item of safeElements(value)) {
    if (!fits(binding, item)) return undefined;
    const found = inActionLoop(
      bindings,
      index + 1,
      body,
      enterElement(binding, item, place),
      scene,
      mode,
    );
    if (found !== undefined) return found;
  }
  return undefined;
}
