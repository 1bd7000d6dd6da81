/**
 * Records the states that `spec.observe` reads. It looks after each callback, microtask and event of the scheduler,
 * because one turn of the event loop may handle several messages. oracles/observations.ts checks the states after the run.
 */
import { createHook } from 'node:async_hooks';
import { noCall } from '../control/control.ts';
import { projectLine, stackFrames } from '../control/source-line.ts';
import type { RunParts } from './requests.ts';
import { changesOf, type Snapshot, snapshotOf, undefinedIn } from './snapshot.ts';

const callersMax = 4;

/** Observes until the returned function is called. */
export function startObserving(parts: RunParts, observe: () => unknown): () => void {
  const observer = new Observer(parts, observe);
  const locate = (): void => observer.locate();
  // A callback may run inside another one, in the middle of its step.
  let depth = 0;
  const hook = createHook({
    before: () => void depth++,
    after() {
      depth = Math.max(0, depth - 1);
      if (parts.recording.isDetailed) locate();
      if (depth === 0) observer.record();
    },
    ...(parts.recording.isDetailed && { init: locate, promiseResolve: locate }),
  });
  observer.record();
  hook.enable();
  parts.scheduler.afterEvent = () => {
    if (parts.recording.isDetailed) locate();
    observer.record();
  };
  return () => {
    hook.disable();
    parts.scheduler.afterEvent = undefined;
  };
}

class Observer {
  readonly #parts: RunParts;
  readonly #observe: () => unknown;
  #last: Snapshot | undefined;
  #isReading = false;
  /** The project's frames, innermost first, when the current change first showed. */
  #stack: readonly string[] = [];
  /** The line that led to the callback which made it. */
  #origin: string | undefined;

  constructor(parts: RunParts, observe: () => unknown) {
    this.#parts = parts;
    this.#observe = observe;
  }

  record(): void {
    const { recording } = this.#parts;
    const [before, stack, origin] = [this.#last, this.#stack, this.#origin];
    const values = this.#read(true);
    [this.#last, this.#stack, this.#origin] = [values, [], undefined];
    if (values === undefined || values === before) return;
    const where =
      stack.length > 0
        ? `at or before ${stack.join(', called from ')}`
        : origin && `in a callback from ${origin}`;
    const line = recording.observations.push({ values, where }) - 1;
    if (before !== undefined) {
      const text = (): string => `[state:${line}] ${changesOf(before, values)}`;
      recording.add(undefined, text, stack.at(-1) ?? origin);
    }
    recording.rowsByLine.set(line, recording.rows.length);
  }

  /** An assignment has no hook. The nearest line is that of the next send, timer, `await` or return from an async function. */
  locate(): void {
    if (this.#stack.length > 0 || this.#read(false) === this.#last) return;
    const { control, lines } = this.#parts;
    const stack = control.outside(stackFrames).flatMap((frame) => projectLine([frame]) ?? []);
    this.#stack = [...new Set(stack)].slice(0, callersMax);
    this.#origin ??= lines?.current();
  }

  /** An exception in an async hook would end the process. In the middle of a step, `observe` may well fail. */
  #read(isEndOfStep: boolean): Snapshot | undefined {
    const { control, recording } = this.#parts;
    if (recording.isClosed || this.#isReading) return this.#last;
    this.#isReading = true;
    try {
      const values = control.enter(noCall, this.#observe);
      const snapshot = values === undefined ? this.#last : snapshotOf(values, this.#last);
      if (isEndOfStep)
        for (const name of undefinedIn(values as Snapshot | undefined))
          recording.undefinedVariables.add(name);
      return snapshot;
    } catch (error) {
      if (isEndOfStep) recording.refuse(error);
      return this.#last;
    } finally {
      this.#isReading = false;
    }
  }
}
