/**
 * Wrapped dependencies. A call of one is a request with two events, its effect and its answer. They are separate because
 * bugs hide on both sides: a write that is not awaited takes effect late, and a read is stale by the time it is answered.
 */
import { AsyncResource } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import { checkWrapOptions } from '../check-options.ts';
import { type Control, noCall, type Owner } from '../control/control.ts';
import type { AnyFunction } from '../control/globals.ts';
import { sourceLine } from '../control/source-line.ts';
import { copy, isThenable, show, showCall } from '../data.ts';
import { unknown } from '../finding.ts';
import type { Fault, WrapOptions } from '../options.ts';
import type { RealRequests } from './real-requests.ts';
import type { Recording } from './recording.ts';
import type { Scheduler } from './scheduler.ts';

/** The parts of one run. */
export interface RunParts {
  readonly control: Control;
  readonly recording: Recording;
  readonly scheduler: Scheduler;
  readonly real: RealRequests;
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
  readonly #parts: RunParts;
  readonly #counts = new Map<number, number>();
  /** Objects that a target returned. They may be handles, such as connections, whose identity matters. */
  readonly #handles = new Set<unknown>();

  constructor(parts: RunParts) {
    this.#parts = parts;
  }

  wrap<T extends object>(name: string, target: T, given: WrapOptions = {}): T {
    if (typeof name !== 'string' || Object(target) !== target || isThenable(target))
      throw new TypeError(
        'env.wrap takes a name, and then a function or an object that is not a promise',
      );
    checkWrapOptions(given);
    // The copy also identifies the lane of an ordered target.
    const options = { ...given };
    this.#parts.recording.hasRealTarget ||= options.real === true;
    const send = this.#send.bind(this);
    if (typeof target === 'function') {
      return function (this: unknown, ...args: unknown[]) {
        return send(name, (target as AnyFunction).bind(this), args, options);
      } as T;
    }
    if (!options.real)
      this.#parts.recording.objects.set(target, `The target of env.wrap(${show(name)})`);
    return new Proxy({} as T, {
      getPrototypeOf: () => Reflect.getPrototypeOf(target),
      has: (_, key) => key in target,
      get(_, key) {
        const member: unknown = Reflect.get(target, key);
        if (typeof member !== 'function' || key === 'constructor') return member;
        const method = member.bind(target);
        const isLocal = typeof key === 'symbol' || key in Object.prototype;
        if (isLocal || member === Reflect.get(EventEmitter.prototype, key)) return method;
        return (...args: unknown[]) => send(`${name}.${key}`, method, args, options);
      },
      set: (_, key, value) => Reflect.set(target, key, value),
    });
  }

  work(name: string, column: number | undefined): Promise<void> {
    const { recording, scheduler } = this.#parts;
    const owner = this.#owner(name);
    const where = this.#where();
    recording.add(column ?? owner.column, () => `  ${name} begins`, where);
    return new Promise((resolve) => {
      scheduler.offer('answer', `a${this.#nextId(owner)}`, () => {
        recording.add(column ?? owner.column, () => `  ${name} ends`, where);
        resolve();
      });
    });
  }

  #where(): string | undefined {
    return this.#parts.recording.isDetailed ? sourceLine() : undefined;
  }

  #nextId({ call }: Owner): string {
    const count = (this.#counts.get(call) ?? 0) + 1;
    this.#counts.set(call, count);
    return `${call}.${count}`;
  }

  #owner(name: string): Owner {
    const { control, recording } = this.#parts;
    if (control.owner !== undefined) return control.owner;
    const text = `${name} was called at ${sourceLine()} by a callback that is not under control, such as an event of a real client.`;
    recording.fail(unknown('escape', text));
    return noCall;
  }

  #send(
    name: string,
    target: AnyFunction,
    args: unknown[],
    options: WrapOptions,
  ): Promise<unknown> {
    const owner = this.#owner(name);
    const [id, where] = [this.#nextId(owner), this.#where()];
    const context = new AsyncResource('WrappedRequest');
    // A real client serialises its arguments at once, so the caller may reuse an array before the effect.
    const sent = args.map((arg) => (this.#handles.has(arg) ? arg : copy(arg)));
    return new Promise((resolve, reject) => {
      const request: Request = {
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
      this.#note(request, () => 'is sent');
      this.#parts.scheduler.offer(
        'effect',
        `e${id}`,
        (fault) => (fault === undefined ? this.#succeed(request) : this.#inject(request, fault)),
        { faults: options.faults, lane: options.ordered ? options : undefined },
      );
    });
  }

  #note(request: Request, what: () => string, isMergeable = true): void {
    const { owner, name, sent, where } = request;
    this.#parts.recording.add(
      owner.column,
      () => `  ${showCall(name, sent)} ${what()}`,
      where,
      isMergeable ? request : undefined,
    );
  }

  #succeed(request: Request): void {
    this.#note(request, () => 'takes effect');
    this.#perform(request, (hasFailed, value) => this.#answer(request, hasFailed, value));
  }

  #inject(request: Request, fault: Fault): void {
    const { recording, scheduler } = this.#parts;
    recording.hasRace = true;
    this.faultedCalls.add(request.owner.call);
    this.#note(request, () => `FAULT: ${fault}`);
    const fail = () => {
      const error = request.options.error?.() ?? new Error('injected error');
      this.injected.add(error);
      this.#answer(request, true, error, false);
    };
    if (fault === 'no answer') this.#perform(request, () => {});
    else if (fault === 'error after effect') this.#perform(request, fail);
    else fail();
    if (fault !== 'effect after error') return;
    const fire = () => {
      this.#note(request, () => 'takes effect late', false);
      this.#perform(request, () => {});
    };
    scheduler.offer('effect', `l${request.id}`, fire);
  }

  #perform({ name, target, args, sent, options, context }: Request, deliver: Deliver): void {
    const { control, real } = this.#parts;
    // An unchanged argument keeps its identity.
    const given = args.map((arg, at) =>
      arg === sent[at] || isDeepStrictEqual(arg, sent[at]) ? arg : sent[at],
    );
    context.runInAsyncScope(() => {
      if (options.real) {
        const response = control.outside(async () => target(...given));
        return real.add({
          response,
          isBlocked: options.isBlocked,
          describe: () => showCall(name, sent),
          deliver,
        });
      }
      try {
        const response = target(...given);
        if (!isThenable(response)) return deliver(false, response);
        Promise.resolve(response).then(
          (value) => deliver(false, value),
          (error) => deliver(true, error),
        );
      } catch (error) {
        deliver(true, error);
      }
    });
  }

  #answer(request: Request, hasFailed: boolean, value: unknown, isMergeable = true): void {
    if (isObject(value)) this.#handles.add(value);
    const fire = () => {
      const verb = hasFailed ? 'throws' : 'answers';
      this.#note(
        request,
        () => (value === undefined ? verb : `${verb} ${show(value)}`),
        isMergeable,
      );
      if (hasFailed) request.reject(value);
      else request.resolve(value);
    };
    const lane = request.options.ordered ? request.options : undefined;
    this.#parts.scheduler.offer('answer', `a${request.id}`, fire, { lane });
  }
}
