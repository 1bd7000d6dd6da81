/** Properties of what the specification leaves out: the store, the routing of requests, the master's bookkeeping, and timers. */
import {
  type NodeInvariant,
  nodeInvariant,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/chain-replication/client.ts';
import type { Master } from '../../impl/chain-replication/master.ts';
import type { Message } from '../../impl/chain-replication/message.ts';
import type { Server } from '../../impl/chain-replication/server.ts';
import type { Value } from '../../impl/lib/key-value.ts';
import { isTimer, messageReaders, outcomeIn } from '../lib/step-io.ts';

/** The timeouts that the README states. */
export const retryTicks = 8;
export const announceTicks = 10;
export const registerTicks = 20;

const { received, sent } = messageReaders<Message>();
const isServer = (state: object): boolean => 'hist' in state;
const isMaster = (state: object): boolean => 'joining' in state;
const isClient = (state: object): boolean => 'retries' in state;
const hasCaughtUp = ({ role }: Server): boolean => role === 'Member' || role === 'Tail';

/** This invariant reads the whole history, so the soak does not check it. */
export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Server>(
    'the store and the deduplication table equal a replay of the history',
    isServer,
    ({ hist, committed, store, latest }) => {
      const versions = new Map<string, { position: number; value: Value }>();
      const sessions = new Map<string, unknown>();
      const numbers = new Map<string, number>();
      for (const [position, { client, number, operation }] of hist) {
        numbers.set(client, number);
        if (position > committed) continue;
        const found = versions.get(operation.key)?.value ?? null;
        const matches = operation.type === 'cas' && operation.from === found;
        const value = operation.type === 'put' ? operation.value : matches ? operation.to : found;
        versions.set(operation.key, { position, value });
        sessions.set(client, {
          number,
          position,
          answer: operation.type === 'put' ? null : matches,
        });
      }
      const sorted = (...maps: ReadonlyMap<string, unknown>[]) =>
        maps.map((map) => [...map].sort());
      return sameData(
        sorted(store.versions, store.sessions, latest),
        sorted(versions, sessions, numbers),
      );
    },
  ),
];

const ofServers = [
  stepProperty<Server>(
    'no query is dropped by the tail or a joining server, and no read by any server of the chain',
    (step) => ['get', 'read'].includes(received(step, 'Request')?.request.operation.type ?? ''),
    (step) => {
      const { role, view, self } = step.before;
      const isRead = received(step, 'Request')?.request.operation.type === 'read';
      if (role === 'Tail') return sent(step, 'QueryReply', 'ReadReply').length === 1;
      if (role === 'Member' && isRead) return sent(step, 'ReadReply', 'VersionQuery').length === 1;
      const predecessor = role === 'Joining' ? view.chain[view.chain.indexOf(self) - 1] : undefined;
      return sent(step, 'Request')[0]?.dest === predecessor;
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
  stepProperty<Server>(
    'a server reports its own incarnation, and that it has caught up exactly when it has',
    (step) => received(step, 'Probe') !== undefined || isTimer(step, 'register'),
    (step) => {
      const reports = sent(step, 'CaughtUp', 'Register');
      const isDue = isTimer(step, 'register') || hasCaughtUp(step.before);
      return (
        reports.length === Number(isDue) &&
        reports.every(({ incarnation }) => incarnation === step.before.incarnation)
      );
    },
  ),
];

const ofMaster = [
  stepProperty<Master>(
    'an added server counts as joining until its own incarnation has caught up',
    ({ before }) => isMaster(before),
    (step) => {
      const { before, after } = step;
      const report = received(step, 'CaughtUp');
      const isConfirmed = (server: string) =>
        report?.source === server && report.incarnation === before.config.incarnation[server];
      const joining = after.config.chain.filter(
        (server) =>
          !before.config.chain.includes(server) ||
          (before.joining.includes(server) && !isConfirmed(server)),
      );
      return sameData(after.joining, joining);
    },
  ),
  stepProperty<Master>(
    'the master repeats its configuration, its retirement and its probes to all that need them',
    (step) => isTimer(step, 'announce'),
    (step) => {
      const { config, clients, leaving, joining } = step.before;
      const dests = (type: Message['type']) => sent(step, type).map(({ dest }) => dest);
      return sameData(
        [dests('Configure'), dests('Retire'), dests('Probe')],
        [
          config.epoch > 1 ? [...config.chain, ...clients] : [],
          leaving === null ? [] : [leaving],
          joining,
        ],
      );
    },
  ),
];

/** The options of the clients that these properties depend on. */
export interface ClientRules {
  readonly attemptsMax: number;
  readonly asks: 'chain' | 'everybody';
}

function ofClients({ attemptsMax, asks }: ClientRules): readonly StepProperty[] {
  const givesUp = stepProperty<Client>(
    'a client gives up after attemptsMax attempts, and then reports an unknown outcome',
    (step) => isTimer(step, 'retry'),
    (step) =>
      step.before.retries + 1 === attemptsMax
        ? outcomeIn(step)?.type === 'info'
        : step.after.retries === step.before.retries + 1 && sent(step, 'Request').length > 0,
  );
  if (asks === 'everybody') return [givesUp];
  return [
    givesUp,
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
}

/** These hold in every scope. */
export const nodeProperties: readonly StepProperty[] = [...ofServers, ...ofMaster];

export function stepProperties(rules: ClientRules): readonly StepProperty[] {
  return [...nodeProperties, ...ofClients(rules)];
}

const fires = (timer: string) => (step: TimedStep<unknown>) => isTimer(step, timer);

/** The kinds of work that a server has, each of which a timer does. */
function workOf({
  role,
  hist,
  forwarded,
  committed,
  announced,
  view,
  self,
}: Server): readonly string[] {
  const position = view.chain.indexOf(self);
  const work = {
    forward: forwarded >= 0 && forwarded < hist.size,
    commit: role === 'Tail' && committed < hist.size,
    acknowledge: position > 0 && announced < committed,
    handOver: role === 'Tail' && position < view.chain.length - 1 && forwarded === hist.size,
  };
  return Object.entries(work).flatMap(([timer, isDue]) => (isDue ? [timer] : []));
}

export const timed: readonly TimedProperty[] = [
  within<Server>('a server forwards, commits, acknowledges and hands over within one tick', {
    appliesTo: isServer,
    pending: workOf,
    closes: ({ event }) => event.type === 'timer' && event.timer,
    ticks: 1,
  }),
  within<Server>('a spare server registers every 20 ticks', {
    pending: ({ role }) => role === 'Spare',
    closes: fires('register'),
    ticks: registerTicks,
  }),
  within<Master>('the master repeats itself every 10 ticks once the chain has changed', {
    appliesTo: isMaster,
    pending: ({ config, leaving }) => config.epoch > 1 || leaving !== null,
    closes: fires('announce'),
    ticks: announceTicks,
  }),
  notBefore('a spare server and the master do not repeat themselves sooner', {
    opens: (step) => isTimer(step, 'announce') || isTimer(step, 'register'),
    forbids: (step) => isTimer(step, 'announce') || isTimer(step, 'register'),
    ticks: (state) => (isMaster(state as object) ? announceTicks : registerTicks),
  }),
  within<Client>('an open request is retried or given up within 8 ticks', {
    appliesTo: isClient,
    pending: ({ open }) => open !== undefined,
    closes: fires('retry'),
    ticks: retryTicks,
  }),
];

/** For the soak, because few short histories on a clock have a retry. */
export const noEarlyRetry: TimedProperty = notBefore<Client>(
  'a request is not retried before 8 ticks',
  {
    appliesTo: isClient,
    opens: (step) => sent(step, 'Request').length > 0,
    forbids: fires('retry'),
    ticks: retryTicks,
  },
);
