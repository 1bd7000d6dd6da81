/** The work that a request causes, which is followed through callbacks and promises. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { randomBytes } from 'node:crypto';
import type { Crash } from '../protocol.ts';

/** An HTTP call to an outside service. */
export interface HttpCall {
  readonly host: string;
  /** The method, host and path, without the query. */
  readonly target: string;
  /** Absent until the whole response has arrived. */
  response?: { status: number; headers: [string, string][]; body: Buffer };
}

export interface Work {
  readonly id: string;
  readonly isRepetition: boolean;
  /** The calls that it has made. For a repetition: those of the first time that are left. */
  readonly calls: HttpCall[];
  readonly outside: Set<string>;
  /** The short timers that the application's own code has set. */
  readonly timers: NodeJS.Timeout[];
  isAnswered?: boolean;
  /** Whether the first request has left an error uncaught. */
  hasUncaughtError?: boolean | undefined;
  /** Of a repetition: what would have ended the process. */
  crash?: Crash;
  onCrash?(): void;
  /** While a repetition is traced: where it has started asynchronous operations. */
  stacks?: Error[] | undefined;
}

export const agentId = randomBytes(6).toString('hex');
export const current = new AsyncLocalStorage<Work | undefined>();
export const works = new Map<string, Work>();

export function newWork(id: string, repeated?: Work): Work {
  const work: Work = {
    id,
    isRepetition: repeated !== undefined,
    calls: [...(repeated?.calls ?? [])],
    outside: new Set(),
    timers: [],
    hasUncaughtError: repeated?.hasUncaughtError,
  };
  works.set(id, work);
  return work;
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
