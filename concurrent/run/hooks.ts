/**
 * Calls the hooks of a test, such as `create` and `atEnd`, and decides whether real I/O is allowed
 * at the moment.
 */
import { createHook } from 'node:async_hooks';
import { noCall } from '../control/control.ts';
import type { Escape } from '../control/escapes.ts';
import { isThenable } from '../data.ts';
import { unknown } from '../finding.ts';
import { defaultChooser } from './events.ts';
import type { RunParts } from './requests.ts';
import type { Stage } from './scheduler.ts';

/** A hook of the test that has been called, and may still be running. */
export interface Task {
  isDone: boolean;
  value?: unknown;
  failure?: { readonly error: unknown };
  /** Real I/O that the hook started and did not await. */
  unfinished?: Escape | undefined;
}

export class Hooks {
  readonly #parts: RunParts;
  readonly #stepsMax: number;
  readonly #timeoutMillis: number;
  /** Set during `create` and `cleanup`, which may do real I/O. */
  #allowIo: ((found: Escape) => void) | undefined;

  constructor(parts: RunParts, stepsMax: number, timeoutMillis: number) {
    this.#parts = parts;
    this.#stepsMax = stepsMax;
    this.#timeoutMillis = timeoutMillis;
  }

  onEscape(found: Escape): void {
    const { control, recording, real } = this.#parts;
    if (this.#allowIo !== undefined && !found.isFatal) return this.#allowIo(found);
    // The callbacks of a connection that `create` opened run in the context of `create`.
    if (control.owner === noCall && real.isInFlight) return;
    recording.overrule(unknown('escape', found.reasonCode, found.text));
  }

  call(hook: () => unknown, onEnd?: () => void): Task {
    const task: Task = { isDone: false };
    const end = (result: Partial<Task>): void => {
      Object.assign(task, result, { isDone: true });
      onEnd?.();
    };
    this.#parts.control.enter(noCall, () => {
      try {
        const result = hook();
        if (!isThenable(result)) return end({ value: result });
        Promise.resolve(result).then(
          (value) => end({ value }),
          (error) => end({ failure: { error } }),
        );
      } catch (error) {
        end({ failure: { error } });
      }
    });
    return task;
  }

  /** A stage with the default schedule: no faults, and timers only when nothing else can happen. */
  calmStage(isOver: () => boolean): Stage {
    const { scheduler, real } = this.#parts;
    return {
      chooser: defaultChooser,
      isRecorded: false,
      earlyTimersMax: 0,
      unfairSteps: 0,
      isOver: () => isOver() || scheduler.quietSteps >= this.#stepsMax,
      whenIdle: () => (real.isInFlight ? real.awaitServer() : undefined),
    };
  }

  /** Runs `create` or `cleanup` to its end. */
  async callWithIo(hook: () => unknown): Promise<Task> {
    const { scheduler } = this.#parts;
    const open = new Map<number | undefined, Escape>();
    const complete = (id: number) => void open.delete(id);
    const completions = createHook({ before: complete, destroy: complete });
    let first: Escape | undefined;
    this.#allowIo = (found) => {
      first ??= found;
      if (found.requestId !== undefined) open.set(found.requestId, found);
      completions.enable();
    };
    // A fast request may complete between the hook's end and the end of its turn. A cleared timer
    // is only known by then.
    let openAtEnd: Escape | undefined;
    const task = this.call(hook, () => {
      openAtEnd = [...open.values()].find(({ type }) => type.includes('REQ'));
    });
    const isSynchronous = task.isDone;
    if (!isSynchronous) {
      const stage = this.calmStage(() => task.isDone);
      await scheduler.play({
        ...stage,
        whenIdle: () => (first === undefined ? stage.whenIdle?.() : this.#awaitIo(task)),
      });
    }
    if (first !== undefined) completions.disable();
    this.#allowIo = undefined;
    task.unfinished = isSynchronous ? first : (openAtEnd ?? [...open.values()][0]);
    return task;
  }

  /**
   * While a hook does real I/O, a virtual timer waits for its delay in real time. It may be the
   * timeout of that I/O.
   */
  async #awaitIo(task: Task): Promise<void> {
    const { control, scheduler, recording } = this.#parts;
    // A warm-up run mostly waits for nothing.
    const share = recording.isWarmUp ? 0.1 : 1;
    const hasNews = () => task.isDone || scheduler.pending.length > 0;
    while (!hasNews()) {
      const delay = control.time.untilNext;
      const hasChanged = () => hasNews() || control.time.untilNext !== delay;
      if (!(await control.waitUntil(hasChanged, Math.min(share * delay, this.#timeoutMillis))))
        return;
    }
  }
}
