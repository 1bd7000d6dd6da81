/** A model bound to its specifications, in the fixed replay scope or in a variation. */

import type { Spec } from '../../tla/spec.ts';
import { refuseFalseAssumption } from '../mapping/constants.ts';
import { MappingError, nameOf } from '../mapping/dictionary.ts';
import { furtherSessions } from '../mapping/further-mappings.ts';
import { bind, type Session, type SessionCache } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import { checkWaivers } from './at-rest.ts';
import { type Checks, checksOf } from './run.ts';

export interface Stage {
  readonly session: Session;
  readonly checks: Checks;
}

/**
 * `spec` has the configuration of the fixed replay scope. Throws MappingError if the model does not
 * match it.
 */
export function stageOf(model: Model, spec: Spec, cache?: SessionCache): Stage {
  const session = bind(spec, model.mapping, strict(model.replay), cache);
  if (!session.spec.modules.includes(session.mapping.module))
    throw new MappingError(
      `${nameOf(model.mapping)} does not name a module of ${spec.module}: ${spec.modules.join(', ')}`,
    );
  for (const each of [...furtherSessions(session, model), session])
    refuseFalseAssumption(each.spec, each.scope);
  checkWaivers(model, session.spec);
  return { session, checks: checksOf(model) };
}

/**
 * Enables the strict checks of replay. They catch a handler that is nondeterministic or modifies
 * its state in place, and a message or record that the runtime could not carry.
 */
export function strict<S extends Model['replay']>(scope: S): S {
  return { ...scope, options: { runtimeLimits: true, ...scope.options, strict: true } };
}
