/** A check that fits many protocols: a node cancels the timers that it no longer needs. */
import type { FinishedRun } from './condition.ts';

/** A `RunCheck` that reports the first timer that fired and was ignored by its node. */
export function idleTimer({ steps }: FinishedRun): string | undefined {
  for (const { event, ignored, node } of steps) {
    if (event.type === 'timer' && ignored)
      return `the timer ${event.timer} of ${node} fired for nothing: NoIdleTimer`;
  }
  return undefined;
}
