/** Calls a model's workload, so that a workload that never returns can be stopped. */
import { supervised } from '../../lib/supervised.ts';
import type { Event } from '../../simulation/event.ts';
import type { World } from '../../simulation/world.ts';
import type { Scope } from './model.ts';

export function callWorkload(scope: Pick<Scope, 'workload'>, world: World): readonly Event[] {
  return supervised(() => scope.workload(world));
}
