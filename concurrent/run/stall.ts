/**
 * A stall lets virtual time pass while all other events are held back, as if the process were slow.
 * It fires the timers in order, up to a chosen one. Those firings are not steps of the schedule.
 */
import type { Control } from '../control/control.ts';
import type { Recording } from './recording.ts';

/**
 * A tick is the firing of a timer that was set during the stall, such as a heartbeat. An hour has
 * too many ticks to run them all, so after this many in a row the stall skips the others.
 */
const ticksMax = 20;

export class Stall {
  readonly #control: Control;
  readonly #recording: Recording;
  /** The due times of the timers that the stall has yet to pass. */
  #dueTimesLeft: readonly number[] = [];
  #ticks = 0;

  constructor(control: Control, recording: Recording) {
    this.#control = control;
    this.#recording = recording;
  }

  /** Begins a stall that passes these due times. An empty list ends the current stall. */
  begin(dueTimes: readonly number[]): void {
    this.#dueTimesLeft = dueTimes;
    this.#ticks = 0;
  }

  /** Begins a stall of a fixed length, for which the code need not have set any timer. */
  beginFor(millis: number): void {
    const { time } = this.#control;
    const end = time.mark(millis);
    this.begin(time.dueTimes.filter((due) => due <= end));
  }

  /** Returns true if the stall goes on, in which case the caller must fire the next timer. */
  advance(): boolean {
    if (this.#dueTimesLeft.length === 0) return false;
    const { time } = this.#control;
    const { dueTimes, elapsed } = time;
    // Timers that have fired, or that the code has cleared, are no longer waited for.
    const stillDue = this.#dueTimesLeft.filter((due) => dueTimes.includes(due));
    if (stillDue.length < this.#dueTimesLeft.length) this.#ticks = 0;
    this.#dueTimesLeft = stillDue;
    const nextDue = stillDue[0];
    if (nextDue === undefined) return false;
    const isTick = nextDue !== dueTimes[0];
    if (isTick) this.#ticks++;
    const pauseEnd = nextDue - 1;
    if (isTick && this.#ticks > ticksMax && pauseEnd > elapsed) {
      time.pauseUntil(pauseEnd);
      this.#recording.addRow(undefined, () => `the process is paused until ${pauseEnd} ms`);
    }
    return true;
  }
}
