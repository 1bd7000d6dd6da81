/**
 * The harness caches the state that each world maps to, and the TLA+ value of each piece of data.
 * That is right only if the abstraction is a function of the world, and never changes data that it
 * has returned. This file tests both assumptions, by mapping a world again without the caches.
 */
import type { World } from '../../simulation/world.ts';
import { fromPlain, fromPlainUncached } from '../../tla/values/convert.ts';
import { activate } from '../../tla/variants.ts';
import { abstractionOf, nameOf } from './dictionary.ts';
import type { Session } from './session.ts';

/**
 * Describes the first variable that has another value now. `world` has been mapped by the session,
 * and `again` is an equal world, or the same one.
 */
export function abstractionDifference(
  session: Session,
  world: World,
  again: World,
): string | undefined {
  const { spec, mapping } = session;
  const plain = abstractionOf(mapping, again);
  // With hidden variables the session has no state for a world, so only the cache of values is
  // tested.
  const cachedState = session.infers ? undefined : session.stateOf(world);
  activate(spec);
  for (const [index, name] of spec.variables.entries()) {
    if (mapping.hidden?.includes(name)) continue;
    const cachedValue = cachedState?.[index] ?? fromPlain(plain[name]);
    if (cachedValue !== fromPlainUncached(plain[name]))
      return `the abstraction of ${nameOf(mapping)} gave two values of ${name}`;
  }
  return undefined;
}
