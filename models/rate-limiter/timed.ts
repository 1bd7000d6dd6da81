/** The report period and the speed of the limiters' clocks, checked on a clock. */
import { type NodeId, notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { Setting } from '../../impl/rate-limiter/message.ts';
import { tableOf } from './scopes.ts';

export function timedOf({ limiters, reportTicks }: Setting): readonly TimedProperty[] {
  const isLimiter = (_: unknown, node: NodeId): boolean => limiters.includes(node);
  const sends = ({ effects }: TimedStep): boolean => effects.some(({ kind }) => kind === 'send');
  const currentTick = {
    appliesTo: (state: unknown, node: NodeId) => !isLimiter(state, node),
    pending: (state: unknown) => tableOf(state).size > 0 && (state as { now: number }).now,
    ticks: 1,
  };
  return [
    within('a limiter that has spent tokens reports in every period', {
      appliesTo: isLimiter,
      pending: (state) => tableOf(state).size > 0,
      closes: sends,
      ticks: reportTicks,
    }),
    notBefore('a limiter reports, or renews its fallback quota, at most once in a period', {
      appliesTo: isLimiter,
      opens: sends,
      forbids: sends,
      ticks: reportTicks,
    }),
    within('the clock of a bucket or window is not slow', currentTick),
    notBefore('the clock of a bucket or window is not fast', currentTick),
  ];
}
