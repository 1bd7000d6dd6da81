/**
 * Wrapped dependencies. A call of one is a request with two events, its effect and its answer. They
 * are separate because bugs hide on both sides: a write that is not awaited takes effect late, and
 * a read is stale by the time it is answered.
 */

import { AsyncResource } from 'node:async_hooks';
import { isDeepStrictEqual } from 'node:util';
import { checkWrapOptions } from '../check-options.ts';
import type { AsyncLines } from '../control/async-lines.ts';
import { type Control, noCall, type Owner } from '../control/control.ts';
import type { AnyFunction } from '../control/globals.ts';
import { sourceLine } from '../control/source-line.ts';
import { copy, isThenable, show, showCall, toData } from '../data.ts';
import { requestFaults } from '../fault-tables.ts';
import { unknown } from '../finding.ts';
import type { Fault, WrapOptions } from '../options.ts';
import type { Program } from './events.ts';
import { Handles, isLocal } from './handles.ts';
import type { RealRequests } from './real-requests.ts';
import { faultName, type Recording } from './recording.ts';
import type { Scheduler } from './scheduler.ts';
import { isAwaited, watched } from './watched-promise.ts';

/** The parts of one run. */
export interface RunParts {
  readonly program: Program;
  readonly control: Control;
  readonly recording: Recording;
  readonly scheduler: Scheduler;
  readonly real: RealRequests;
  /** Only in the run for the report. */
  readonly lines: AsyncLines | undefined;
}

interface Request {
  /** The label of its events, without the first letter. */
  readonly id: string;
  readonly owner: Owner;
  readonly where: string | undefined;
  readonly name: string;
  readonly target: AnyFunction;
  readonly args: readonly unknown[];
  /** Copies of the arguments as they were when the request was sent. */
  readonly sent: readonly unknown[];
  readonly options: WrapOptions;
  /** The asynchronous context of the caller, in which the target runs. */
  readonly context: AsyncResource;
  /**
   * A member that the code asked the request's promise for, although promises do not have it. The
   * code may have expected a builder or a stream, as in `db.select().where()`.
   */
  missing?: { readonly key: string | symbol; readonly where: string | undefined };
  /** Whether the target has been called, or a fault has ruled that out. */
  isPerformed?: boolean;
  /** Whether the target returned a primitive value, and not a promise. `missing` covers objects. */
  isSynchronous?: boolean;
  resolve(value: unknown): void;
  reject(error: unknown): void;
}

type Deliver = (hasFailed: boolean, value: unknown) => void;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

export class Requests {
  /** The errors that were injected. */
  readonly injected = new Set<unknown>();
  /** The calls with a request that had a fault. */
  readonly faultedCalls = new Set<number>();
  /** The calls whose last connection was refused by a host that had crashed. */
  readonly refusedCalls = new Set<number>();
  /** Whether a fault of a host or a database explains an error. */
  isExplained: ((error: unknown) => boolean) | undefined;
  /** Called for each request, packet and file operation that becomes a step. */
  onRequest: ((owner: Owner) => void) | undefined;
  /** The status of the last HTTP response to each call. */
  readonly statuses = new Map<number, number>();
  /** The requests with a `missing` member that have not taken effect. */
  suspects = 0;
  readonly #parts: RunParts;
  /** The number of requests that each call has sent. */
  readonly #countsByCall = new Map<number, number>();
  /**
   * Objects that a target returned. They may be handles, such as connections, whose identity
   * matters.
   */
  readonly #returned = new Set<unknown>();
  readonly #handles: Handles;
  /** The name that each set of options was given with. */
  readonly #targetNames = new Map<WrapOptions, string>();
  /** Each request, by the promise that the code got for it. */
  readonly #requestsByPromise = new Map<object, Request>();
  #requestCount = 0;

  constructor(parts: RunParts) {
    this.#parts = parts;
    this.#handles = new Handles(parts.recording, this.#send.bind(this), () => this.#requestCount);
  }

  wrap<T extends object>(name: string, target: T, given: WrapOptions = {}): T {
    return this.#handles.exempt(this.#createProxy(name, this.#handles.original(target), given));
  }

  #createProxy<T extends object>(name: string, target: T, given: WrapOptions): T {
    if (typeof name !== 'string' || Object(target) !== target || isThenable(target))
      throw new TypeError(
        'env.wrap takes a name, and then a function or an object that is not a promise',
      );
    checkWrapOptions(given);
    // The copy also identifies the lane of an ordered target.
    const options = { ...given };
    this.#targetNames.set(options, name);
    this.#parts.recording.declareFaults(name, options.faults);
    this.#parts.recording.hasRealTarget ||= options.real === true;
    const send = this.#send.bind(this);
    const isFunction = typeof target === 'function';
    if (!options.real && !isFunction)
      this.#parts.recording.objects.set(target, `The target of env.wrap(${show(name)})`);
    // A bound function can be called and constructed, and has no fixed properties.
    return new Proxy((isFunction ? Object.bind(null) : {}) as T, {
      apply: (_, self, args) => send(name, (target as AnyFunction).bind(self), args, options),
      construct: () => {
        const text = `new ${name}() is not scheduled. Wrap a function that creates and uses the instance.`;
        this.#parts.recording.overrule(unknown('not scheduled', 'not-scheduled', text));
        throw new Error(text);
      },
      getPrototypeOf: () => Reflect.getPrototypeOf(target),
      has: (_, key) => key in target,
      get: (_, key) => {
        // `promisify.custom` would lead around the proxy.
        if (isFunction && typeof key === 'symbol') return undefined;
        const member: unknown = Reflect.get(target, key);
        if (typeof member !== 'function')
          return this.#handles.expose(member, { name: `${name}.${String(key)}`, options });
        // `call`, `apply` and `bind` must go through the proxy.
        if (key === 'constructor' || (isFunction && key in Function.prototype)) return member;
        const method = member.bind(target);
        if (isLocal(key, member)) return method;
        return (...args: unknown[]) => send(`${name}.${String(key)}`, method, args, options);
      },
      set: (_, key, value) => Reflect.set(target, key, value),
    });
  }

  /** Implements `env.work`: a request that has no effect, and so only an answer. */
  work(name: string, column: number | undefined): Promise<void> {
    const { recording, scheduler } = this.#parts;
    const owner = this.#currentOwner(name);
    const where = this.#sourceLineIfDetailed();
    recording.addRow(column ?? owner.column, () => `  ${name} begins`, where);
    return new Promise((resolve) => {
      scheduler.offer(
        'answer',
        `a${this.nextId(owner)}`,
        () => {
          if (owner.process?.isAlive === false) return;
          recording.addRow(column ?? owner.column, () => `  ${name} ends`, where);
          resolve();
        },
        { process: owner.process, isWork: true },
      );
    });
  }

  /** Bytes have arrived for a call, in the test's own process. */
  noteResponse(call: number, bytes: Buffer): void {
    const [, status] = /^HTTP\/1\.\d (\d{3})/.exec(bytes.toString('latin1', 0, 12)) ?? [];
    if (status !== undefined) this.statuses.set(call, Number(status));
  }

  /** The requests whose promise the code has not waited for. */
  get unawaited(): readonly Pick<Request, 'name' | 'where' | 'isPerformed' | 'isSynchronous'>[] {
    return [...this.#requestsByPromise]
      .filter(([promise]) => !isAwaited(promise))
      .map(([, request]) => request);
  }

  #sourceLineIfDetailed(): string | undefined {
    return this.#parts.recording.isDetailed ? sourceLine() : undefined;
  }

  /** The id of a new request, such as `3.1` for the first request of call 3. */
  nextId(owner: Owner): string {
    this.onRequest?.(owner);
    const { call } = owner;
    const count = (this.#countsByCall.get(call) ?? 0) + 1;
    this.#countsByCall.set(call, count);
    this.#requestCount++;
    return `${call}.${count}`;
  }

  #currentOwner(name: string): Owner {
    const { control, recording } = this.#parts;
    if (control.owner !== undefined) return control.owner;
    const text = `${name} was called at ${sourceLine()} by a callback that is not under control, such as an event of a real client.`;
    recording.fail(unknown('escape', 'outside-work', text));
    return noCall;
  }

  /** Offers the request's effect to the scheduler. The target is called when that event fires. */
  #send(
    name: string,
    target: AnyFunction,
    args: unknown[],
    options: WrapOptions,
  ): Promise<unknown> {
    const owner = this.#currentOwner(name);
    const id = this.nextId(owner);
    const where = this.#sourceLineIfDetailed();
    // The target is not part of the caller's host, and survives its crash.
    const context = this.#parts.control.enter(
      { call: owner.call, column: owner.column },
      () => new AsyncResource('WrappedRequest'),
    );
    // A real client serialises its arguments at once, so the caller may reuse an array before the
    // effect.
    const sent = args.map((arg) => (this.#isHandle(arg) ? arg : copy(arg)));
    let request!: Request;
    const promise = new Promise((resolve, reject) => {
      request = {
        id,
        owner,
        where,
        name,
        target,
        args,
        sent,
        options,
        context,
        resolve,
        reject,
      };
      this.#addRow(request, () => 'is sent');
      this.#parts.scheduler.offer(
        'effect',
        `e${id}`,
        (fault) => (fault === undefined ? this.#succeed(request) : this.#inject(request, fault)),
        {
          faults: options.faults,
          target: this.#targetNames.get(options),
          lane: options.ordered ? options : undefined,
        },
      );
    });
    this.#requestsByPromise.set(promise, request);
    return watched(promise, (key) => this.#noteMissingMember(request, key));
  }

  #isHandle(value: unknown): boolean {
    return this.#returned.has(value) || this.#handles.original(value) !== value;
  }

  #noteMissingMember(request: Request, key: string | symbol): void {
    if (request.isPerformed || request.missing !== undefined) return;
    request.missing = { key, where: sourceLine() };
    this.suspects++;
  }

  /**
   * `response` is what the target returned, before any `await`. If it has the `missing` member, the
   * code would have worked without the wrapper, so the verdict of the run becomes `unknown`.
   */
  #examineResponse(request: Request, response: unknown): void {
    const { name, missing, isPerformed } = request;
    request.isPerformed = true;
    request.isSynchronous = response !== undefined && Object(response) !== response;
    if (missing === undefined || isPerformed) return;
    this.suspects--;
    if (response === undefined || response === null || !(missing.key in Object(response))) return;
    const use = typeof missing.key === 'string' ? `asks it for ${missing.key}` : 'iterates over it';
    const text =
      `A wrapped method returns a promise, but ${missing.where ?? 'the code'} takes the result of ${name} without await and ${use}. ` +
      'Builders, iterators and streams are not under control: wrap a function of your own that does the whole chain.';
    const { recording } = this.#parts;
    recording.finding = unknown('not scheduled', 'not-scheduled', text);
    recording.isClosed = true;
  }

  #addRow(request: Request, what: () => string, isMergeable = true): void {
    const { owner, name, sent, where } = request;
    this.#parts.recording.addRow(
      owner.column,
      () => `  ${showCall(name, sent)} ${what()}`,
      where,
      isMergeable ? request : undefined,
    );
  }

  #succeed(request: Request): void {
    this.#addRow(request, () => 'takes effect');
    this.#perform(request, (hasFailed, value) => {
      const { hasGeneratedResults, answers, isClosed } = this.#parts.recording;
      // The methods of a class instance are the code's to call, so such a value counts as opaque.
      const data = () => toData(copy(value, (leaf) => (Object(leaf) === leaf ? 'object' : leaf)));
      if (hasGeneratedResults && !hasFailed && !isClosed) answers.push([request.name, data()]);
      this.#answer(request, hasFailed, value);
    });
  }

  #inject(request: Request, fault: Fault): void {
    const { recording, scheduler } = this.#parts;
    recording.hasInterleavingOrFault = true;
    recording.tried.add(faultName(this.#targetNames.get(request.options)!, fault));
    this.faultedCalls.add(request.owner.call);
    this.#addRow(request, () => `FAULT: ${fault}`);
    const { effect, hasError } = requestFaults[fault];
    const answer = (): void => {
      if (!hasError) return;
      const error = request.options.error?.() ?? new Error('injected error');
      this.injected.add(error);
      this.#answer(request, true, error, false);
    };
    if (effect === 'first') return this.#perform(request, answer);
    answer();
    // The target is never called, so it has no response to examine.
    if (effect === 'never') return this.#examineResponse(request, undefined);
    scheduler.offer('effect', `l${request.id}`, () => {
      this.#addRow(request, () => 'takes effect late', false);
      this.#perform(request, () => {});
    });
  }

  /** Calls the target in the caller's context, and passes its result or its error to `deliver`. */
  #perform(request: Request, deliver: Deliver): void {
    const { name, target, args, sent, options, context } = request;
    const { control, real } = this.#parts;
    // The target gets the values that were sent. An argument that the caller has not changed since
    // then is passed itself, in case its identity matters.
    const current = args.map((arg, at) =>
      arg === sent[at] || isDeepStrictEqual(arg, sent[at]) ? arg : sent[at],
    );
    const [given, finish] = this.#handles.lend(current, { name, options });
    const call = (): unknown => {
      let response: unknown;
      try {
        response = target(...given);
        return response;
      } finally {
        this.#examineResponse(request, response);
      }
    };
    const end: Deliver = (hasFailed, value) => {
      finish();
      deliver(hasFailed, value);
    };
    context.runInAsyncScope(() => {
      if (options.real) {
        const response = control.outside(async () => call());
        return real.add({
          response,
          isBlocked: options.isBlocked,
          describe: () => showCall(name, sent),
          deliver,
        });
      }
      try {
        const response = call();
        if (!isThenable(response)) return end(false, response);
        Promise.resolve(response).then(
          (value) => end(false, value),
          (error) => end(true, error),
        );
      } catch (error) {
        end(true, error);
      }
    });
  }

  /** Offers the answer to the scheduler. The caller's promise settles when that event fires. */
  #answer(request: Request, hasFailed: boolean, value: unknown, isMergeable = true): void {
    if (isObject(value)) this.#returned.add(value);
    const fire = () => {
      if (request.owner.process?.isAlive === false) return;
      const verb = hasFailed ? 'throws' : 'answers';
      this.#addRow(
        request,
        () => (value === undefined ? verb : `${verb} ${show(value)}`),
        isMergeable,
      );
      const route = { name: `${request.name}()`, options: request.options, isReturned: true };
      if (hasFailed) request.reject(value);
      else request.resolve(this.#handles.expose(value, route));
    };
    const lane = request.options.ordered ? request.options : undefined;
    this.#parts.scheduler.offer('answer', `a${request.id}`, fire, {
      lane,
      process: request.owner.process,
    });
  }
}
