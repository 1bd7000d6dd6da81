/**
 * Follows the project's source lines through asynchronous work. When a driver writes to its socket,
 * the line that made the query has long left the stack. This costs a stack trace for each promise,
 * so only the run for the report does it.
 */
import { createHook, executionAsyncId } from 'node:async_hooks';
import type { Control } from './control.ts';
import { callerOf, projectLine, sourceLine, stackFrames } from './source-line.ts';

const tracesMax = 20_000;
const waitsMax = 3;

interface Place {
  readonly where: string | undefined;
  readonly caller?: string | undefined;
}

/** The client's call that has created a promise, and the line at which it did. */
export interface Issuer extends Place {
  readonly column: number;
}

export class AsyncLines {
  readonly #control: Control;
  /** The line that led to each asynchronous resource. */
  readonly #lines = new Map<number, Place | undefined>();
  /** Each `await` and `then` that has not continued. */
  readonly #waits = new Map<number, { readonly call: number; readonly line: string }>();
  /** The column of the client whose call has created each asynchronous resource. */
  readonly #columns = new Map<number, number | undefined>();
  #onIssuer: ((issuer: Issuer) => void) | undefined;
  readonly #hook = createHook({
    init: (id, type, trigger) =>
      this.#add(id, type === 'PROMISE' && trigger !== executionAsyncId()),
    before: (id) => void this.#waits.delete(id),
    promiseResolve: (id) => this.#resolve(id),
  });

  constructor(control: Control) {
    this.#control = control;
    this.#hook.enable();
  }

  /** The project's line that led to the running code, or else the line of a package. */
  current(): string | undefined {
    return this.place().where;
  }

  /** That line, and the project's line that called it. */
  place(): Place {
    const frames = this.#control.outside(stackFrames);
    return this.#lineOf(frames) ?? { where: sourceLine(frames) };
  }

  waitsOf(call: number): readonly string[] {
    const lines = [...this.#waits.values()].filter((wait) => wait.call === call);
    return [...new Set(lines.map(({ line }) => line))].slice(-waitsMax);
  }

  /**
   * Finds the call that has issued a command which a driver sent from its own queue. The answer is
   * about to be delivered, and the driver will first resolve the promise that it gave to that call.
   * So `onIssuer` is called if the next promise to be resolved was created by a client's call.
   */
  awaitIssuer(onIssuer: (issuer: Issuer) => void): void {
    this.#onIssuer = onIssuer;
  }

  #resolve(id: number): void {
    const column = this.#columns.get(id);
    if (column !== undefined && this.#control.owner?.column === undefined)
      this.#onIssuer?.({ where: undefined, ...this.#lines.get(id), column });
    this.#onIssuer = undefined;
    this.#waits.delete(id);
  }

  stop(): void {
    this.#hook.disable();
  }

  #lineOf(frames: readonly string[]): Place | undefined {
    const where = projectLine(frames);
    if (where === undefined) return this.#lines.get(executionAsyncId());
    return { where, caller: callerOf(where, frames) };
  }

  #add(id: number, isWait: boolean): void {
    const { owner } = this.#control;
    if (owner === undefined || this.#lines.size >= tracesMax) return;
    const frames = this.#control.outside(stackFrames);
    this.#lines.set(id, this.#lineOf(frames));
    this.#columns.set(id, owner.column);
    const line = isWait ? projectLine(frames) : undefined;
    if (line !== undefined) this.#waits.set(id, { call: owner.call, line });
  }
}
