/**
 * Records the states that `spec.observe` reads. It looks after each callback, microtask and event
 * of the scheduler, because one turn of the event loop may handle several messages.
 * oracles/observations.ts checks the states after the run.
 */
import { createHook } from 'node:async_hooks';
import { isDeepStrictEqual } from 'node:util';
import { noCall } from '../control/control.ts';
import { projectLine, stackFrames } from '../control/source-line.ts';
import { toTraceText } from '../data.ts';
import type { Test } from '../options.ts';
import type { Ended, Observation } from './recording.ts';
import type { RunParts } from './requests.ts';
import { changesOf, type Hole, holesIn, type Snapshot, snapshotOf } from './snapshot.ts';

const callersMax = 4;

type Spec = NonNullable<Test['spec']>;

/** Observes until the returned function is called. */
export function startObserving(parts: RunParts, spec: Spec, subject: unknown): () => void {
  const { control, recording, scheduler } = parts;
  const observer = new Observer(parts, spec, subject);
  const locate = (): void => observer.locate();
  // A callback may run inside another one, in the middle of its step.
  let depth = 0;
  let call: number | undefined;
  const hook = createHook({
    before: () => void depth++,
    after() {
      depth = Math.max(0, depth - 1);
      call = control.owner?.call ?? call;
      if (recording.isDetailed) locate();
      if (depth > 0) return;
      observer.record(call);
      call = undefined;
    },
    ...(recording.isDetailed && { init: locate, promiseResolve: locate }),
  });
  observer.record(undefined);
  observer.turn++;
  hook.enable();
  scheduler.afterEvent = ({ kind, label }) => {
    if (recording.isDetailed) locate();
    const isOfCall = kind === 'start' || kind === 'effect';
    observer.record(isOfCall ? Number.parseInt(label.slice(1), 10) : undefined);
  };
  scheduler.afterTurn = () => {
    observer.turn++;
    recording.messages = 1;
  };
  return () => {
    hook.disable();
    scheduler.afterEvent = undefined;
    scheduler.afterTurn = undefined;
  };
}

class Observer {
  turn = 0;
  readonly #parts: RunParts;
  readonly #spec: Spec;
  readonly #observe: () => unknown;
  #last: Snapshot | undefined;
  #isReading = false;
  /** The project's frames, innermost first, when the current change first showed. */
  #stack: readonly string[] = [];
  /** The line that led to the callback which made it. */
  #origin: string | undefined;

  constructor(parts: RunParts, spec: Spec, subject: unknown) {
    this.#parts = parts;
    this.#spec = spec;
    this.#observe = () => spec.observe?.(subject);
  }

  /** `callId`: the call on whose behalf the code has run since the last look. */
  record(callId: number | undefined): void {
    const { recording } = this.#parts;
    const before = this.#last;
    const stack = this.#stack;
    const origin = this.#origin;
    const values = this.#read(true);
    [this.#last, this.#stack, this.#origin] = [values, [], undefined];
    if (values === undefined) return;
    if (values !== before) {
      const where =
        stack.length > 0
          ? `at or before ${stack.join(', called from ')}`
          : origin && `in a callback from ${origin}`;
      const call = [...recording.open].find(({ id }) => id === callId);
      const line = this.#add({
        ...this.#context(values),
        where,
        call,
        allowed: this.#allowed(call),
      });
      if (before !== undefined) {
        const text = (): string => `[state:${line}] ${changesOf(before, values)}`;
        recording.add(undefined, text, stack.at(-1) ?? origin);
      }
      recording.rowsByLine.set(line, recording.rows.length);
    }
    if (recording.namedSteps.length > 0) this.#name(values, values !== before);
  }

  #context(values: Snapshot): Observation {
    const { messages } = this.#parts.recording;
    const { turn } = this;
    return { values, turn, messages, where: undefined, call: undefined, allowed: undefined };
  }

  #add(observation: Observation): number {
    return this.#parts.recording.observations.push(observation) - 1;
  }

  #allowed(call: Ended | undefined): readonly string[] | undefined {
    const { recording } = this.#parts;
    const { actions = {} } = this.#spec;
    if (call === undefined || !Object.hasOwn(actions, call.input.type)) return undefined;
    try {
      const named: unknown = actions[call.input.type]!(...recording.argumentsOf.get(call.input)!);
      if (Array.isArray(named) && named.every(Array.isArray)) return named.map(toTraceText);
      throw new TypeError(
        `spec.actions.${call.input.type} must return a list of [name, ...arguments]`,
      );
    } catch (error) {
      return void recording.refuse(error);
    }
  }

  /**
   * Steps belong to the change of their own callback, or else to the last changes of their call,
   * one each.
   */
  #name(values: Snapshot, hasChanged: boolean): void {
    const { observations, namedSteps, rowsByLine, rows } = this.#parts.recording;
    const named = namedSteps.splice(0);
    const steps = named.map(({ step }) => step);
    const own = observations.filter(({ call }) => call && call.id === named[0]!.call);
    const unnamed = own.slice(own.findLastIndex((one) => one.steps !== undefined) + 1);
    const changes = hasChanged ? observations.slice(-1) : unnamed.slice(-steps.length);
    if (changes.length === 0)
      rowsByLine.set(this.#add({ ...this.#context(values), steps }), rows.length);
    for (const change of changes.toReversed())
      change.steps = change === changes[0] ? steps : [steps.pop()!];
  }

  /** These show whether a violation is only due to a value that `undefined` has kept. */
  #addPartial(values: Snapshot, holes: readonly Hole[]): void {
    const { partialObservations } = this.#parts.recording;
    const last = partialObservations.at(-1);
    if (last?.values !== values || !isDeepStrictEqual(last.holes, holes))
      partialObservations.push({ ...this.#context(values), holes });
  }

  /**
   * An assignment has no hook. The nearest line is that of the next send, timer, `await` or return
   * from an async function.
   */
  locate(): void {
    if (this.#stack.length > 0 || this.#read(false) === this.#last) return;
    const { control, lines } = this.#parts;
    const stack = control.outside(stackFrames).flatMap((frame) => projectLine([frame]) ?? []);
    this.#stack = [...new Set(stack)].slice(0, callersMax);
    this.#origin ??= lines?.current();
  }

  /**
   * An exception in an async hook would end the process. In the middle of a step, `observe` may
   * well fail.
   */
  #read(isEndOfStep: boolean): Snapshot | undefined {
    const { control, recording } = this.#parts;
    if (recording.isClosed || this.#isReading) return this.#last;
    this.#isReading = true;
    try {
      const values = control.enter(noCall, this.#observe);
      const snapshot = values === undefined ? this.#last : snapshotOf(values, this.#last);
      if (!isEndOfStep) return snapshot;
      const holes = holesIn(values as Snapshot | undefined);
      for (const [name = 'the whole state'] of holes) recording.undefinedVariables.add(name);
      if (recording.isDetailed && snapshot !== undefined) this.#addPartial(snapshot, holes);
      return snapshot;
    } catch (error) {
      if (isEndOfStep) recording.refuse(error);
      return this.#last;
    } finally {
      this.#isReading = false;
    }
  }
}
