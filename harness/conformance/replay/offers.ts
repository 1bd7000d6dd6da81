/** The calls and inputs that a model's workload offers in the course of a run. */

import fc from 'fast-check';
import type { Event } from '../../simulation/event.ts';
import { keyOf } from '../../simulation/key.ts';
import { createWorld } from '../../simulation/start.ts';
import type { World } from '../../simulation/world.ts';
import { callWorkload } from '../model/call-workload.ts';
import type { Scope } from '../model/model.ts';
import { chosenSteps } from './choices.ts';
import { plans } from './plan.ts';

export type Given = Extract<Event, { type: 'call' | 'input' }>;

/** A call or input that the workload offers in this world. */
export interface Offer {
  readonly world: World;
  readonly event: Given;
}

/** The distinct offers along a few random histories without faults. */
export function offersOf(scope: Scope, histories: number): readonly Offer[] {
  const offers = new Map<string, Offer>();
  const first = createWorld(scope.protocol, scope.options);
  for (const plan of fc.sample(plans(scope, 40), { seed: 40, numRuns: histories })) {
    const steps = [...chosenSteps(scope, { ...plan, faults: [] }, first)];
    for (const world of [first, ...steps.map(({ after }) => after)])
      for (const event of callWorkload(scope, world))
        if ((event.type === 'call' || event.type === 'input') && !offers.has(keyOf(event)))
          offers.set(keyOf(event), { world, event });
  }
  return [...offers.values()];
}
