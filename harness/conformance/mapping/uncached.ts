/**
 * Maps a world again without the caches. They assume that an abstraction is a function of the
 * world, and that its data never changes.
 */
import type { World } from '../../simulation/world.ts';
import { fromPlain, fromPlainUncached } from '../../tla/values/convert.ts';
import { activate } from '../../tla/variants.ts';
import { abstractionOf, nameOf } from './dictionary.ts';
import type { Session } from './session.ts';

/**
 * `again` equals `world`, which the session has mapped. Describes the first variable that now has
 * another value.
 */
export function abstractionDifference(
  session: Session,
  world: World,
  again: World,
): string | undefined {
  const { spec, mapping } = session;
  const plain = abstractionOf(mapping, again);
  const state = session.infers ? undefined : session.stateOf(world);
  activate(spec);
  for (const [index, name] of spec.variables.entries()) {
    if (mapping.hidden?.includes(name)) continue;
    if ((state?.[index] ?? fromPlain(plain[name])) !== fromPlainUncached(plain[name]))
      return `the abstraction of ${nameOf(mapping)} gave two values of ${name}`;
  }
  return undefined;
}
