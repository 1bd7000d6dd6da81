/**
 * What the stress conditions share: a fault with its recovery, and the requirements that replace
 * the model's bounds.
 */
import type { NodeId } from '../../../../impl/protocol.ts';
import { failureOf } from '../../model/check-results.ts';
import type { SoakCheck } from '../../model/soak-scope.ts';
import { rounded } from '../explain.ts';
import { isFair, stuck } from '../measures.ts';
import type { Phase } from '../meter.ts';
import { limitOf, type Plan } from '../plan.ts';
import { RunStopped, type Session } from '../session.ts';
import { lateTicksMax } from '../transient-faults.ts';

/** How long a stress run waits for what must happen. */
export function waitTicks(plan: Plan): number {
  return 4 * Math.max(plan.ticks, limitOf(plan, 'recoveryTicks') ?? 0);
}

export function note({ meter, now }: Session, text: string): void {
  meter.phase.notes.push(`tick ${Math.floor(now)}: ${text}`);
}

export function isolate({ driver, plan }: Session, node: NodeId): void {
  driver.network.partition([node], plan.protocol.nodes);
  driver.network.partition(plan.protocol.nodes, [node]);
}

/**
 * One fault and the recovery from it, which may take longer after a longer fault because timeouts
 * back off.
 */
export function episode(
  session: Session,
  name: string,
  strike: (phase: Phase) => void,
  kind: Phase['kind'] = 'lasting fault',
): void {
  const { meter, stepChecks, driver } = session;
  const phase = meter.begin(kind);
  note(session, name);
  stepChecks.disturbedUntil = Number.POSITIVE_INFINITY;
  strike(phase);
  stepChecks.disturbedUntil = session.now + lateTicksMax;
  driver.network.faults = {};
  driver.network.heal();
  meter.begin('recovery');
  requireService(session, `after ${name}`, 2 * (session.now - phase.from));
}

/**
 * Waits for successes of calls from the current phase: of each waiting client, if the model bounds
 * starvation.
 */
export function requireService(session: Session, when: string, extraTicks = 0): void {
  const { plan, meter } = session;
  const { recoveredAt, served } = meter.phase;
  const pending = (): readonly NodeId[] =>
    served.filter((client) => meter.waiting.has(client) && !recoveredAt.has(client));
  const isServed = (): boolean =>
    recoveredAt.size > 0 && (!isFair(session) || pending().length === 0);
  const ticks = waitTicks(plan) + extraTicks;
  session.advanceUntil(isServed, ticks);
  if (isServed()) return;
  if (!session.isExhausted)
    session.violate(plan.stress ?? 'stress', () => ({
      text: `${pending().join(', ') || 'the cluster'} had no success for ${rounded(ticks)} ticks ${when}`,
      details: stuck(session, pending()),
    }));
  throw new RunStopped();
}

/** Waits until a check is true. */
export function requireCheck(
  session: Session,
  { name, holds }: Pick<SoakCheck, 'name' | 'holds'>,
  when: string,
  extraTicks = 0,
): void {
  const problem = (): string | undefined => failureOf(holds(session.view()), name);
  const ticks = waitTicks(session.plan) + extraTicks;
  session.advanceUntil(() => problem() === undefined, ticks);
  const left = problem();
  if (left === undefined) return;
  if (!session.isExhausted)
    session.violate(name, () => ({
      text: `still false ${rounded(ticks)} ticks ${when}: ${left}`,
      details: stuck(session, []),
    }));
  throw new RunStopped();
}

export function requireRest(session: Session): void {
  session.meter.begin('rest');
  for (const check of session.plan.model.soak.checks ?? [])
    if ('at' in check && check.at === 'rest')
      requireCheck(session, check, 'after the cluster has settled');
}
