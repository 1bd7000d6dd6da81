/**
 * Properties that remember earlier steps of a run, checked in the histories on a clock and in the
 * soak.
 */
import type { TimedProperty, TimedStep } from 'lockstep/model';

/**
 * Returns undefined for a step that it says nothing about, true for a correct one, and otherwise
 * what is wrong.
 */
type Check = (step: TimedStep) => true | string | undefined;

/** `begin` is called once for each run, so the check that it returns may keep state. */
export function observing(name: string, begin: () => Check): TimedProperty {
  return {
    name,
    observe() {
      const check = begin();
      let count = 0;
      return {
        advance: () => undefined,
        counts: () => ({ triggered: count, decided: count }),
        step(step) {
          const result = check(step);
          if (result !== undefined) count += 1;
          return result === true ? undefined : result;
        },
      };
    },
  };
}
