/** The bound on errors for a soak in which only some `ok` calls count as successes, so that `errorRate` says nothing. */
import type { SoakView } from 'lockstep/model';

/** The soak's memory counts the calls that have ended without `ok`. */
export const noErrorsInCalm = {
  name: 'every call is ok while there is no fault',
  at: 'always',
  holds({ world, phase, stress, memory }: SoakView<unknown, { errors: number }>): boolean {
    const before = memory.errors;
    memory.errors = world.history.filter(({ outcome }) => outcome && outcome.type !== 'ok').length;
    return phase !== 'calm' || stress !== undefined || memory.errors === before;
  },
} as const;
