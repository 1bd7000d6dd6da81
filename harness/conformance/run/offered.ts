/**
 * The workload of a world. Choosing an event and admitting it ask for the same one, so the last is
 * cached.
 */

import type { Event } from '../../simulation/event.ts';
import type { World } from '../../simulation/world.ts';
import { callWorkload } from '../model/call-workload.ts';
import type { Scope } from '../model/model.ts';

const latest = new WeakMap<Scope['workload'], { world: World; events: readonly Event[] }>();

export function offeredIn(scope: Scope, world: World): readonly Event[] {
  const known = latest.get(scope.workload);
  if (known?.world === world) return known.events;
  const events = callWorkload(scope, world);
  latest.set(scope.workload, { world, events });
  return events;
}
