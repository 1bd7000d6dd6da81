/**
 * The stage of a run in which the clients make their calls. It ends when all calls have returned
 * and the code is at rest, or when the open calls can be judged to hang or to wait legitimately.
 */
import { unknown } from '../finding.ts';
import type { Test } from '../options.ts';
import type { Clients } from './clients.ts';
import type { Chooser } from './events.ts';
import { confirmHang, isOverdue } from './hangs.ts';
import type { Hooks } from './hooks.ts';
import type { RunParts } from './requests.ts';

/**
 * The share of `stepsMax` for which a schedule may be unfair. The rest lets correct code finish.
 */
const unfairShare = 1 / 25;
/** The quiet steps after which waiting calls and endless background work are examined. */
export const settledSteps = 100;

/** No request is in flight, and no immediate or zero timeout is left, unless they never stop. */
export function isAtRest({ control, scheduler, real }: RunParts): boolean {
  if (scheduler.pending.length > 0 || real.isInFlight) return false;
  return control.time.untilNext > 1 || scheduler.quietSteps >= settledSteps;
}

export interface CallSetting {
  readonly parts: RunParts;
  readonly test: Test;
  readonly hooks: Hooks;
  readonly stepsMax: number;
  /** Whether the test has declared faults for a host or a database. */
  readonly hasServiceFaults: boolean;
  /** Runs the test's checks after a turn, and returns whether the run has failed. */
  checkTurn(): boolean;
  /** Whether the sequential object allows the open calls to wait for ever. */
  mayWait(): boolean;
}

export class CallStage {
  readonly #setting: CallSetting;
  readonly #clients: Clients;
  readonly #recoveryMillis: number;
  readonly #unfairSteps: number;
  /** Whether an empty step must still be offered, so that a fault can follow the last call. */
  #needsLastStep: boolean;
  /** Whether the stage has ended because the open calls are right to wait. */
  #isRightToWait = false;

  constructor(setting: CallSetting, clients: Clients) {
    this.#setting = setting;
    this.#clients = clients;
    this.#recoveryMillis = setting.test.recoveryMillis ?? Infinity;
    this.#unfairSteps = setting.stepsMax * unfairShare;
    this.#needsLastStep = setting.hasServiceFaults;
  }

  /** Without a chooser the calls get the default schedule. */
  async play(chooser?: Chooser): Promise<void> {
    const { parts, test, hooks, stepsMax } = this.#setting;
    const { program, control, recording, scheduler, real } = parts;
    const { earlyTimersMax = test.scenario === undefined ? 8 : 2 } = test;
    const { isGuided } = program;
    const unfairSteps = this.#unfairSteps;
    const isOver = () => this.#isOver();
    const couldContinue = await scheduler.play({
      ...hooks.calmStage(isOver),
      ...(chooser && { chooser, isRecorded: true, isGuided, earlyTimersMax, unfairSteps }),
      isOver,
      whenIdle: () =>
        real.isInFlight && control.time.untilNext === Infinity ? real.awaitServer() : undefined,
    });
    if (scheduler.pending.length > 0) recording.hasRuledOutChoice = true;
    if (recording.isClosed || this.#isRightToWait) return;

    recording.waits = this.#clients.waits();
    if (this.#clients.running.size > 0)
      return confirmHang(parts, {
        missing: 'No call returned',
        isBusy: couldContinue,
        progress: () => this.#clients.ended,
        ...(!this.#hasSleepingClient && { recoveryMillis: this.#recoveryMillis }),
      });
    if (scheduler.quietSteps >= stepsMax) {
      const text = `Requests are still in flight ${stepsMax} steps after the last call, so atEnd cannot run.`;
      recording.fail(unknown('limit', 'background-work', text));
    }
  }

  /** A sleep counts as running, but it is not an open operation of the history. */
  get #hasSleepingClient(): boolean {
    return this.#clients.running.size > this.#setting.parts.recording.open.size;
  }

  #isOver(): boolean {
    const { parts, stepsMax, checkTurn, mayWait } = this.#setting;
    const { recording, scheduler } = parts;
    const { quietSteps } = scheduler;
    if (checkTurn() || quietSteps >= stepsMax) return true;
    if (this.#recoveryMillis < Infinity && recording.history.length > 0 && !scheduler.hasOutage?.())
      recording.tried.add('recoveryMillis');
    if (this.#clients.running.size === 0) return this.#isOverWithoutCalls(quietSteps);
    // A client that sleeps may yet release the others.
    if (this.#hasSleepingClient) return false;
    // An interval would keep the run going although the remaining calls are right to wait.
    this.#isRightToWait = quietSteps === settledSteps && mayWait();
    return this.#isRightToWait || (isOverdue(parts, this.#recoveryMillis) && !mayWait());
  }

  /** No call is running at the moment. Further calls may have yet to start. */
  #isOverWithoutCalls(quietSteps: number): boolean {
    const { parts, test } = this.#setting;
    const { scheduler } = parts;
    if (this.#needsLastStep && isAtRest(parts)) {
      this.#needsLastStep = false;
      scheduler.offer('effect', 'e0', () => {});
    }
    if (isAtRest(parts)) return true;
    // Only `atEnd` needs the code to be at rest. Other tests may leave background work running.
    if (test.atEnd !== undefined) return false;
    const backgroundStepsMax = Math.max(2 * settledSteps, this.#unfairSteps);
    return (
      quietSteps > backgroundStepsMax && !scheduler.pending.some(({ kind }) => kind === 'start')
    );
  }
}
