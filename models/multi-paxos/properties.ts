/** Properties of what MultiPaxos.tla leaves out: the state machine, bounded memory, the leader's stability, and timeouts. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { Answer, Value } from '../../impl/lib/key-value.ts';
import type { Client } from '../../impl/multi-paxos/client.ts';
import type { Message } from '../../impl/multi-paxos/message.ts';
import type { MultiPaxosOptions } from '../../impl/multi-paxos/multi-paxos.ts';
import type { Server } from '../../impl/multi-paxos/server.ts';
import type { Command } from '../../impl/multi-paxos/store.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { durableOf } from './mapping.ts';

const { received, sent } = messageReaders<Message>();

const isServer = (state: object): boolean => 'role' in state;
const isLeader = (state: Server | undefined): boolean => state?.role?.type === 'leader';
const hasLeader = ({ role }: Server): boolean =>
  role?.type === 'leader' || (role?.type === 'follower' && role.leader !== null);
const majorityOf = ({ setting }: Server): number => Math.floor(setting.servers.length / 2) + 1;

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Server>(
    'a server keeps only its last commands, and no vote for an applied slot',
    isServer,
    ({ log, votes, applied, setting }) =>
      [...log.keys()].every((slot) => applied - log.size < slot && slot <= applied) &&
      log.size <= setting.retained &&
      [...votes.keys()].every((slot) => slot > applied),
  ),
  nodeInvariant<Server>(
    "a leader's votes are its own proposals, without a gap",
    isLeader,
    ({ votes, applied, promised, role }) =>
      [...votes.values()].every(
        ({ slot, ballot }) => ballot === promised && slot <= applied + votes.size,
      ) &&
      role.type === 'leader' &&
      [...role.acceptances.keys()].every((slot) => votes.has(slot)),
  ),
  nodeInvariant<Server>('a server waits for no more than a majority', isServer, (server) => {
    const { role, applied } = server;
    if (role.type === 'follower') return true;
    const others = role.type === 'leader' ? role.acceptances.get(applied + 1) : role.promises;
    return (others?.size ?? 0) + 1 < majorityOf(server);
  }),
];

/** The store that a log builds, by the plain definition. */
function storeOf(log: readonly Command[]): unknown {
  const values = new Map<string, Value>();
  const sessions = new Map<string, { number: number; answer: Answer }>();
  for (const command of log) {
    if (command === null || command.number <= (sessions.get(command.client)?.number ?? 0)) continue;
    const { client, number, operation } = command;
    const found = values.get(operation.key) ?? null;
    const matches = operation.type === 'cas' && operation.from === found;
    if (operation.type === 'put') values.set(operation.key, operation.value);
    if (matches) values.set(operation.key, operation.to);
    const answer = { get: found, put: null, cas: matches }[operation.type];
    sessions.set(client, { number, answer });
  }
  return [[...values].filter(([, value]) => value !== null).sort(), [...sessions].sort()];
}

/** It reads the world, so the soak does not check it. */
const storeMatchesLog = stepProperty<Server>(
  'the store is the result of the chosen log, with each request applied once',
  ({ before, after }) => before.store !== after.store || before.applied !== after.applied,
  ({ after: { store, applied }, world, node }) => {
    const { log } = durableOf(world, node);
    const actual = [[...store.values].sort(), [...store.sessions].sort()];
    return applied === log.length && sameData(actual, storeOf(log));
  },
);

/** Few histories report two ballots for one slot, so every election is repeated with such a last promise. */
const highestBallotWins = stepProperty<Server>(
  'a new leader proposes the command of the highest reported ballot, wherever it is reported',
  (step) =>
    received(step, 'Promise') !== undefined && isLeader(step.after) && !isLeader(step.before),
  (step) => {
    const { before, after, world, node } = step;
    const slot = after.applied + after.votes.size + 1;
    const operation = { type: 'get', key: 'x' } as const;
    const voteIn = (ballot: number) => ({
      slot,
      ballot,
      command: { client: node, number: ballot, operation },
    });
    return [
      [1, 2],
      [2, 1],
    ].every(([own = 0, reported = 0]) => {
      const candidate = { ...before, votes: new Map(before.votes).set(slot, voteIn(own)) };
      const promise = { ...received(step, 'Promise'), votes: [voteIn(reported)] };
      const leader: Server | undefined = world.protocol
        .program(node)
        .receive(candidate, promise)?.state;
      return leader?.votes.get(slot)?.command?.number === 2;
    });
  },
);

const fromLeader = (step: Pick<NodeStep, 'event' | 'effects'>) =>
  received(step, 'Accept') ?? received(step, 'Heartbeat');

export const localStepProperties: readonly StepProperty[] = [
  stepProperty<Server>(
    'a promise or vote is durable before it is reported',
    (step) => sent(step, 'Promise', 'Accept', 'Accepted').length > 0,
    (step) => {
      const kinds = step.effects.map(({ kind }) => kind);
      const { promised, votes, applied } = step.after;
      return (
        (!kinds.includes('persist') || kinds.indexOf('persist') < kinds.indexOf('send')) &&
        sent(step, 'Promise').every(
          (reply) =>
            reply.ballot === promised &&
            sameData(reply.votes, [...votes.values()]) &&
            reply.prefix.through === applied,
        ) &&
        sent(step, 'Accept', 'Accepted').every(
          ({ slot, ballot }) =>
            ballot === promised && (slot <= applied || votes.get(slot)?.ballot === ballot),
        )
      );
    },
  ),
  stepProperty<Server>(
    'a server with a live leader ignores Prepare, and any other server answers it',
    (step) => received(step, 'Prepare') !== undefined,
    (step) => hasLeader(step.before) === (sent(step, 'Promise', 'Refused').length === 0),
  ),
  stepProperty<Server>(
    'a server follows a leader unless it has promised a higher ballot, and then it refuses',
    (step) => fromLeader(step) !== undefined,
    (step) => {
      const { ballot, source } = fromLeader(step) ?? { ballot: 0 };
      if (ballot < step.before.promised)
        return step.before === step.after && sent(step, 'Refused').length === 1;
      return (
        sameData(step.after.role, { type: 'follower', leader: source }) &&
        sent(step, 'Accepted', 'Alive').length === 1
      );
    },
  ),
  stepProperty<Server>(
    'a leader steps down exactly when it is outbid, or has not heard from a majority',
    ({ before }) => isLeader(before),
    (step) => {
      const { before, after } = step;
      const rival = received(step, 'Refused')?.promised ?? fromLeader(step)?.ballot ?? 0;
      const active = before.role.type === 'leader' ? before.role.recentlyActive.size : 0;
      const lacksQuorum = isTimer(step, 'election') && active + 1 < majorityOf(before);
      return isLeader(after) !== (rival > before.promised || lacksQuorum);
    },
  ),
  stepProperty<Server>(
    'replies to another ballot and delayed catch-ups do not change a leader or candidate',
    (step) =>
      ['Promise', 'Accepted', 'Alive', 'CatchUp'].some((type) => received(step, type as 'Alive')),
    (step) => {
      const { role, promised } = step.before;
      const reply =
        received(step, 'Promise') ?? received(step, 'Accepted') ?? received(step, 'Alive');
      const own = role.type === 'candidate' ? role.ballot : promised;
      const isCurrent = reply === undefined ? role.type !== 'leader' : reply.ballot === own;
      return isCurrent || step.before === step.after;
    },
  ),
  stepProperty<Server>(
    'a candidate outbids all ballots that it knows, and has not promised its own',
    (step) => sent(step, 'Prepare').length > 0 || received(step, 'Refused') !== undefined,
    (step) => {
      const { before, after } = step;
      const refusal = before.role === after.role ? 0 : (received(step, 'Refused')?.promised ?? 0);
      return (
        after.outbidBy >= refusal &&
        after.promised === before.promised &&
        sent(step, 'Prepare').every(
          ({ ballot }) => ballot > Math.max(before.outbidBy, before.promised),
        )
      );
    },
  ),
  stepProperty<Server>(
    'a snapshot is sent only to a peer that the retained commands cannot help',
    (step) => sent(step, 'Promise', 'CatchUp').length > 0,
    (step) => {
      const peerApplied = (received(step, 'Prepare') ?? received(step, 'Alive'))?.applied ?? 0;
      const needsSnapshot = peerApplied + step.before.log.size < step.before.applied;
      return sent(step, 'Promise', 'CatchUp').every(
        ({ prefix }) => (prefix.type === 'snapshot') === needsSnapshot,
      );
    },
  ),
  stepProperty<Server>(
    'a follower applies its votes of the current ballot as soon as the leader has',
    (step) => sent(step, 'Accepted', 'Alive').length > 0,
    (step) => {
      const { votes, applied, promised } = step.after;
      const isBehind = applied < (fromLeader(step)?.applied ?? 0);
      return (
        !(isBehind && votes.get(applied + 1)?.ballot === promised) &&
        sent(step, 'Alive').every((reply) => reply.isBehind === isBehind)
      );
    },
  ),
  stepProperty<Server>(
    'a leader answers the requests that it commits',
    (step) => received(step, 'Accepted') !== undefined && step.after.applied > step.before.applied,
    (step) =>
      [...step.after.store.sessions].every(
        ([client, { number }]) =>
          step.before.store.sessions.get(client)?.number === number ||
          sent(step, 'Reply').some((reply) => reply.dest === client && reply.number === number),
      ),
  ),
  stepProperty<Client>(
    'a client follows a redirect for its current request, and tries another server after a timeout',
    (step) => received(step, 'Redirect') !== undefined || isTimer(step, 'retry'),
    (step) => {
      const { before, after } = step;
      const redirect = received(step, 'Redirect');
      if (redirect === undefined) return after.server !== before.server;
      const isFollowed = redirect.number === before.number && !before.redirected;
      return after.server === (isFollowed ? redirect.leader : before.server);
    },
  ),
];

const stagger = ({ self, setting }: Server): number =>
  Math.ceil(setting.electionTicks / 4) * (setting.servers.indexOf(self) + 1);

/** The duration to which a step must set the election timer. Undefined if it must leave the timer alone. */
function electionTicksAfter(step: NodeStep<Server>): number | undefined {
  const { before, after } = step;
  const { electionTicks } = after.setting;
  const isTimeout = isTimer(step, 'election');
  if (hasLeader(after)) {
    const isRenewed = isTimeout || !hasLeader(before) || sent(step, 'Accepted', 'Alive').length > 0;
    return isRenewed ? electionTicks : undefined;
  }
  const isOutbid = received(step, 'Refused') !== undefined && before.role !== after.role;
  if (hasLeader(before) || isOutbid) return stagger(after);
  return isTimeout || after.promised > before.promised ? electionTicks + stagger(after) : undefined;
}

const timersMatchRole = stepProperty<Server>(
  'the election timer is set for the role of the server, and only a leader has a heartbeat timer',
  ({ after }) => isServer(after),
  (step) => {
    const { after, effects, world, node } = step;
    const timers = effects.filter((effect) => effect.kind === 'setTimer');
    const ticks = timers.findLast(({ timer }) => timer === 'election')?.ticks;
    const expected = electionTicksAfter(step);
    if (ticks !== expected) return `the election timer is set to ${ticks} instead of ${expected}`;
    const beats = isLeader(after) && Number.isFinite(after.setting.heartbeatTicks);
    return world.nodes.get(node)?.timers.has('heartbeat') === beats;
  },
);

export const stepProperties: readonly StepProperty[] = [
  ...localStepProperties,
  storeMatchesLog,
  highestBallotWins,
  timersMatchRole,
];

export type Timeouts = Required<
  Pick<MultiPaxosOptions, 'heartbeatTicks' | 'electionTicks' | 'retryTicks'>
>;

const isFollowing = (state: Server | undefined): boolean =>
  state?.role.type === 'follower' && state.role.leader !== null;
const receivesFromLeader = (step: TimedStep<Server>): boolean =>
  sent(step, 'Accepted', 'Alive').length > 0;
const sendsHeartbeat = (step: TimedStep<Server>): boolean => sent(step, 'Heartbeat').length > 0;
const campaigns = (step: TimedStep<Server>): boolean => sent(step, 'Prepare').length > 0;

/** For the soak, because few short histories have a second election on a clock. */
export const staggered: TimedProperty = notBefore<Server>(
  'campaigns are staggered by the position of the server',
  {
    appliesTo: isServer,
    opens: (step) =>
      step.after !== undefined && !hasLeader(step.after) && isTimer(step, 'election'),
    forbids: campaigns,
    ticks: stagger,
  },
);

export function timed({
  heartbeatTicks,
  electionTicks,
  retryTicks,
}: Timeouts): readonly TimedProperty[] {
  const openSlots = (server: Server) => (isLeader(server) ? [...server.votes.keys()] : []);
  const rule = { appliesTo: isServer };
  return [
    within<Server>('a leader sends a heartbeat in every interval', {
      ...rule,
      pending: isLeader,
      closes: sendsHeartbeat,
      ticks: heartbeatTicks,
    }),
    notBefore<Server>('a leader sends only one heartbeat in an interval', {
      ...rule,
      opens: sendsHeartbeat,
      forbids: (step) => isTimer(step, 'heartbeat'),
      ticks: heartbeatTicks,
    }),
    within<Server>('a proposal is accepted by a majority or sent again within two intervals', {
      ...rule,
      pending: (server) =>
        openSlots(server).filter(
          (slot) =>
            server.role.type === 'leader' &&
            (server.role.acceptances.get(slot)?.size ?? 0) + 1 < majorityOf(server),
        ),
      closes: (step) =>
        (isTimer(step, 'heartbeat') ? sent(step, 'Accept') : []).map(({ slot }) => slot),
      ticks: 2 * heartbeatTicks,
    }),
    within<Server>('a follower gives up a silent leader within electionTicks', {
      ...rule,
      pending: isFollowing,
      closes: receivesFromLeader,
      ticks: electionTicks,
    }),
    notBefore<Server>(
      'a follower keeps its leader, and a new leader its office, for electionTicks',
      {
        ...rule,
        opens: (step) =>
          receivesFromLeader(step) ||
          (isLeader(step.after) && (!isLeader(step.before) || isTimer(step, 'election'))),
        forbids: (step) =>
          isTimer(step, 'election') && step.before !== undefined && hasLeader(step.before),
        ticks: electionTicks,
      },
    ),
    within<Server>('a leader that hears no follower steps down within twice electionTicks', {
      ...rule,
      pending: isLeader,
      closes: (step) => received(step, 'Alive') !== undefined,
      ticks: 2 * electionTicks,
    }),
    within<Server>('a server without a leader campaigns, unless it has promised a new ballot', {
      ...rule,
      pending: (server) => !hasLeader(server) && `${server.promised} ${server.outbidBy}`,
      closes: (step) => campaigns(step) && `${step.before?.promised} ${step.before?.outbidBy}`,
      ticks: (server) => electionTicks + stagger(server),
    }),
    within<Client>('an open request is sent again within retryTicks', {
      appliesTo: (state) => !isServer(state),
      pending: ({ open }) => open !== undefined,
      closes: (step) => sent(step, 'Request').length > 0,
      ticks: retryTicks,
    }),
    notBefore<Client>('a client gives a server retryTicks to answer', {
      opens: (step) => sent(step, 'Request').length > 0,
      forbids: (step) => isTimer(step, 'retry'),
      ticks: retryTicks,
    }),
  ];
}
