/** The retransmission intervals. The numbers are stated here again, so that a change in the code is noticed. */
import { notBefore, type TimedProperty, within } from 'lockstep/model';
import type { RingService } from '../../impl/consistent-hashing/ring-service.ts';
import type { Server } from '../../impl/consistent-hashing/store.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer } from '../lib/step-io.ts';
import { isClient, isServer, service } from './projection.ts';
import { needsData, received, sent, unfinished } from './properties.ts';

export const [retryTicks, fetchTicks, tellTicks] = [5, 5, 10];

export const timed: readonly TimedProperty[] = [
  within<Server>('a server that needs data fetches from each unfinished stream in every period', {
    appliesTo: (_, node) => isServer(node),
    pending: (server) => needsData(server) && unfinished(server),
    closes: (step) => sent(step, 'Fetch').map(({ dest }) => dest),
    ticks: fetchTicks,
  }),
  within<RingService>('the service sends its view to each awaited server in every period', {
    appliesTo: (_, node) => node === service,
    pending: ({ awaited }) => awaited,
    closes: (step) => sent(step, 'View').map(({ dest }) => dest),
    ticks: tellTicks,
  }),
  ...retriesEvery(retryTicks, isClient),
];

/** Short histories seldom decide the properties that are added here, so only the soak checks them. */
export const timedInSoak: readonly TimedProperty[] = [
  ...timed,
  within<RingService>(
    'after a restart, the service sends its view to each server until it is ready',
    {
      appliesTo: (_, node) => node === service,
      opens: ({ event, after }) =>
        event.type === 'restart' && after && after.view.version > 1 && after.setting.servers,
      closes: (step) =>
        sent(step, 'View')
          .map(({ dest }) => dest)
          .concat(received(step, 'Ready')?.source ?? []),
      ticks: tellTicks,
    },
  ),
  notBefore<Server>('a server repeats its Fetch at most once in a period', {
    appliesTo: (_, node) => isServer(node),
    opens: (step) => isTimer(step, 'fetch'),
    forbids: (step) => isTimer(step, 'fetch'),
    ticks: fetchTicks,
  }),
  notBefore<RingService>('the service repeats its view at most once in a period', {
    appliesTo: (_, node) => node === service,
    opens: (step) => isTimer(step, 'tell'),
    forbids: (step) => isTimer(step, 'tell'),
    ticks: tellTicks,
  }),
];
