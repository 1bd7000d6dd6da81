/**
 * Records the states that `spec.observe` reads. It looks after each callback, microtask and event
 * of the scheduler, because one turn of the event loop may handle several messages.
 * oracles/observations.ts checks the states after the run.
 */
import { createHook } from 'node:async_hooks';
import { isDeepStrictEqual } from 'node:util';
import { noCall } from '../control/control.ts';
import { projectLine, stackFrames } from '../control/source-line.ts';
import { show, toTraceText } from '../data.ts';
import type { Test } from '../options.ts';
import type { Observation, RecordedCall } from './recording.ts';
import type { RunParts } from './requests.ts';
import { changesOf, type Hole, holesIn, type Snapshot, snapshotOf } from './snapshot.ts';

/** The most stack frames that a report shows for one change. */
const callersMax = 4;

type Spec = NonNullable<Test['spec']>;

export interface Observing {
  /** The variables and entries that have been `undefined` ever since that step. */
  undefinedSince(step: number): readonly string[];
  stop(): void;
}

export function startObserving(parts: RunParts, spec: Spec, subject: unknown): Observing {
  const { control, recording, scheduler } = parts;
  const observer = new Observer(parts, spec, subject);
  const locate = (): void => observer.locateChange();
  // A callback may run inside another one. The state is recorded only after the outermost callback,
  // because the code is in the middle of a step until then.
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
    // The labels of these events, such as `s3` and `e3.1`, contain the id of their call.
    const isOfCall = kind === 'start' || kind === 'effect';
    observer.record(isOfCall ? Number.parseInt(label.slice(1), 10) : undefined);
  };
  scheduler.afterTurn = () => {
    observer.turn++;
    recording.messageCount = 1;
  };
  return {
    undefinedSince: (step) =>
      [...observer.holes].flatMap(([place, since]) => (since <= step ? place : [])),
    stop() {
      hook.disable();
      scheduler.afterEvent = undefined;
      scheduler.afterTurn = undefined;
    },
  };
}

class Observer {
  turn = 0;
  /** What is `undefined` now, each with the step since which it has been. */
  holes: ReadonlyMap<string, number> = new Map();
  readonly #parts: RunParts;
  readonly #spec: Spec;
  readonly #observe: () => unknown;
  #last: Snapshot | undefined;
  /** Set while `observe` runs, because its own promises and timers would call the hooks again. */
  #isReading = false;
  /** The project's frames, innermost first, at the moment when the current change first showed. */
  #stack: readonly string[] = [];
  /** The source line that scheduled the callback which made the current change. */
  #origin: string | undefined;

  constructor(parts: RunParts, spec: Spec, subject: unknown) {
    this.#parts = parts;
    this.#spec = spec;
    this.#observe = () => spec.observe?.(subject);
  }

  /**
   * Reads the state, and adds an observation if it has changed. `callId` is the call on whose
   * behalf the code has run since the last reading.
   */
  record(callId: number | undefined): void {
    const previous = this.#last;
    const values = this.#read(true);
    this.#last = values;
    if (values !== undefined) {
      const hasChanged = values !== previous;
      if (hasChanged) this.#addChange(previous, values, callId);
      if (this.#parts.recording.unassignedActions.length > 0)
        this.#assignNamedActions(values, hasChanged);
    }
    this.#stack = [];
    this.#origin = undefined;
  }

  /** The initial state has no `previous` state, and gets no row in the report. */
  #addChange(previous: Snapshot | undefined, values: Snapshot, callId: number | undefined): void {
    const { recording } = this.#parts;
    const call = [...recording.open].find(({ id }) => id === callId);
    const line = this.#add({
      ...this.#observationOf(values),
      where: this.#placeOfChange(),
      call,
      allowed: this.#allowedActions(call),
    });
    if (previous !== undefined) {
      const text = (): string => `[state:${line}] ${changesOf(previous, values)}`;
      recording.addRow(undefined, text, this.#stack.at(-1) ?? this.#origin);
    }
    recording.rowCountByLine.set(line, recording.rows.length);
  }

  #placeOfChange(): string | undefined {
    if (this.#stack.length > 0) return `at or before ${this.#stack.join(', called from ')}`;
    return this.#origin && `in a callback from ${this.#origin}`;
  }

  /** An observation in the current turn, which belongs to no call and has no place in the code. */
  #observationOf(values: Snapshot): Observation {
    const { messageCount } = this.#parts.recording;
    const { turn } = this;
    return { values, turn, messageCount, where: undefined, call: undefined, allowed: undefined };
  }

  /** Returns the index of the observation, which reports use as its line. */
  #add(observation: Observation): number {
    return this.#parts.recording.observations.push(observation) - 1;
  }

  /**
   * The actions that `spec.actions` allows this call, or undefined if it does not restrict them.
   */
  #allowedActions(call: RecordedCall | undefined): readonly string[] | undefined {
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
      return void recording.endWithMisuse(error);
    }
  }

  /**
   * Assigns the actions that `env.step` has just named to observations:
   *
   * - If the same callback has changed the state, all actions belong to that change.
   * - Otherwise they belong to the latest changes of their call that have no actions yet, one for
   *   each change. If there are too few changes, the earliest change gets the remaining actions.
   * - If there is no such change, the actions get an observation of the unchanged state.
   */
  #assignNamedActions(values: Snapshot, hasChanged: boolean): void {
    const { observations, unassignedActions, rowCountByLine, rows } = this.#parts.recording;
    const callId = unassignedActions[0]!.call;
    const actions = unassignedActions.splice(0).map(({ action }) => action);
    const changesOfCall = observations.filter(({ call }) => call && call.id === callId);
    const lastNamed = changesOfCall.findLastIndex((change) => change.namedActions !== undefined);
    const unnamedChanges = changesOfCall.slice(lastNamed + 1);
    const changes = hasChanged ? observations.slice(-1) : unnamedChanges.slice(-actions.length);
    if (changes.length === 0)
      rowCountByLine.set(
        this.#add({ ...this.#observationOf(values), namedActions: actions }),
        rows.length,
      );
    for (const change of changes.toReversed())
      change.namedActions = change === changes[0] ? actions : [actions.pop()!];
  }

  /**
   * Records where `observe` returned `undefined`, and the last value was assumed. The oracle uses
   * these observations to see whether a violation is only due to such an assumed value.
   */
  #addPartial(values: Snapshot, holes: readonly Hole[]): void {
    const { partialObservations } = this.#parts.recording;
    const last = partialObservations.at(-1);
    if (last?.values !== values || !isDeepStrictEqual(last.holes, holes))
      partialObservations.push({ ...this.#observationOf(values), holes });
  }

  #noteHoles(holes: readonly Hole[]): void {
    if (holes.length + this.holes.size === 0) return;
    const now = this.#parts.recording.steps.length;
    const places = holes.map(
      ([name = 'the whole state', ...keys]) => name + keys.map((key) => `[${show(key)}]`).join(''),
    );
    this.holes = new Map(places.map((place) => [place, this.holes.get(place) ?? now]));
  }

  /**
   * Saves the current stack if the state has just changed. An assignment calls no hook, so the
   * nearest line is that of the next send, timer, `await` or return from an async function.
   */
  locateChange(): void {
    if (this.#stack.length > 0 || this.#read(false) === this.#last) return;
    const { control, lines } = this.#parts;
    const stack = control.outside(stackFrames).flatMap((frame) => projectLine([frame]) ?? []);
    this.#stack = [...new Set(stack)].slice(0, callersMax);
    this.#origin ??= lines?.current();
  }

  /**
   * Calls `observe`, and never throws, because an exception in an async hook would end the process.
   * An error counts only at the end of a step, because the state may be incomplete before that.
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
      this.#noteHoles(holes);
      if (recording.isDetailed && snapshot !== undefined) this.#addPartial(snapshot, holes);
      return snapshot;
    } catch (error) {
      if (isEndOfStep) recording.endWithMisuse(error);
      return this.#last;
    } finally {
      this.#isReading = false;
    }
  }
}
