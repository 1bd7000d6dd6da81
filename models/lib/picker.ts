/**
 * Varied choices for a workload, which must be a pure function of the world and so has no random
 * numbers.
 */
import type { World } from 'lockstep/model';

export type Picker = <T>(all: readonly T[]) => T;

/** Each call picks an item. The choices follow from the progress of the run. */
export function pickerOf({ time, history }: World, salt = 0): Picker {
  let seed = 1 + time * 131 + history.length * 7919 + salt * 104_729;
  return (all) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return all[(seed >> 4) % all.length] as never;
  };
}
