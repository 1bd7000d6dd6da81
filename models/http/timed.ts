/** The timeouts of HTTP. One that fires early fails a request, so they have lower bounds too. */
import { type Keys, notBefore, type TimedProperty, within } from 'lockstep/model';
import type { Client } from '../../impl/http/client.ts';
import type { Tuning } from '../../impl/http/options.ts';
import type { Server, Work } from '../../impl/http/server.ts';
import { isTimer } from '../lib/step-io.ts';
import { sent } from './properties.ts';
import { server } from './scope.ts';

const onServer = (_: unknown, node: string): boolean => node === server;
const onClient = (_: unknown, node: string): boolean => node !== server;

export const nameOf = ({ connection, place, client }: Work): string =>
  `${connection} ${place} ${client}`;

/** Whether a connection still waits for the response of this handler. */
export function isAwaited({ connections }: Server, work: Work): boolean {
  const end = connections.get(work.client);
  return end?.number === work.connection && end.queue[work.place - end.answered - 1] === 'pending';
}

const attemptOf = (client?: Client): Keys => client?.open && `${client.connection} ${client.sent}`;
const handlersOf = ({ work }: Server): Keys => work.map(nameOf);
const idleOf = (state?: Server): readonly string[] =>
  [...(state?.connections ?? [])]
    .filter(([, { queue }]) => queue.length === 0)
    .map(([client, { number, answered }]) => `${client} ${number} ${answered}`);

export function timedOf(tuning: Tuning): readonly TimedProperty[] {
  const attempt = { appliesTo: onClient, pending: attemptOf, ticks: tuning.timeoutTicks };
  const handler = { appliesTo: onServer, pending: handlersOf, ticks: tuning.workTicks };
  const idle = { appliesTo: onServer, pending: idleOf, ticks: tuning.idleTicks };
  return [
    within<Client>('an attempt ends within the request timeout', attempt),
    notBefore<Client>('an attempt does not time out early', {
      ...attempt,
      forbids: ({ event, before }) => event.type === 'timer' && attemptOf(before),
    }),
    within<Server>('a handler finishes within its time', handler),
    within<Server>('an accepted request has a response within the time limit', {
      appliesTo: onServer,
      pending: (state) => state.work.filter((work) => isAwaited(state, work)).map(nameOf),
      ticks: tuning.limitTicks,
    }),
    notBefore<Server>('no handler gets a 500 before the time limit', {
      ...handler,
      forbids: ({ event }) => event.type === 'timer' && /^limit (.*)/.exec(event.timer)?.[1],
      ticks: tuning.limitTicks,
    }),
    within<Server>('an idle connection is closed within the keep-alive timeout', {
      ...idle,
      // A GOAWAY restarts the timeout.
      closes: (step) =>
        idleOf(step.before).filter((key) =>
          sent(step, 'GoAway').some(({ dest }) => key.startsWith(`${dest} `)),
        ),
    }),
    notBefore<Server>('no connection is closed before the keep-alive timeout', {
      ...idle,
      forbids: (step) =>
        isTimer(step, 'idle') &&
        idleOf(step.before).filter((key) => !idleOf(step.after).includes(key)),
    }),
  ];
}
