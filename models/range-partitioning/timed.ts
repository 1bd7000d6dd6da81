/** The deadline of a move, and the intervals of all timers. The numbers are repeated here, so that a change in the code is noticed. */
import { notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { Client } from '../../impl/range-partitioning/client.ts';
import type { MapService } from '../../impl/range-partitioning/map-service.ts';
import type { Server } from '../../impl/range-partitioning/shards.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer } from '../lib/step-io.ts';
import { isClient, isServer, service } from './projection.ts';
import { sent } from './properties.ts';

export const [retryTicks, copyTicks, tellTicks, fenceTicks] = [5, 5, 10, 50];

export function movingEpochs({ map }: MapService): readonly number[] {
  return map.ranges.filter(({ to }) => to !== null).map(({ epoch }) => epoch);
}

/** The epoch of the timer that fires in this step, if the timer is of this kind. */
const fired =
  (kind: string) =>
  ({ event }: TimedStep): number | false =>
    event.type === 'timer' && event.timer.startsWith(kind) && Number(event.timer.split(' ')[1]);

const unfenced = ({ backlogs, fenced }: Server): readonly number[] =>
  [...backlogs.keys()].filter((epoch) => !fenced.has(epoch));

const atService = { appliesTo: (_: unknown, node: string) => node === service };
const atServer = { appliesTo: (_: unknown, node: string) => isServer(node) };
const atClient = { appliesTo: (_: unknown, node: string) => isClient(node) };

/** A page restarts the retry timer, like a call. */
const [retriedInTime, notRetriedEarly] = [
  within<Client>(`an open request is sent again within ${retryTicks} ticks`, {
    ...atClient,
    pending: ({ open, number }) => open !== undefined && number,
    closes: (step) => sent(step, 'Request', 'Scan').map(({ number }) => number),
    ticks: retryTicks,
  }),
  retriesEvery(retryTicks, isClient)[1] as TimedProperty,
];

export function timed(lookAfter: number): readonly TimedProperty[] {
  return [
    within<MapService>('a move is committed or aborted within giveUpAfter', {
      ...atService,
      pending: movingEpochs,
      ticks: ({ setting }) => setting.giveUpAfter,
    }),
    within<MapService>('the map service announces a move in every period', {
      ...atService,
      pending: movingEpochs,
      closes: (step) => sent(step, 'Map').length > 0 && fired('tell')(step),
      ticks: tellTicks,
    }),
    within<Server>('the owner of a range that moves sends a Copy in every period', {
      ...atServer,
      pending: ({ backlogs }) => backlogs.keys(),
      closes: (step) => sent(step, 'Copy').map(({ epoch }) => epoch),
      ticks: copyTicks,
    }),
    within<Server>('the destination of a move refreshes its map in every period', {
      ...atServer,
      pending: ({ self, map }) =>
        map.ranges.filter(({ to }) => to === self).map(({ epoch }) => epoch),
      closes: (step) => sent(step, 'Look').length > 0 && fired('copy')(step),
      ticks: copyTicks,
    }),
    within<Server>('the owner of a range that moves considers the fence in every period', {
      ...atServer,
      pending: unfenced,
      closes: fired('fence'),
      ticks: fenceTicks,
    }),
    within<Client>('a client without an answer refreshes its map every lookAfter', {
      ...atClient,
      pending: ({ open, number }) => open !== undefined && number,
      closes: (step) =>
        isTimer(step, 'look') && sent(step, 'Look').length > 0 && step.before?.number,
      ticks: lookAfter,
    }),
    retriedInTime,
    notRetriedEarly,
  ];
}

/** The timer of this kind fires neither early in a move, nor soon after it has fired. */
function notEarly<State>(
  kind: string,
  moves: (state: State) => readonly number[],
  rule: { appliesTo: typeof atServer.appliesTo; ticks: number | ((state: State) => number) },
): TimedProperty {
  return notBefore<State>(`the timer "${kind}" of a move does not fire early`, {
    ...rule,
    opens: (step) => {
      const old = step.before === undefined ? [] : moves(step.before);
      const now = step.after === undefined ? [] : moves(step.after);
      return now.filter((epoch) => !old.includes(epoch) || fired(kind)(step) === epoch);
    },
    forbids: fired(kind),
  });
}

/** Short histories seldom decide the lower bounds that are added here, so only the soak checks them. */
export function timedInSoak(lookAfter: number): readonly TimedProperty[] {
  const leaving = ({ backlogs }: Server): readonly number[] => [...backlogs.keys()];
  return [
    ...timed(lookAfter),
    notEarly<MapService>('give-up', movingEpochs, {
      ...atService,
      ticks: ({ setting }) => setting.giveUpAfter,
    }),
    notEarly('tell', movingEpochs, { ...atService, ticks: tellTicks }),
    notEarly('copy', leaving, { ...atServer, ticks: copyTicks }),
    notEarly('fence', unfenced, { ...atServer, ticks: fenceTicks }),
    notBefore<Client>('a client does not refresh its map unasked before lookAfter', {
      ...atClient,
      opens: (step) => step.event.type === 'call' || isTimer(step, 'look'),
      forbids: (step) => isTimer(step, 'look'),
      ticks: lookAfter,
    }),
  ];
}
