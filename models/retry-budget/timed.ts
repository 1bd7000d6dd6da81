/** Deadlines, service times, hedging delays and jitter, checked on a clock. */
import { type NodeId, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import type { FrontState } from '../../impl/retry-budget/front.ts';
import { keyOf, type Message, type Setting } from '../../impl/retry-budget/message.ts';
import type { Policy } from '../../impl/retry-budget/policy.ts';
import type { Server } from '../../impl/retry-budget/server.ts';
import { observing } from '../lib/observing.ts';
import { messageReaders } from '../lib/step-io.ts';
import { keyIn, lastPolicy, policyAt } from './scopes.ts';

const { received, sent } = messageReaders<Message>();
const epsilon = 1e-6;

/**
 * With messages that take at most half of `wayTicks`, this bound at each hop gives the client's
 * deadline end to end.
 */
function meetsDeadlines(setting: Setting): TimedProperty {
  return observing(
    'a service responds by its deadline, and gives its callee an earlier one',
    () => {
      const deadlines = new Map<string, number>();
      const pausedUntil = new Map<NodeId, number>();
      const notePauseAndDeadline = (step: TimedStep): void => {
        const { at, node, event } = step;
        if (event.type === 'pause') pausedUntil.set(node, at + event.ticks);
        const request = received(step, 'Request');
        if (request) deadlines.set(`${node} ${keyOf(request)}`, at + Math.max(0, request.left));
      };
      return (step) => {
        const { at, node, event } = step;
        notePauseAndDeadline(step);
        const [message] = sent(step, 'Request', 'Response');
        if (message === undefined || event.type === 'call') return undefined;
        const key =
          message.type === 'Response'
            ? `${message.number} ${message.dest}`
            : keyIn(event, step.before as FrontState);
        const margin = policyAt(setting, node)?.wayTicks ?? 0;
        const end = message.type === 'Request' ? at + message.left + margin : at;
        const deadline = deadlines.get(`${node} ${key}`) ?? 0;
        // A paused node may respond late, but must not execute or forward a call late. Its clock
        // shows whole ticks.
        const isWork = message.type === 'Request' || step.effects[0]?.kind === 'persist';
        if (!isWork && at <= (pausedUntil.get(node) ?? -1) + 1) return undefined;
        const slack = pausedUntil.has(node) ? 1 : epsilon;
        return end <= deadline + slack || `${node} works on ${key} until ${end}, after ${deadline}`;
      };
    },
  );
}

/** With at least two possible values, 40 equal backoffs in a row do not occur by chance. */
function backoffsDiffer(setting: Setting): TimedProperty {
  return observing('calls that fail together do not retry together', () => {
    let last = -1;
    let repeats = 0;
    return (step) => {
      const { node, event, effects, after } = step;
      if (node !== 'front' || event.type !== 'timer' || lastPolicy(setting).pauseTicks < 2)
        return undefined;
      const call = (after as FrontState | undefined)?.calls.get(timerParts(event.timer)[1]);
      const timer = effects.find((one) => one.kind === 'setTimer');
      if (call?.attempts.length !== 1 || timer === undefined) return undefined;
      [last, repeats] = [timer.ticks, timer.ticks === last ? repeats + 1 : 1];
      return repeats < 40 || `${repeats} calls in a row back off for ${last} ticks`;
    };
  });
}

/**
 * A front sends a first attempt when a call arrives, and a retry or hedge when a timer fires or an
 * attempt fails.
 */
function withinBudget({ retryCost, budgetMax }: Policy): TimedProperty {
  return observing('retries and hedges stay within the budget, in the last layer only', () => {
    const budgets = new Map<NodeId, number>();
    return (step) => {
      const [request] = sent(step, 'Request');
      if (request === undefined) return undefined;
      const isExtra = step.event.type === 'timer' || received(step, 'Response') !== undefined;
      if (step.node !== 'front') return !isExtra || `${step.node} retries`;
      const budget = (budgets.get(request.to) ?? 0) + (isExtra ? -retryCost : 1);
      budgets.set(request.to, Math.min(budget, budgetMax));
      return budget >= 0 || 'earlier calls have not paid for this attempt';
    };
  });
}

export function timedOf(setting: Setting): readonly TimedProperty[] {
  const { servers, workTicks, hedging } = setting;
  return [
    meetsDeadlines(setting),
    backoffsDiffer(setting),
    withinBudget(lastPolicy(setting)),
    within<Server>('a server finishes a call within its service time', {
      appliesTo: (_, node) => servers.includes(node),
      pending: ({ queue }) => queue[0]?.key,
      ticks: workTicks,
    }),
    within<FrontState>('a slow attempt is hedged after the hedging delay', {
      appliesTo: (_, node) => node === 'front',
      pending: ({ calls }) =>
        [...calls.values()].flatMap((call) => (call.plannedHedge ? call.key : [])),
      ticks: hedging?.delayTicks ?? 0,
    }),
  ];
}
