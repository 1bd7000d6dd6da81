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
import type { Stage } from './stage.ts';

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
  #allowIo: ((io: Escape) => void) | undefined;

  constructor(parts: RunParts, stepsMax: number, timeoutMillis: number) {
    this.#parts = parts;
    this.#stepsMax = stepsMax;
    this.#timeoutMillis = timeoutMillis;
  }

  /** Real I/O has begun. Outside `create` and `cleanup`, that makes the run's verdict `unknown`. */
  onEscape(io: Escape): void {
    const { control, recording, real } = this.#parts;
    if (this.#allowIo !== undefined && !io.isFatal) return this.#allowIo(io);
    // The callbacks of a connection that `create` opened run in the context of `create`.
    if (control.owner === noCall && real.isInFlight) return;
    recording.overrule(unknown('escape', io.reasonCode, io.text));
  }

  /** Starts a hook without waiting for it. The caller plays a stage until the task is done. */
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

  /** Runs `create` or `cleanup` to its end, and notes any real I/O that it leaves unfinished. */
  async callWithIo(hook: () => unknown): Promise<Task> {
    const { scheduler } = this.#parts;
    // Real I/O has completed when Node calls its callback, or destroys its resource.
    const openIo = new Map<number | undefined, Escape>();
    const complete = (asyncId: number) => void openIo.delete(asyncId);
    const completions = createHook({ before: complete, destroy: complete });
    let firstIo: Escape | undefined;
    this.#allowIo = (io) => {
      firstIo ??= io;
      if (io.requestId !== undefined) openIo.set(io.requestId, io);
      completions.enable();
    };
    // Requests are examined at the moment when the hook ends, because a fast request may complete
    // later in the same turn. Timers are examined after that turn, when Node has reported the
    // cleared ones.
    let requestOpenAtEnd: Escape | undefined;
    const task = this.call(hook, () => {
      requestOpenAtEnd = [...openIo.values()].find(({ type }) => type.includes('REQ'));
    });
    const isSynchronous = task.isDone;
    if (!isSynchronous) {
      const stage = this.calmStage(() => task.isDone);
      await scheduler.play({
        ...stage,
        whenIdle: () => (firstIo === undefined ? stage.whenIdle?.() : this.#awaitIo(task)),
      });
    }
    if (firstIo !== undefined) completions.disable();
    this.#allowIo = undefined;
    // A synchronous hook cannot have awaited any of its I/O.
    task.unfinished = isSynchronous ? firstIo : (requestOpenAtEnd ?? [...openIo.values()][0]);
    return task;
  }

  /**
   * While a hook does real I/O, a virtual timer waits for its delay in real time. The timer may be
   * the timeout of that I/O, which would otherwise always fire first.
   */
  async #awaitIo(task: Task): Promise<void> {
    const { control, scheduler, recording } = this.#parts;
    // In a warm-up run, the wait is mostly in vain, so it is cut to a tenth.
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
