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

export class AsyncLines {
  readonly #control: Control;
  /** The line that led to each asynchronous resource. */
  readonly #lines = new Map<number, Place | undefined>();
  /** Each `await` and `then` that has not continued. */
  readonly #waits = new Map<number, { readonly call: number; readonly line: string }>();
  readonly #hook = createHook({
    init: (id, type, trigger) =>
      this.#add(id, type === 'PROMISE' && trigger !== executionAsyncId()),
    before: (id) => void this.#waits.delete(id),
    promiseResolve: (id) => void this.#waits.delete(id),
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
    const line = isWait ? projectLine(frames) : undefined;
    if (line !== undefined) this.#waits.set(id, { call: owner.call, line });
  }
}
