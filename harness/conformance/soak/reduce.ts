/**
 * Simplifies a failing run: drops fault phases and kinds of faults as long as the same bound is
 * violated.
 */
import type { IsOver } from '../shrink/investigation.ts';
import { performRun } from './phases.ts';
import type { Plan } from './plan.ts';
import type { Violation } from './session.ts';

export interface Failing {
  readonly plan: Plan;
  readonly violation: Violation;
}

/** No further attempt begins after this many events. */
const eventsMax = 60_000;

export function reduce(failing: Failing, isOver: IsOver): Failing {
  const { name } = failing.violation;
  let best = failing;
  let events = 0;
  const attempt = (change: Partial<Plan>): void => {
    if (events > eventsMax || isOver()) return;
    const plan = { ...best.plan, ...change };
    const { session } = performRun(plan, { stopsAt: (violated) => violated === name });
    events += session.driver.events;
    const violation = session.violations.get(name);
    if (violation !== undefined) best = { plan, violation };
  };
  if (best.plan.transient.length > 0) attempt({ transient: [] });
  if (best.plan.lasting !== undefined) attempt({ lasting: undefined });
  for (const kind of best.plan.transient)
    if (best.plan.transient.length > 1)
      attempt({ transient: best.plan.transient.filter((other) => other !== kind) });
  return best;
}
