/**
 * Requirements that the specification leaves out: which requests get a reply, where clients send
 * them, and timeouts.
 */
import {
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/chain-replication/client.ts';
import type { Master } from '../../impl/chain-replication/master.ts';
import type { Message } from '../../impl/chain-replication/message.ts';
import type { Server } from '../../impl/chain-replication/server.ts';
import { messageReaders } from '../lib/step-io.ts';

/** The longest intervals between retransmissions. */
export const retryTicks = 8;
export const announceTicks = 10;
export const registerTicks = 20;

const { received, sent } = messageReaders<Message>();
const isServer = (state: object): boolean => 'hist' in state;
const isMaster = (state: object): boolean => 'joining' in state;
const isClient = (state: object): boolean => 'retries' in state;
const hasCaughtUp = ({ role }: Server): boolean => role === 'Member' || role === 'Tail';

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Server>(
    'no query is dropped by the tail or a joining server, and no read by any server of the chain',
    (step) => ['get', 'read'].includes(received(step, 'Request')?.request.operation.type ?? ''),
    (step) => {
      const { role, view, self } = step.before;
      const isRead = received(step, 'Request')?.request.operation.type === 'read';
      const canRelay = role === 'Joining' && view.chain.indexOf(self) > 0;
      const mustServe = role === 'Tail' || canRelay || (role === 'Member' && isRead);
      return (
        !mustServe || sent(step, 'QueryReply', 'ReadReply', 'VersionQuery', 'Request').length > 0
      );
    },
  ),
  stepProperty<Server>(
    'a server reports that it has caught up only if it has',
    (step) => sent(step, 'CaughtUp').length > 0,
    ({ after }) => hasCaughtUp(after),
  ),
  stepProperty<Master>(
    'an added server counts as joining until its own incarnation has caught up',
    ({ before }) => isMaster(before),
    (step) => {
      const { config, joining } = step.before;
      const report = received(step, 'CaughtUp');
      const isConfirmed = (server: string): boolean =>
        (config.chain.includes(server) && !joining.includes(server)) ||
        (report?.source === server && report.incarnation === config.incarnation[server]);
      return step.after.config.chain.every(
        (server) => step.after.joining.includes(server) !== isConfirmed(server),
      );
    },
  ),
  stepProperty<Server>(
    'the tail answers every version query, and any server a retry of the last committed update of a client',
    (step) => isServer(step.before) && step.event.type === 'deliver',
    (step) => {
      if (step.before.role === 'Tail' && received(step, 'VersionQuery'))
        return sent(step, 'VersionReply').length === 1;
      const request = received(step, 'Request')?.request;
      const isRetry =
        request && step.before.store.sessions.get(request.client)?.number === request.number;
      return !isRetry || sent(step, 'UpdateReply').length === 1;
    },
  ),
];

/** The properties of clients that follow the chain, rather than ask every server. */
export const routing: readonly StepProperty[] = [
  stepProperty<Client>(
    'a client keeps the newest configuration that it has received',
    (step) => isClient(step.before) && received(step, 'Configure') !== undefined,
    (step) => {
      const { before, after } = step;
      const config = received(step, 'Configure')?.config ?? before;
      const newest = config.epoch > before.epoch ? config : before;
      return after.epoch === newest.epoch && sameData(after.chain, newest.chain);
    },
  ),
  stepProperty<Client>(
    'a client first sends an update to the head, a get to the tail, and a read to any member',
    ({ event }) => event.type === 'call',
    (step) =>
      sent(step, 'Request').every(({ dest, request: { operation } }) => {
        const { chain } = step.after;
        if (operation.type === 'read') return chain.includes(dest);
        return dest === chain.at(operation.type === 'get' ? -1 : 0);
      }),
  ),
];

export const timed: readonly TimedProperty[] = [
  within<Server>('a spare server registers every 20 ticks', {
    pending: ({ role }) => role === 'Spare',
    closes: (step) => sent(step, 'Register').length > 0,
    ticks: registerTicks,
  }),
  within<Master>(
    'the master repeats a changed chain, a retirement and its probes within 10 ticks',
    {
      appliesTo: isMaster,
      pending: ({ config, clients, leaving, joining }) => [
        ...(config.epoch > 1 ? [...config.chain, ...clients] : []).map(
          (node) => `Configure ${node}`,
        ),
        ...(leaving === null ? [] : [`Retire ${leaving}`]),
        ...joining.map((node) => `Probe ${node}`),
      ],
      closes: (step) =>
        sent(step, 'Configure', 'Retire', 'Probe').map(({ type, dest }) => `${type} ${dest}`),
      ticks: announceTicks,
    },
  ),
  within<Client>('an open request is retried or given up within 8 ticks', {
    appliesTo: isClient,
    pending: ({ open }) => open !== undefined,
    closes: (step) => sent(step, 'Request').length > 0,
    ticks: retryTicks,
  }),
];
