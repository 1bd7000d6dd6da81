/**
 * The event loop of one run. It fires one event at a time, as a chooser decides. Schedules are fair: no event or timer is
 * postponed without bound, because an unfair schedule would make correct code that polls or spins appear to hang.
 */
import type { Control } from '../control/control.ts';
import { type Choice, type Chooser, defaultEvent, type Event } from './events.ts';
import type { RealRequests } from './real-requests.ts';
import type { Recording } from './recording.ts';

/** An event that has waited for this many steps goes first. */
const eventDelayMax = 50;
/** A timer fires after this many steps in which no timer fired and no call started or ended. */
const timerDelayMax = 200;

/** One stage of a run, such as `create` or the calls. */
export interface Stage {
  readonly chooser: Chooser;
  /** Whether its steps are part of the schedule. Otherwise the chooser must be the default one. */
  readonly isRecorded: boolean;
  /** How often a timer may fire although another event is enabled. */
  readonly earlyTimersMax: number;
  /** Called at the end of each turn. */
  isOver(): boolean;
  /** Called when only timers are left. Returns a promise if the stage must first wait for something real. */
  whenIdle?(): Promise<unknown> | undefined;
}

export class Scheduler {
  /** The events that have not happened, oldest first. Timers are in the clock. */
  pending: Event[] = [];
  /** All steps so far, including those that are not recorded. */
  steps = 0;
  timersFired = 0;
  readonly #control: Control;
  readonly #recording: Recording;
  readonly #real: RealRequests;
  #lastProgress = 0;
  #lastTimer = 0;
  #earlyTimers = 0;
  #timer: Event;

  constructor(control: Control, recording: Recording, real: RealRequests) {
    this.#control = control;
    this.#recording = recording;
    this.#real = real;
    this.#timer = this.#nextTimer();
  }

  /** The steps since a call started or ended, or a stage began. */
  get quietSteps(): number {
    return this.steps - this.#lastProgress;
  }

  noteProgress(): void {
    this.#lastProgress = this.steps;
  }

  offer(
    kind: Event['kind'],
    label: string,
    fire: Event['fire'],
    { faults, lane }: Pick<Event, 'faults' | 'lane'> = {},
  ): void {
    this.pending.push({ kind, label, fire, faults, lane, born: this.steps, rank: undefined });
  }

  /** Fires events until the stage is over, and returns true. Returns false if nothing more can happen. */
  async play(stage: Stage): Promise<boolean> {
    this.noteProgress();
    for (let last: Event | undefined; ; ) {
      // Timers and effects have turns of their own. Calls and answers may share one.
      const gap =
        last?.kind === 'start' || last?.kind === 'answer' ? stage.chooser.gap() : undefined;
      if (gap !== undefined) {
        for (let passed = 0; passed < gap; passed++) await undefined;
        const enabled = this.#enabled().filter(({ kind }) => kind !== 'effect');
        const isPossible = enabled.length > 0 && !this.#recording.isClosed;
        const choice = isPossible ? stage.chooser.pick(enabled, true) : undefined;
        if (choice !== undefined) {
          last = this.#fire(stage, choice, enabled, gap);
          continue;
        }
      }
      await this.#control.endOfTurn();
      if (this.#real.hasNews) await this.#real.settle();
      if (stage.isOver()) return true;
      const waiting = this.pending.length === 0 ? stage.whenIdle?.() : undefined;
      if (waiting !== undefined) {
        await waiting;
        if (stage.isOver()) return true;
      }
      const enabled = this.#withTimer(this.#enabled(), stage);
      if (enabled.length === 0) return false;
      last = this.#fire(stage, stage.chooser.pick(enabled, false)!, enabled, undefined);
    }
  }

  #isOverdue(event: Event | undefined): boolean {
    return event !== undefined && this.steps - event.born >= eventDelayMax;
  }

  #enabled(): Event[] {
    const { pending } = this;
    if (this.#isOverdue(pending[0])) return pending.slice(0, 1);
    return pending.filter(
      (event) =>
        event.lane === undefined ||
        event === pending.find(({ lane, kind }) => lane === event.lane && kind === event.kind),
    );
  }

  #withTimer(enabled: Event[], stage: Stage): Event[] {
    if (this.#control.time.untilNext === Infinity) return enabled;
    const delay = Math.min(this.quietSteps, this.steps - this.#lastTimer);
    if (enabled.length === 0 || delay >= timerDelayMax) return [this.#timer];
    const mayBeEarly = this.#earlyTimers < stage.earlyTimersMax && !this.#isOverdue(enabled[0]);
    return mayBeEarly ? [...enabled, this.#timer] : enabled;
  }

  #fire(
    stage: Stage,
    { event, fault }: Choice,
    enabled: readonly Event[],
    gap: number | undefined,
  ): Event {
    const recording = this.#recording;
    this.steps++;
    if (stage.isRecorded) {
      recording.steps.push({ label: event.label, fault, gap });
      if (fault !== undefined || gap !== undefined || event !== defaultEvent(enabled))
        recording.decisive = recording.steps.length;
    }
    recording.gap = gap;
    if (event === this.#timer) {
      if (enabled.length > 1) this.#earlyTimers++;
      if (enabled.length > 1 && recording.open.size > 0) recording.hasRace = true;
      this.timersFired++;
      this.#lastTimer = this.steps;
      this.#timer = this.#nextTimer();
    } else this.pending.splice(this.pending.indexOf(event), 1);
    event.fire(fault);
    return event;
  }

  /** A new event for each timer, so that each gets its own rank. */
  #nextTimer(): Event {
    return {
      kind: 'timer',
      label: 't',
      fire: () => this.#control.fireTimer(),
      born: this.steps,
      rank: undefined,
    };
  }
}
