/**
 * Timers that run exactly while a state needs them. A running timer is never restarted, so load
 * cannot postpone it.
 */
import { type CancelTimer, cancelTimer, type SetTimer, setTimer } from '../lib/effects.ts';

export interface TimerRule<State> {
  readonly timer: string;
  /** Undefined disables the timer. */
  readonly ticks: number | undefined;
  readonly isNeeded: (state: State) => boolean;
}

type TimerEffect = SetTimer | CancelTimer;

/**
 * The timer effects of a step. `fired` caused the step, so it no longer runs. Without `before`, no
 * timer runs.
 */
export function timersFor<State>(
  rules: readonly TimerRule<State>[],
  { before, now, fired }: { readonly before?: State; readonly now: State; readonly fired?: string },
): readonly TimerEffect[] {
  return rules.flatMap(({ timer, ticks, isNeeded }): readonly TimerEffect[] => {
    if (ticks === undefined) return [];
    const isSet = before !== undefined && timer !== fired && isNeeded(before);
    if (isSet === isNeeded(now)) return [];
    return isSet ? [cancelTimer(timer)] : [setTimer(timer, ticks)];
  });
}
