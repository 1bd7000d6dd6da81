/** Plays one random history as a checked run. */

import type { Event } from '../../simulation/event.ts';
import type { Session } from '../mapping/session.ts';
import { type Checks, type Run, startRun } from '../run/run.ts';
import type { Unstable } from '../run/run-twice.ts';
import { CheckedLookahead } from './checked-lookahead.ts';
import { chosenEvents } from './choices.ts';
import type { Coverage } from './coverage.ts';
import type { Plan } from './plan.ts';

export interface Played extends Run {
  /** The events of the workload that a program has refused. */
  readonly refused: readonly Event[];
  /** Set if `twice` has found a handler or a workload that is not a pure function. */
  readonly unstable?: Unstable | undefined;
}

/** How the events of the history are chosen. See choices.ts. */
interface Choosing {
  readonly plan: Plan;
  readonly coverage: Coverage;
  /** Whether the results that are cached for the choice are computed again, and compared. */
  readonly twice?: boolean | undefined;
}

/** With `settles`, the faults stop after the plan's last event, and the run goes on to its end. */
export function play(
  session: Session,
  checks: Checks,
  { plan, coverage, twice }: Choosing,
  settles: boolean,
): Played {
  const run = startRun(session, checks);
  const refused: Event[] = [];
  const scope = withCrashesReserved(session.scope, checks);
  const checked = twice ? new CheckedLookahead(scope) : undefined;
  for (const event of chosenEvents(scope, plan, run, coverage, checked)) {
    if (!run.take(event)) refused.push(event);
  }
  return { ...run.finish(settles), refused, unstable: checked?.firstDifference() };
}

/**
 * A variation may crash nodes at the end of the run, either for good or to restart them all. The
 * random events must leave enough of the crash budget for that.
 */
function withCrashesReserved(scope: Session['scope'], { model }: Checks): Session['scope'] {
  const { down = [], restartSetting } = model.replay.variation ?? {};
  const crashingAtEnd = restartSetting === undefined ? down : scope.protocol.nodes;
  if (crashingAtEnd.length === 0) return scope;
  return { ...scope, crashesMax: Math.max(0, scope.crashesMax - crashingAtEnd.length) };
}
