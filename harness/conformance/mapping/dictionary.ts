/**
 * Translates an event to the spec actions that the mapping names, with their arguments as TLA+
 * values. A rule is a function, so action names and arities are checked against the spec when it
 * runs. Steps are checked in check-readings.ts.
 */

import { InvalidModelError } from '../../invalid-model.ts';
import { StoppedError, supervised } from '../../lib/supervised.ts';
import type { Applied } from '../../simulation/apply.ts';
import type { Event } from '../../simulation/event.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import type { World } from '../../simulation/world.ts';
import type { Spec } from '../../tla/spec.ts';
import { codeOf, intern } from '../../tla/values/intern.ts';
import { show } from '../../tla/values/print.ts';
import type { Value } from '../../tla/values/value.ts';
import { placesIn } from '../lib/stack-places.ts';
import {
  inferred,
  listOf,
  type Mapped,
  type Mapping,
  type MappingContext,
  mayStutter,
  type SpecAction,
} from '../model/mapping.ts';

/** A spec action with its arguments as values. */
export interface NamedAction {
  readonly name: string;
  readonly args: readonly Value[];
  /**
   * Set if the mapping leaves arguments to be inferred, which are undefined here. `args` is then
   * empty.
   */
  readonly open?: readonly (Value | undefined)[];
  /** As in `Successor`, for an action that was inferred. */
  readonly given?: readonly (Value | undefined)[] | undefined;
  /** Equal for equal actions with equal arguments, within one process. */
  readonly key: string;
  /** Set by `orStutter`. */
  readonly mayStutter?: true;
}

/**
 * The mapping does not match the spec, or it threw. The message has both locations. This is never
 * the code's fault.
 */
export class MappingError extends Error {
  override readonly name: string = 'MappingError';
}

/** Another part of the model is invalid or threw, such as an invariant or its settings. */
export class ModelError extends MappingError {
  override readonly name = 'ModelError';
}

/** Runs a function of the model, and wraps anything that it throws in a ModelError. */
export function callModel<T>(what: string, compute: () => T): T {
  try {
    return supervised(compute);
  } catch (error) {
    throw wrapped(error, what);
  }
}

/** `the mapping of Raft (models/raft/mapping.ts:21:24)` */
export function nameOf({ module, at }: Mapping): string {
  return `the mapping of ${module}${at === undefined ? '' : ` (${at})`}`;
}

/** The abstraction of a world, as plain data. Throws MappingError. */
export function abstractionOf(mapping: Mapping, world: World): Readonly<Record<string, unknown>> {
  try {
    return supervised(() => mapping.abstraction(world));
  } catch (error) {
    // A mapping by name starts the program of a node that is down.
    if (mapping.byName !== undefined && error instanceof ProgramError) throw error;
    throw wrapped(error, `the abstraction of ${nameOf(mapping)}`, MappingError);
  }
}

/**
 * What `callModel` throws for this error. For loops over every step, which should not build `what`
 * each time.
 */
export function wrapped(
  error: unknown,
  what: string,
  Wrapper: typeof MappingError = ModelError,
): unknown {
  if (!(error instanceof Error) || error instanceof InvalidModelError) return error;
  return new Wrapper(describeThrow(what, error), { cause: error });
}

/** `the workload threw TypeError at models/raft/model.ts:21:24: x is not a function` */
export function describeThrow(what: string, error: unknown): string {
  if (!(error instanceof Error)) return `${what} threw ${String(error)}`;
  const [place] = placesIn(error);
  // A place in the bundled program would mean nothing to the reader.
  const where = place === undefined || place.includes('/lockstep.cjs:') ? '' : ` at ${place}`;
  if (error instanceof StoppedError) return `${what} ${error.message}, and was stopped${where}`;
  return `${what} threw ${error.name}${where}: ${error.message}`;
}

/** `Prepare(rm1)`, as TLA+ writes it. */
export function showAction({
  name,
  args,
  open,
}: Pick<NamedAction, 'name' | 'args' | 'open'>): string {
  const shown = (open ?? args).map((value) => (value === undefined ? '?' : show(value)));
  return shown.length === 0 ? name : `${name}(${shown.join(', ')})`;
}

/** Whether a crash of its node interrupts the step. */
export function isInterrupted(event: Event): boolean {
  return 'crashAfter' in event && event.crashAfter !== undefined;
}

export interface Dictionary {
  /**
   * The actions that the mapping names for this step, in order; empty for a stutter. The crash of
   * an interrupted step is not included. Throws MappingError for an unknown action, a wrong arity,
   * or an argument that is not a TLA+ value.
   */
  actionsOf(step: Applied): readonly NamedAction[];
  /** The actions that the mapping names for the crash that interrupted this step. */
  crashOf(step: Applied): readonly NamedAction[];
}

/** `convert` prepares the arguments of an action for `Spec.toValue`. */
export function dictionaryOf(
  spec: Spec,
  mapping: Mapping,
  convert: (plain: unknown) => unknown = (plain) => plain,
): Dictionary {
  const actionsOf = (step: Applied): readonly NamedAction[] => {
    const { event, before, after, node, effects } = step;
    const rule = mapping.actions[event.type];
    if (rule === undefined) {
      const why = mapping.hidden?.length
        ? 'such an event may change a hidden variable'
        : 'such an event changed the abstract state';
      throw new MappingError(`${nameOf(mapping)} has no rule for '${event.type}', but ${why}`);
    }
    if (rule === 'stutter') return [];
    let actions: readonly SpecAction[];
    try {
      const context = { event, before, after, node, effects };
      actions = listOf(supervised(() => (rule as (context: MappingContext) => Mapped)(context)));
    } catch (error) {
      throw wrapped(error, ruleOf(mapping, event), MappingError);
    }
    if (!isListOfLists(actions))
      throw new MappingError(`${ruleOf(mapping, event)} returns neither actions nor \`stutter\``);
    return actions.map((action) => {
      const [name, ...plain] = action;
      const named = toNamed(spec, mapping, event, [name, ...plain.map(convert)]);
      return mayStutter(action) ? { mayStutter: true, ...named } : named;
    });
  };
  return {
    actionsOf,
    crashOf: (step) => {
      const { kept } = step.event as Extract<Event, { type: 'crash' }>;
      const crash = { type: 'crash', node: step.node } as const;
      return actionsOf({ ...step, event: kept === undefined ? crash : { ...crash, kept } });
    },
  };
}

/**
 * An interrupted step has two readings: its actions and then the crash, or only the crash, if that
 * came before the first visible effect.
 */
export function readingsOf(
  dictionary: Dictionary,
  step: Applied,
): readonly (readonly NamedAction[])[] {
  const actions = dictionary.actionsOf(step);
  if (!isInterrupted(step.event)) return [actions];
  const crash = dictionary.crashOf(step);
  return actions.length === 0 ? [crash] : [[...actions, ...crash], crash];
}

function isListOfLists(result: unknown): boolean {
  return Array.isArray(result) && result.every(Array.isArray);
}

function toNamed(
  spec: Spec,
  mapping: Mapping,
  event: Event,
  [name, ...plain]: SpecAction,
): NamedAction {
  checkSignature(spec, mapping, event, name, plain.length);
  const open = plain.map((argument, index) => {
    if (argument === inferred) return undefined;
    try {
      return intern(spec.toValue(argument));
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      throw new MappingError(
        `${ruleOf(mapping, event)}: argument ${index + 1} of ${name} is not a value: ${error.message}`,
      );
    }
  });
  if (open.includes(undefined)) {
    const codes = open.map((value) => (value === undefined ? '?' : codeOf(value)));
    return { name, args: [], open, key: `${name}(${codes.join()})` };
  }
  const args = open as readonly Value[];
  return { name, args, key: actionKey({ name, args }) };
}

/** The `key` of an action with all its arguments. */
export function actionKey({ name, args }: Pick<NamedAction, 'name' | 'args'>): string {
  return args.length === 0 ? name : `${name}(${args.map(codeOf).join()})`;
}

function checkSignature(
  spec: Spec,
  mapping: Mapping,
  event: Event,
  name: string,
  arity: number,
): void {
  const action = spec.actions.get(name);
  if (action === undefined) {
    const known = [...spec.actions.keys()].join(', ');
    throw new MappingError(
      `${ruleOf(mapping, event)} names ${name}, which is not an action of ${spec.module}; it has ${known}`,
    );
  }
  if (action.parameters.length === arity) return;
  const { file, line, column } = action.span;
  throw new MappingError(
    `${ruleOf(mapping, event)} gives ${name} ${count(arity, 'argument')}, but ` +
      `${name}(${action.parameters.join(', ')}) at ${file}:${line}:${column} takes ${action.parameters.length}`,
  );
}

function ruleOf(mapping: Mapping, event: Event): string {
  return `the rule '${event.type}' of ${nameOf(mapping)}`;
}

function count(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? '' : 's'}`;
}
