/**
 * Parses a trace against its specification. Each line has what was logged of one event: the action,
 * perhaps its arguments, and parts of the state before and after.
 *
 *     {"action": "Handle", "args": [{"source": "c1", "id": 1}], "state": {"total": 1}}
 *     {"action": "Handle", "args": [null], "state": {"last[c1]": 1}}      an argument that was not logged
 *     {"actions": [["Prepare", "rm1"], ["VoteYes", "rm1"]]}               one event that is two actions
 *     {"action": "stutter", "state": {"total": 1}}                        a stuttering step
 *     {"state": {"requests": {"#plus": [{"source": "c1", "id": 2}]}}}     any one step, or none
 */
import type { Spec, State } from '../../tla/spec.ts';
import { show } from '../../tla/values/print.ts';
import type { Value } from '../../tla/values/value.ts';
import { addedVariables, isRecordedLine } from './added-variables.ts';
import { linesOf, parseLine, readHeader, TraceError, type TraceHeader } from './header.ts';
import { fromTraceJson } from './json.ts';
import { type List, mapped } from './list.ts';
import { type Logged, parseLogged } from './logged.ts';

/** A logged action. An argument that was not logged is `undefined`. */
export interface LoggedAction {
  readonly name: string;
  readonly args: readonly (Value | undefined)[];
}

export interface TraceEvent {
  /** The line of the file. */
  readonly line: number;
  /** For an event of a service's log: its file, and its time as it was logged. */
  readonly file?: string;
  readonly time?: string;
  /** The line, if it is plain text. */
  readonly text?: string;
  /** In order; empty: the specification stutters; undefined: any one step, or none. */
  readonly actions: readonly LoggedAction[] | undefined;
  readonly before: readonly Logged[];
  readonly after: readonly Logged[];
  /**
   * The same event with other types, if the log does not tell whether a value is a number or a
   * string.
   */
  readonly readings?: () => readonly TraceEvent[];
  /** Why the specification may refuse the event although the system is correct. */
  readonly caveat?: string;
  /** In an observed trace: whether a step may be this event, or an unlogged one before it. */
  permits?(
    before: State,
    step: { readonly state: State; readonly by: readonly LoggedAction[] },
    isUnlogged: boolean,
  ): boolean;
}

/**
 * An event that happened at or after `earliest` and before `latest`, and probably near `likeliest`.
 */
export interface TimedEvent {
  readonly event: () => TraceEvent;
  readonly earliest: bigint;
  readonly latest: bigint;
  readonly likeliest: bigint;
}

/**
 * The engine never frees a value, so a long search continues now and then with a fresh copy of the
 * specification.
 */
export interface Renewal {
  isDue(): boolean;
  /** The specification, the trace and these states, with none of the other values. */
  renew(states: readonly State[]): { spec: Spec; trace: Trace; states: readonly State[] };
}

/** Another way to read the same logs. */
export interface Rival {
  /** Continues `if`: `the time of a.log:1 is in the field ts`. */
  readonly reading: string;
  /** How the user can decide between the two. */
  readonly hint: string;
  /** The only verdict that it can change. */
  readonly against?: 'ok' | 'violation';
  /**
   * Whether the options or the rule of one writer for each file exclude it, so that a difference is
   * only reported.
   */
  readonly isRemark?: boolean;
  /** Undefined if the logs cannot be read in this way. */
  trace(): Trace | undefined;
}

export interface Trace {
  readonly file: string;
  readonly header: TraceHeader;
  readonly events: List<TraceEvent>;
  /**
   * The same events by node, if their times allow more than one order. Neither bound decreases in a
   * sequence.
   */
  readonly sequences?: readonly List<TimedEvent>[];
  /**
   * Why lines that were not read could change the verdict: a failure at `failed`, or else
   * acceptance.
   */
  readonly doubt?: (failed?: TraceEvent) => string | undefined;
  readonly rivals?: readonly Rival[];
  readonly renewal?: Renewal;
  /**
   * The events are successive states, whose steps are inferred. Unless the header lists them, all
   * actions may be unlogged.
   */
  readonly isObserved?: boolean;
  /** The known part of the initial state. */
  readonly initial: readonly Logged[];
  /** By position of the variable: whether it is never logged. */
  readonly hidden: readonly boolean[];
  /**
   * The variables that the specification has gained since Lockstep recorded the trace, if any. They
   * are hidden.
   */
  readonly added?: readonly string[];
}

/** The number of errors reported at once. */
const errorsMax = 10;

/** Collects the errors of several lines, so that one message can report them. */
export class LineErrors {
  readonly #messages: string[] = [];

  /** Returns undefined if `read` fails. Throws TraceError once the limit is reached. */
  attempt<T>(at: string, read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof TypeError || error instanceof TraceError)) throw error;
      this.#messages.push(error instanceof TraceError ? error.message : `${at}: ${error.message}`);
      if (this.#messages.length >= errorsMax) this.throwAny();
      return undefined;
    }
  }

  throwAny(): void {
    if (this.#messages.length > 0) throw new TraceError(this.#messages.join('\n'));
  }
}

/**
 * Parses an NDJSON trace, and checks its variables and actions against a specification.
 *
 * @param text The header line, followed by one line for each event.
 * @param spec The specification, from `loadFor`.
 * @param file The name of the trace in messages.
 * @returns The trace, for `validate`.
 * @throws TraceError if the trace is malformed. The message lists the first ten errors with their
 * lines.
 */
export function readTrace(
  text: string,
  spec: Spec,
  file = 'the trace',
): Trace & { readonly events: readonly TraceEvent[] } {
  const header = readHeader(text, file);
  const errors = new LineErrors();
  const [first, ...rest] = linesOf(text);
  const start = errors.attempt(`${file}:${first?.number ?? 1}`, () => readStart(spec, header));
  const events: TraceEvent[] = [];
  let isRecorded = true;
  for (const { number, text: line } of rest) {
    const event = errors.attempt(`${file}:${number}`, () => {
      const json = parseLine(line, `${file}:${number}`);
      isRecorded &&= isRecordedLine(json);
      return readEvent(spec, header, json, number);
    });
    if (event !== undefined) events.push(event);
  }
  errors.throwAny();
  const trace = { file, header, events, ...(start as Pick<Trace, 'initial' | 'hidden'>) };
  return isRecorded ? withAdded(spec, trace, addedVariables(spec, trace)) : trace;
}

/** Hides the variables that the specification has gained since the trace was recorded. */
export function withAdded<T extends Trace>(spec: Spec, trace: T, added: readonly string[]): T {
  if (added.length === 0) return trace;
  const hidden = spec.variables.map((name, i) => trace.hidden[i] === true || added.includes(name));
  return { ...trace, hidden, added };
}

/**
 * Checks a header against the specification, and returns what it says of the state. Throws
 * TypeError.
 */
export function readStart(spec: Spec, header: TraceHeader): Pick<Trace, 'initial' | 'hidden'> {
  checkHeader(spec, header);
  const hidden = spec.variables.map((name) => header.hidden?.includes(name) === true);
  return { initial: parseLogged(spec, header.initial), hidden };
}

function checkHeader(spec: Spec, { module, hidden = [], unlogged = [] }: TraceHeader): void {
  const unknown = hidden.find((name) => !spec.variables.includes(name));
  if (unknown !== undefined) {
    throw new TypeError(
      `hidden: ${spec.module} has no variable ${unknown}; it has ${spec.variables.join(', ')}`,
    );
  }
  for (const name of unlogged) checkAction(spec, name, undefined);
  if (module !== undefined && !spec.modules.includes(module)) {
    throw new TypeError(
      `the trace is for ${module}, but ${spec.module} consists of ${spec.modules.join(', ')}`,
    );
  }
}

/**
 * The fields of an event that are read. `event`, `node`, `time` and `note` are allowed, and not
 * part of the step.
 */
const read = ['action', 'args', 'actions', 'state', 'before'];
const carried = ['event', 'node', 'time', 'note'];

/** Throws TypeError. */
export function readEvent(
  spec: Spec,
  header: TraceHeader,
  json: Readonly<Record<string, unknown>>,
  line: number,
): TraceEvent {
  const unknown = Object.keys(json).find((key) => ![...read, ...carried].includes(key));
  if (unknown !== undefined) {
    throw new TypeError(
      `unknown event field ${JSON.stringify(unknown)}; the fields are ${read.join(', ')} (${carried.join(', ')} are ignored)`,
    );
  }
  return {
    line,
    actions: actionsOf(spec, json),
    before: parseLogged(spec, withoutNulls(json.before)),
    // Where omitted state is unchanged, omitting a null would claim something that the line does
    // not say.
    after: parseLogged(
      spec,
      header.unmentioned === 'unchanged' ? json.state : withoutNulls(json.state),
    ),
  };
}

/** As for an argument, null stands for a value that was not logged. */
function withoutNulls(state: unknown): unknown {
  if (typeof state !== 'object' || state === null || Array.isArray(state)) return state;
  return Object.fromEntries(Object.entries(state).filter(([, value]) => value !== null));
}

/** `n1.log:7`. `file` is the trace's own. */
export function placeOf(event: Pick<TraceEvent, 'file' | 'line'>, file?: string): string {
  return `${event.file ?? file}:${event.line}`;
}

function actionsOf(
  spec: Spec,
  { action, args, actions }: Readonly<Record<string, unknown>>,
): readonly LoggedAction[] | undefined {
  if (actions !== undefined) {
    if (action !== undefined) throw new TypeError('an event must not have both action and actions');
    if (!Array.isArray(actions))
      throw new TypeError('actions must be a list of [name, argument, ...]');
    return actions.map((each) => {
      const [name, ...rest] = Array.isArray(each) ? each : [each];
      return actionOf(spec, name, rest.length === 0 ? undefined : rest);
    });
  }
  if (action === undefined) {
    if (args !== undefined) throw new TypeError('args is given without an action');
    return undefined;
  }
  return action === 'stutter' ? [] : [actionOf(spec, action, args)];
}

function actionOf(spec: Spec, name: unknown, args: unknown): LoggedAction {
  if (typeof name !== 'string')
    throw new TypeError(`${JSON.stringify(name)} is not an action name`);
  if (args !== undefined && !Array.isArray(args)) throw new TypeError('args must be a list');
  const arity = checkAction(spec, name, args?.length);
  const given: readonly unknown[] = args ?? Array.from({ length: arity }, () => null);
  return {
    name,
    args: given.map((item) => (item === null ? undefined : spec.toValue(fromTraceJson(item)))),
  };
}

function checkAction(spec: Spec, name: string, given: number | undefined): number {
  const action = spec.actions.get(name);
  if (action === undefined) {
    throw new TypeError(
      `${name} is not an action of ${spec.module}; it has ${spec.steps.join(', ')}`,
    );
  }
  const arity = action.parameters.length;
  if (given === undefined || given === arity) return arity;
  const { file, line, column } = action.span;
  const signature = arity === 0 ? name : `${name}(${action.parameters.join(', ')})`;
  throw new TypeError(
    `${signature} at ${file}:${line}:${column} takes ${arity} ${arity === 1 ? 'argument' : 'arguments'}, but the trace gives ${given}`,
  );
}

/** `Handle(?, 3)`: an argument that was not logged is a question mark. */
export function showLogged({ name, args }: LoggedAction): string {
  if (args.length === 0) return name;
  return `${name}(${args.map((value) => (value === undefined ? '?' : show(value))).join(', ')})`;
}

/**
 * A step that stuttered when it was recorded may now be an action that changes only added
 * variables.
 */
export function withOpenStutters(trace: Trace): Trace {
  if (trace.added === undefined) return trace;
  const events = mapped(trace.events, (event) =>
    event.actions?.length === 0 ? { ...event, actions: undefined } : event,
  );
  return { ...trace, events };
}
