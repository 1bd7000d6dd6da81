/** Outlier detection below the specification, which may eject a backend at any time. */
import { type NodeStep, stepProperty } from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import type { Balancer } from '../../impl/load-balancer/balancer.ts';

/** The backend whose request has timed out in this step. */
function timedOut({ event, before }: NodeStep<Balancer>): string | undefined {
  const [what, request] = timerParts(event.type === 'timer' ? event.timer : '');
  return what === 'try' ? before.open.get(request)?.tried.at(-1) : undefined;
}

export const timeoutIsError = stepProperty<Balancer>(
  'a timeout counts as an error of the backend that had the request, and of no other',
  (step) => timedOut(step) !== undefined,
  (step) =>
    [...step.before.views].every(
      ([backend, { errors }]) =>
        step.after.views.get(backend)?.errors === errors + (backend === timedOut(step) ? 1 : 0),
    ),
);
