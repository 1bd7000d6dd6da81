/** The work that a request causes, which is followed through callbacks and promises. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { randomBytes } from 'node:crypto';
import type { Crash } from '../protocol.ts';
import type { FileCopies } from './file-copies.ts';

/** An HTTP call to an outside service. */
export interface HttpCall {
  readonly host: string;
  /** The method, host and path, without the query. */
  readonly target: string;
  /** Absent until the whole response has arrived. */
  response?: { status: number; headers: [string, string][]; body: Buffer };
}

/** The agent's record of one request: an original request of the suite, or a repetition of it. */
export interface Work {
  readonly id: string;
  readonly isRepetition: boolean;
  /** The HTTP calls that an original request has made. A repetition makes no real calls. */
  readonly httpCalls: HttpCall[];
  /** For a repetition: the original's HTTP calls whose responses it has not been given yet. */
  readonly callsToReplay: HttpCall[];
  /** The targets of the outside calls that have no recorded response. See `Effects`. */
  readonly outside: Set<string>;
  /** The timeouts that must fire before the request counts as ended. See pause.ts. */
  readonly awaitedTimers: NodeJS.Timeout[];
  /** Whether one of the request's timers has fired. */
  hasSlept?: true;
  /** Whether an original request has been answered or abandoned. */
  isAnswered?: boolean;
  /** Whether an error went uncaught during the original request. A repetition copies this. */
  originalHadUncaughtError?: boolean | undefined;
  /** For a repetition: the error or the exit that would have ended the process. */
  crash?: Crash;
  /** For a repetition: ends the wait for its answer, which may never come after a crash. */
  onCrash?(): void;
  /** For a repetition: the private copies of the files that its run writes. */
  files?: FileCopies;
  /** For a traced repetition: the stack at the start of each of its asynchronous operations. */
  stacks?: Error[] | undefined;
}

/** The id of this process's agent. The id of each of its requests begins with it. */
export const agentId = randomBytes(6).toString('hex');
/** Holds the work to which the running code belongs, or undefined outside any request. */
export const current = new AsyncLocalStorage<Work | undefined>();
/** The works by their ids. Each stays here until the command calls `forget`. */
export const works = new Map<string, Work>();

export const isRepeating = (): boolean => current.getStore()?.isRepetition === true;

/**
 * Creates a work, and adds it to `works`. If `original` is given, the work repeats that request.
 */
export function registerWork(id: string, original?: Work): Work {
  const work: Work = {
    id,
    isRepetition: original !== undefined,
    httpCalls: [],
    callsToReplay: [...(original?.httpCalls ?? [])],
    outside: new Set(),
    awaitedTimers: [],
    originalHadUncaughtError: original?.originalHadUncaughtError,
  };
  works.set(id, work);
  return work;
}

/** The start of the message with which a refused call fails. */
export const refusalText = 'lockstep race: the work of a repeated request may not reach';

/**
 * Adds the target to the outside calls of the work. If the work is a repetition, returns the error
 * with which the call must fail.
 */
export function noteOutsideCall(target: string, work: Work | undefined): Error | undefined {
  work?.outside.add(target);
  if (!work?.isRepetition) return undefined;
  return new Error(`${refusalText} ${target}`);
}

/** Takes the place of a stream's `write`, and reports success. */
export function dropWrite(args: readonly unknown[]): true {
  const callback = args.at(-1);
  if (typeof callback === 'function') process.nextTick(callback);
  return true;
}

/** Lets the listeners of an emitter run as part of the work that `workOf` returns. */
export function emitWithin(emitter: NodeJS.EventEmitter, workOf: () => Work | undefined): void {
  const { emit } = emitter;
  emitter.emit = (...args) => current.run(workOf(), () => emit.apply(emitter, args));
}

// biome-ignore lint/suspicious/noExplicitAny: the patched functions have many overloads.
export type Method = (this: any, ...args: any[]) => any;

/** Replaces a method, and keeps its properties, such as that for `util.promisify`. */
export function patch(object: object, name: string, replace: (original: Method) => Method): void {
  const original: Method = Reflect.get(object, name);
  const { prototype: _, ...properties } = Object.getOwnPropertyDescriptors(original);
  Reflect.set(object, name, Object.defineProperties(replace(original), properties));
}

/** A stand-in that has the methods of the object, apart from this one. */
export const withMethod = <Target extends object>(
  object: Target,
  name: string,
  method: Method,
): Target =>
  new Proxy(object, {
    get: (_, key) => (key === name ? method : Object(object)[key]?.bind?.(object)),
  });
