/** A timeout that other steps restart, and that fires neither early nor late. */
import type { Keys, TimedProperty, TimedStep } from 'lockstep/model';
import { exactly } from './exact-duration.ts';

interface Timeout<State> {
  readonly ticks: number | ((state: State) => number);
  /** Starts or restarts the wait. */
  readonly opens: (step: TimedStep<State>) => Keys;
  readonly ends: (step: TimedStep<State>) => Keys;
  readonly cancels?: (step: TimedStep<State>) => Keys;
}

export function exactTimeout<State>(name: string, rule: Timeout<State>): readonly TimedProperty[] {
  const { ticks, opens, ends, cancels = () => false } = rule;
  const restarts = (step: TimedStep<State>): Keys =>
    step.event.type === 'timer' ? cancels(step) : opens(step) || cancels(step);
  return exactly<State>(name, { ticks, opens, closes: ends, cancels: restarts });
}
