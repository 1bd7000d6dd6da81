/**
 * Finds the actions whose functions have handled an event: by convention, the function `prepare`
 * stands for the action `Prepare`. The code has no hooks for that. So the handler runs again on
 * proxies of its arguments, and each read looks at the call stack for such a function.
 *
 * A handler's later functions get a new state, which is no proxy. They show only by reading the
 * message, or a collection that the new state shares with the old one. So a function that was not
 * seen may still have run.
 *
 * The result only names a step, and never decides whether it is allowed.
 */
import type { Program, Protocol } from '../../../impl/protocol.ts';
import { type Applied, trial } from '../../simulation/apply.ts';
import { ProgramError } from '../../simulation/program-error.ts';

export interface RunningActions {
  /** The actions whose functions have read something, in the order of their last reads. */
  readonly seen: readonly string[];
  /** Those that have copied the state, which a function does to return a step. */
  readonly stepping: readonly string[];
}

/** Taking a call stack is slow, so later reads are not examined. */
const readsMax = 5_000;

/** `functionOf` gives the name of an action's tagged function, if it has one. */
export function runningActions(
  step: Applied,
  actions: readonly string[],
  functionOf: (action: string) => string | undefined,
): RunningActions {
  const seen = new Set<string>();
  const stepping = new Set<string>();
  traceReads(step, actionsByFunction(actions, functionOf), Infinity, (action, isCopy) => {
    seen.delete(action);
    seen.add(action);
    if (isCopy) stepping.add(action);
  });
  return { seen: [...seen], stepping: [...stepping] };
}

/** The last of these actions whose function read an argument of the handler itself, if any. */
export function runningAction(step: Applied, actions: readonly string[]): string | undefined {
  let last: string | undefined;
  traceReads(step, actionsByFunction(actions), 0, (action) => {
    last = action;
  });
  return last;
}

type ActionOf = (caller: string) => string | undefined;

/** A bundler appends a number to a name that several files use, as in `commit12`. */
function actionsByFunction(
  actions: readonly string[],
  functionOf: (action: string) => string | undefined = () => undefined,
): ActionOf {
  const lowerFirst = (name: string): string => name.charAt(0).toLowerCase() + name.slice(1);
  const byName = new Map([
    ...actions.map((name) => [functionOf(name), name] as const),
    ...actions.map((name) => [lowerFirst(name), name] as const),
  ]);
  const actionOf: ActionOf = (caller) =>
    byName.get(caller) ?? (/\d$/.test(caller) ? actionOf(caller.slice(0, -1)) : undefined);
  return actionOf;
}

/** `depthMax` is the depth down to which the parts of an argument are watched too. */
function traceReads(
  { before, event }: Applied,
  actionOf: ActionOf,
  depthMax: number,
  onRead: (action: string, isCopyOfState: boolean) => void,
): void {
  let reads = 0;
  const note = (isCopyOfState: boolean): void => {
    const action = ++reads > readsMax ? undefined : callers().map(actionOf).find(Boolean);
    if (action !== undefined) onRead(action, isCopyOfState);
  };
  const watch = watcher(note, depthMax);
  const traced = (protocol: Protocol): Protocol => ({
    ...protocol,
    program: (node) => withWatchedArguments(protocol.program(node), watch),
  });
  const { restarted } = before.options;
  // The strict checks would examine the proxies, and a remembered answer would skip the handler.
  const options = {
    ...before.options,
    strict: false,
    remembers: false,
    ...(restarted && { restarted: traced(restarted) }),
  };
  try {
    trial({ ...before, protocol: traced(before.protocol), options }, event);
  } catch (error) {
    // A handler that throws has still shown which function ran.
    if (!(error instanceof ProgramError)) throw error;
  }
}

type Watch = (value: unknown, isState: boolean) => unknown;

/** The name of the function that calls a handler. A string, so that no bundler changes it. */
const boundary = 'watchedHandler';

function withWatchedArguments(program: Program<unknown>, watch: Watch): Program<unknown> {
  const get = (_: object, name: string | symbol): unknown => {
    const handler: unknown = Reflect.get(program, name);
    if (typeof handler !== 'function') return handler;
    const watchedHandler = (...args: readonly unknown[]): unknown =>
      handler.apply(
        program,
        args.map((each, at) => (at < 2 ? watch(each, at === 0) : each)),
      );
    return Object.defineProperty(watchedHandler, 'name', { value: boundary });
  };
  return new Proxy({}, { get }) as Program<unknown>;
}

/** One value always gets the same proxy, so that the code can still compare by identity. */
function watcher(note: (isCopyOfState: boolean) => void, depthMax: number): Watch {
  const proxies = new Map<unknown, unknown>();
  const watch = (value: unknown, depth: number, isState = false): unknown => {
    if (typeof value !== 'object' || value === null || depth > depthMax) return value;
    const isCollection = value instanceof Map || value instanceof Set;
    const isRecord = Object.getPrototypeOf(value) === Object.prototype;
    if (!isCollection && !isRecord && !Array.isArray(value)) return value;
    // A proxy must return the very fields of a frozen target, so the target is a copy.
    const copy = isCollection ? value : Array.isArray(value) ? [...value] : { ...value };
    const proxy =
      proxies.get(value) ??
      new Proxy(copy, {
        get(target, field) {
          note(false);
          const part: unknown = Reflect.get(target, field);
          if (isCollection && typeof part === 'function') return part.bind(target);
          // The items of a list stay as they are, like those of the other collections.
          return isRecord ? watch(part, depth + 1) : part;
        },
        ownKeys(target) {
          note(isState);
          return Reflect.ownKeys(target);
        },
      });
    proxies.set(value, proxy);
    return proxy;
  };
  return (value, isState) => watch(value, 0, isState);
}

/** A frame is `at Object.name (place)` in V8, and `name@place` in other engines. */
const frame = /^(?:\s+at (?:[\w$]+\.)*([\w$]+) [([]|([\w$]+)@)/gm;
const framesMax = 30;

/** The names of the functions on the stack, innermost first, as far as the handler. */
function callers(): readonly string[] {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = framesMax;
  const { stack = '' } = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  const names = [...stack.matchAll(frame)].map(([, v8, other]) => v8 ?? other ?? '');
  const end = names.indexOf(boundary);
  // The first three are this function, `note` and the proxy's trap.
  return names.slice(3, end < 0 ? undefined : end);
}
