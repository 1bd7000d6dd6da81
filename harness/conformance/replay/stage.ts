/** A model bound to its specifications, in the fixed replay scope or in a variation, and the histories played in it. */
import type { Event } from '../../simulation/event.ts';
import type { Spec } from '../../tla/spec.ts';
import { MappingError, nameOf } from '../mapping/dictionary.ts';
import { furtherSessions } from '../mapping/further-mappings.ts';
import { bind, type Session, type SessionCache } from '../mapping/session.ts';
import type { Model } from '../model.ts';
import { checkWaivers } from './at-rest.ts';
import { chosenEvents } from './choices.ts';
import type { Coverage } from './coverage.ts';
import type { Plan } from './plan.ts';
import { type Checks, checksOf, type Run, startRun } from './run.ts';

export interface Stage {
  readonly session: Session;
  readonly checks: Checks;
}

/** `spec` has the configuration of the fixed replay scope. Throws MappingError if the model does not match it. */
export function stageOf(model: Model, spec: Spec, cache?: SessionCache): Stage {
  const session = bind(spec, model.mapping, strict(model.replay), cache);
  if (!session.spec.modules.includes(model.mapping.module))
    throw new MappingError(
      `${nameOf(model.mapping)} does not name a module of ${spec.module}: ${spec.modules.join(', ')}`,
    );
  furtherSessions(session, model);
  checkWaivers(model, session.spec);
  return { session, checks: checksOf(model) };
}

/**
 * Enables the strict checks of replay. They catch a handler that is nondeterministic or modifies its state in place,
 * and a message or record that the runtime could not carry.
 */
export function strict<S extends Model['replay']>(scope: S): S {
  return { ...scope, options: { runtimeLimits: true, ...scope.options, strict: true } };
}

/** `refused` has the workload events that the program refused. */
export interface Played extends Run {
  readonly refused: readonly Event[];
}

export function play(
  session: Session,
  checks: Checks,
  { plan, coverage }: { readonly plan: Plan; readonly coverage: Coverage },
  settles: boolean,
): Played {
  const run = startRun(session, checks);
  const refused: Event[] = [];
  // The nodes that are to stay down, or to restart at the end, need their share of the crashes.
  const { down = [], restartSetting } = checks.model.replay.variation ?? {};
  const reserved = (restartSetting === undefined ? down : session.scope.protocol.nodes).length;
  const crashesMax = Math.max(0, session.scope.crashesMax - reserved);
  const scope = reserved === 0 ? session.scope : { ...session.scope, crashesMax };
  for (const event of chosenEvents(scope, plan, run, coverage)) {
    if (!run.take(event)) refused.push(event);
  }
  return { ...run.finish(settles), refused };
}
