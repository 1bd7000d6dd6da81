/**
 * Binds the further mappings of a model (`Model.mappings`) to their specifications, in the scope of
 * a replay.
 */

import { otherConfig } from '../../tla/variants.ts';
import type { Model } from '../model/model.ts';
import { refuseUnusedConstants } from './constants.ts';
import { MappingError, nameOf } from './dictionary.ts';
import { bind, type Session, sharedCache } from './session.ts';

const bound = new WeakMap<Session, readonly Session[]>();

/**
 * Empty outside the replay scope, which is the only one that their configurations fit. Throws
 * MappingError.
 */
export function furtherSessions(session: Session, model: Model): readonly Session[] {
  const { mappings = [], replay } = model;
  const { scope } = session;
  if (scope.config !== replay.config || scope.workload !== replay.workload) return [];
  if (mappings.length === 0 && scope.constants === undefined) return [];
  const known = bound.get(session);
  if (known !== undefined) return known;
  const sessions = mappings.map(({ mapping, config }) => {
    const spec = otherConfig(session.spec, config);
    if (mapping.byName === undefined && !spec.modules.includes(mapping.module))
      throw new MappingError(
        `${nameOf(mapping)} does not name a module of ${config}: ${spec.modules.join(', ')}`,
      );
    return bind(spec, mapping, { ...scope, config }, sharedCache(spec));
  });
  refuseUnusedConstants(Object.keys(scope.constants ?? {}), [session, ...sessions]);
  bound.set(session, sessions);
  return sessions;
}
