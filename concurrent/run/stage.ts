/**
 * A run consists of stages, such as `create`, the calls and `atEnd`. A stage tells the scheduler
 * how to choose events, and when to stop.
 */
import type { Chooser } from './events.ts';

export interface Stage {
  readonly chooser: Chooser;
  /** Whether its steps are part of the schedule. Otherwise the chooser must be the default one. */
  readonly isRecorded: boolean;
  /** How often time may pass, up to any one timer, although another event is enabled. */
  readonly earlyTimersMax: number;
  /** The steps after the start or end of a call in which fairness forces nothing. */
  readonly unfairSteps: number;
  /** Whether the chooser steers the first steps. The later steps have no faults and no delays. */
  readonly isGuided?: boolean | undefined;
  /** The stage begins with a stall of this length. See stall.ts. */
  readonly stallMillis?: number;
  /** Called at the end of each turn. */
  isOver(): boolean;
  /**
   * Called when only timers are left. Returns a promise if the stage must first wait for something
   * real.
   */
  whenIdle?(): Promise<unknown> | undefined;
}
