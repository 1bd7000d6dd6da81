/**
 * A recipe is the seeds from which a random run was drawn, as JSON. Unlike a token it has no values
 * and no steps. Those are drawn again, from the test's current generators and within its current
 * limits, so no recipe gives a run that the test does not allow.
 */
import type { Test } from '../options.ts';
import type { Variation } from '../run/events.ts';

type Pair = readonly [number, number];

/** A method, and the origin of each argument (programs.ts). */
export type DrawnCall = readonly [type: string, origins: Readonly<Record<string, Pair>>];

/** The arguments of `randomChooser`, or with `variation` those of `variedChooser`. */
export interface RandomSchedule {
  /** A seed, and how many of its numbers were used before the run. */
  readonly stream: Pair;
  readonly lengths: Pair;
  readonly owedFaults: readonly string[];
  readonly hasTicks: boolean;
  readonly variation?: Variation;
  /** The steps after which a chooser with another seed takes over, each with that seed. */
  readonly forks?: readonly Pair[];
}

interface GuidedSchedule {
  readonly phases: readonly number[];
  readonly cuts?: readonly number[];
}

export interface Recipe {
  readonly seed: number;
  readonly clients: readonly (readonly DrawnCall[])[];
  readonly schedule: RandomSchedule | GuidedSchedule;
}

/**
 * Leaves out the calls that the test no longer makes. Undefined if none remains, or if the run
 * needs another strategy.
 */
export function fitted(recipe: Recipe, test: Test): Recipe | undefined {
  const { calls = {}, strategy, earlyTimersMax, microtasks } = test;
  const { clientsMax, callsMax } = limitsOf(test);
  const isMade = ([type, origins]: DrawnCall): boolean =>
    Object.hasOwn(calls, type) &&
    Object.keys(Object(calls[type])).every((name) => Object.hasOwn(origins, name));
  const clients = recipe.clients
    .map((own) => own.filter(isMade).slice(0, callsMax))
    .filter(({ length }) => length > 0)
    .slice(0, clientsMax);
  if (clients.length === 0 || ('phases' in recipe.schedule && strategy !== 'guided'))
    return undefined;
  const { variation } = recipe.schedule as Partial<RandomSchedule>;
  if (variation === 'delay' ? earlyTimersMax === 0 : variation === 'turns' && microtasks === false)
    return undefined;
  return { ...recipe, clients };
}

export function limitsOf({ clients = 3, object, callsMax = object === 'serial' ? 2 : 3 }: Test): {
  readonly clientsMax: number;
  readonly callsMax: number;
} {
  return { clientsMax: clients, callsMax };
}
