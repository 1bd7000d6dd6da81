/** Every timeout and period of the CDN, from both sides. */
import {
  type BoundRule,
  type Keys,
  notBefore,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/cdn/client.ts';
import type { Message } from '../../impl/cdn/message.ts';
import { type CdnSettings, serversOf } from '../../impl/cdn/options.ts';
import type { Server } from '../../impl/cdn/server.ts';
import type { Shield } from '../../impl/cdn/shield.ts';
import { timerParts } from '../../impl/lib/timer-name.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { linkCosts } from './link-costs.ts';
import { finalDest } from './properties.ts';

const { sent, received } = messageReaders<Message>();

/** What is pending ends within the timeout, and by `timesOut` no earlier. */
function timeout<State>(
  what: string,
  rule: BoundRule<State>,
  timesOut: (step: TimedStep<State>) => Keys,
): readonly TimedProperty[] {
  return [
    within<State>(`${what} ends within its timeout`, rule),
    notBefore<State>(`${what} does not time out early`, { ...rule, forbids: timesOut }),
  ];
}

const subjectOf = (what: string) => (step: TimedStep) =>
  step.event.type === 'timer' && isTimer(step, `${what} `) && timerParts(step.event.timer)[1];

/** The edges to which the shield sends a batch of its own. */
const batchesIn = (step: TimedStep): readonly string[] =>
  received(step, 'Purge') === undefined ? sent(step, 'Purge').map(finalDest) : [];

/** Otherwise a late reply from before a restart would be taken for the reply to a later message. */
const uniqueNames: TimedProperty = {
  name: 'a node never gives two requests or two probes the same name',
  observe() {
    const names = new Set<string>();
    return {
      advance: () => undefined,
      counts: () => ({ triggered: names.size, decided: names.size }),
      step(step) {
        const given = received(step, 'Request');
        if (given !== undefined && finalDest(given) !== step.node) return undefined;
        for (const message of sent(step, 'Request', 'Probe')) {
          const own = message.type === 'Probe' ? `${message.probe} to ${message.dest}` : message.id;
          const name = `the ${message.type} ${own} of ${step.node}`;
          if (names.has(name)) return `${name} is sent twice`;
          names.add(name);
        }
        return undefined;
      },
    };
  },
};

/** Probes and retransmissions need not go on beyond the horizon. */
export function timedOf(
  settings: CdnSettings,
  horizon: { readonly rounds: number; readonly retriesMax: number },
): readonly TimedProperty[] {
  const { shield, clients, originTicks, shieldTicks, retryTicks, probeTicks } = settings;
  const servers = serversOf(settings);
  const atServer = (_: unknown, node: string): boolean => servers.includes(node);
  const atShield = (_: unknown, node: string): boolean => node === shield;
  const backoff = ({ cursors }: Shield, edge: string): number =>
    retryTicks * Math.min(4, 2 ** (cursors.get(edge)?.retries ?? 0));
  const probes = (step: TimedStep): boolean => sent(step, 'Probe').length === servers.length - 1;
  return [
    ...timeout<Client>(
      'an attempt',
      {
        appliesTo: (_, node) => clients.includes(node),
        pending: ({ open, number }) => open !== undefined && number,
        ticks: settings.edgeTicks,
      },
      (step) => step.event.type === 'timer' && step.before?.number,
    ),
    ...timeout<Server>(
      'a fill',
      {
        appliesTo: atServer,
        pending: ({ cache }) => cache.open.keys(),
        ticks: ({ self }) => (self === shield ? originTicks : shieldTicks),
      },
      subjectOf('wait'),
    ),
    ...timeout<Shield>(
      'a PURGE request',
      { appliesTo: atShield, pending: ({ waiting }) => waiting.keys(), ticks: settings.purgeTicks },
      subjectOf('purge'),
    ),
    within<Shield>('an edge that is behind gets a batch within the backoff', {
      appliesTo: atShield,
      pending: ({ head, cursors }) =>
        [...cursors].flatMap(([edge, { acked, retries }]) =>
          acked < head && retries < horizon.retriesMax ? [edge] : [],
        ),
      closes: batchesIn,
      ticks: backoff,
    }),
    notBefore<Shield>('a batch is not retransmitted before the backoff', {
      appliesTo: atShield,
      opens: batchesIn,
      cancels: (step) => step.event.type !== 'timer' && batchesIn(step),
      forbids: subjectOf('retry'),
      ticks: backoff,
    }),
    within<Server>('all neighbours are probed in every period', {
      appliesTo: atServer,
      pending: ({ overlay }) => overlay.round < horizon.rounds,
      closes: probes,
      ticks: probeTicks,
    }),
    notBefore<Server>('neighbours are probed once in a period', {
      opens: probes,
      forbids: probes,
      ticks: probeTicks,
    }),
    linkCosts(settings),
    uniqueNames,
  ];
}
