/**
 * If several actions make the same change, the counts of a passing run need one of them. By
 * convention, the function `prepare` stands for the action `Prepare`. The code has no hooks that
 * tell which function ran, so the handler runs again on proxies of its arguments, and each read
 * looks at the call stack. A function that reads neither argument is missed.
 *
 * The result never decides whether a step is allowed. A report has time to load the code again, and
 * names its steps after the complete record of calls (explain/running-actions.ts).
 */
import type { Program, Protocol } from '../../../impl/protocol.ts';
import { type Applied, trial } from '../../simulation/apply.ts';
import { ProgramError } from '../../simulation/program-error.ts';

/** Taking a call stack is slow, so later reads are not examined. */
const readsMax = 5_000;

/** The last of these actions whose function has read an argument of the handler, if any. */
export function readingAction(
  { before, event }: Applied,
  actions: readonly string[],
): string | undefined {
  const lowerFirst = (name: string): string => name.charAt(0).toLowerCase() + name.slice(1);
  const byName = new Map(actions.map((name) => [lowerFirst(name), name]));
  // A bundler appends a number to a name that several files use, as in `commit12`.
  const actionOf = (caller: string): string | undefined =>
    byName.get(caller) ?? (/\d$/.test(caller) ? actionOf(caller.slice(0, -1)) : undefined);
  let last: string | undefined;
  let reads = 0;
  const note = (): void => {
    if (++reads <= readsMax) last = callers().map(actionOf).find(Boolean) ?? last;
  };
  const traced = (protocol: Protocol): Protocol => ({
    ...protocol,
    program: (node) => withWatchedArguments(protocol.program(node), note),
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
  return last;
}

/** The name of the function that calls a handler. A string, so that no bundler changes it. */
const boundary = 'watchedHandler';

function withWatchedArguments(program: Program<unknown>, note: () => void): Program<unknown> {
  const get = (_: object, name: string | symbol): unknown => {
    const handler: unknown = Reflect.get(program, name);
    if (typeof handler !== 'function') return handler;
    const watchedHandler = (...args: readonly unknown[]): unknown =>
      handler.apply(
        program,
        args.map((each, at) => (at < 2 ? watched(each, note) : each)),
      );
    return Object.defineProperty(watchedHandler, 'name', { value: boundary });
  };
  return new Proxy({}, { get }) as Program<unknown>;
}

function watched(value: unknown, note: () => void): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const isCollection = value instanceof Map || value instanceof Set;
  const isRecord = Object.getPrototypeOf(value) === Object.prototype;
  if (!isCollection && !isRecord && !Array.isArray(value)) return value;
  return new Proxy(value, {
    get(target, field) {
      note();
      const part: unknown = Reflect.get(target, field);
      return isCollection && typeof part === 'function' ? part.bind(target) : part;
    },
    ownKeys(target) {
      note();
      return Reflect.ownKeys(target);
    },
  });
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
