/** Properties of the timers of clients and collectors: which ones run, and for how long. */
import { notBefore, type StepProperty, stepProperty, within } from 'lockstep/model';
import type { Client } from '../../impl/paxos/client.ts';
import type { CollectingAcceptor } from '../../impl/paxos/collector.ts';
import { expectedTimers, type Timers } from '../lib/expected-timers.ts';
import { isTimer } from '../lib/step-io.ts';
import { isClient, isRemovalTimer } from './properties.ts';

/** A timeout begins with each ballot, when the ballot gives way, and with phase 2 of a request that has not timed out. */
function timeoutKey(state: Client | undefined): string | undefined {
  if (state?.attempt === undefined) return undefined;
  const { ballot, givesWay, timeouts, phase } = state.attempt;
  const part = givesWay ? 'gives way' : timeouts === 0 ? phase.type : 'both phases';
  return `${ballot.number} ${ballot.round} ${part}`;
}

/** 10 ticks, doubled with each timeout up to 80. A ballot gives way for 20. */
const timeoutTicks = ({ attempt }: Client): number =>
  attempt?.givesWay ? 20 : Math.min(10 * 2 ** (attempt?.timeouts ?? 0), 80);

export const timed = [
  within<Client>('a ballot ends or is replaced within its timeout', {
    appliesTo: isClient,
    pending: timeoutKey,
    ticks: timeoutTicks,
  }),
  notBefore<Client>('a ballot does not time out early', {
    appliesTo: isClient,
    opens: ({ before, after }) => timeoutKey(before) !== timeoutKey(after) && timeoutKey(after),
    forbids: (step) => isTimer(step, 'retry') && timeoutKey(step.before),
    ticks: timeoutTicks,
  }),
  within<Client>('unfinished removals are retransmitted within removalTicks', {
    appliesTo: isClient,
    pending: ({ removals }) => removals.length > 0,
    closes: isRemovalTimer,
    ticks: ({ setting }) => setting.removalTicks,
  }),
  notBefore<Client>('removals are not retransmitted more often than removalTicks', {
    appliesTo: isClient,
    opens: isRemovalTimer,
    forbids: isRemovalTimer,
    ticks: ({ setting }) => setting.removalTicks,
  }),
];

function timersOf(node: Client | CollectingAcceptor): Timers {
  const proposer = 'collector' in node ? node.collector : node;
  const { attempt, removals, setting } = proposer;
  const timers = new Map<string, number | undefined>();
  if (attempt !== undefined) timers.set('retry', timeoutTicks(proposer));
  if (removals.length > 0 && Number.isFinite(setting.removalTicks))
    timers.set('removal', setting.removalTicks);
  if ('ages' in node && node.ages.size > 0) timers.set('collect', undefined);
  return timers;
}

export const timerSteps: readonly StepProperty[] = [
  expectedTimers<Client | CollectingAcceptor>(
    'a timer runs exactly while there is a ballot, an unfinished removal or an empty cell',
    ({ before }) => isClient(before) || 'collector' in before,
    timersOf,
    (timer) => timer === 'retry',
  ),
  stepProperty<Client>(
    'a client sets its retry timer exactly when a timeout begins',
    ({ after }) => isClient(after) && after.attempt !== undefined,
    ({ before, after, effects }) =>
      effects.some((effect) => effect.kind === 'setTimer' && effect.timer === 'retry') ===
      (timeoutKey(before) !== timeoutKey(after)),
  ),
];
