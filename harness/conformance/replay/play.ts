/** Plays one random history as a checked run. */

import type { Event } from '../../simulation/event.ts';
import type { Session } from '../mapping/session.ts';
import { type Checks, type Run, startRun } from '../run/run.ts';
import type { Unstable } from '../run/run-twice.ts';
import { CheckedLookahead } from './checked-lookahead.ts';
import { chosenEvents } from './choices.ts';
import type { Coverage } from './coverage.ts';
import type { Plan } from './plan.ts';

/** `refused` has the workload events that the program refused. */
export interface Played extends Run {
  readonly refused: readonly Event[];
  readonly unstable?: Unstable | undefined;
}

interface Choosing {
  readonly plan: Plan;
  readonly coverage: Coverage;
  /** Compute again what is cached for the choice of events. */
  readonly twice?: boolean | undefined;
}

export function play(
  session: Session,
  checks: Checks,
  { plan, coverage, twice }: Choosing,
  settles: boolean,
): Played {
  const run = startRun(session, checks);
  const refused: Event[] = [];
  // The nodes that are to stay down, or to restart at the end, need their share of the crashes.
  const { down = [], restartSetting } = checks.model.replay.variation ?? {};
  const reserved = (restartSetting === undefined ? down : session.scope.protocol.nodes).length;
  const crashesMax = Math.max(0, session.scope.crashesMax - reserved);
  const scope = reserved === 0 ? session.scope : { ...session.scope, crashesMax };
  const checked = twice ? new CheckedLookahead(scope) : undefined;
  for (const event of chosenEvents(scope, plan, run, coverage, checked)) {
    if (!run.take(event)) refused.push(event);
  }
  return { ...run.finish(settles), refused, unstable: checked?.firstDifference() };
}
