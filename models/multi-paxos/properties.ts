/**
 * Properties of what MultiPaxos.tla leaves out: the state machine, bounded memory, the leader's
 * stability, and timeouts.
 */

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
import type { Message } from '../../impl/multi-paxos/message.ts';
import type { MultiPaxosOptions } from '../../impl/multi-paxos/multi-paxos.ts';
import { peersOf, type Server } from '../../impl/multi-paxos/server.ts';
import { type Command, execute } from '../../impl/multi-paxos/store.ts';
import { isTimer, messageReaders, persistsFirst } from '../lib/step-io.ts';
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

const storeMatchesLog = stepProperty<Server>(
  'the store is the result of the chosen log, and a request that is chosen again would not change it',
  ({ before, after }) => before.store !== after.store || before.applied !== after.applied,
  ({ after: { store, applied }, world, node }) => {
    const { log } = durableOf(world, node);
    const actual = [[...store.values].sort(), [...store.sessions].sort()];
    const isIdempotent = log.slice(-3).every((command) => sameData(execute(store, command), store));
    return applied === log.length && sameData(actual, storeOf(log)) && isIdempotent;
  },
);

const replyIn = (step: NodeStep) => received(step, 'Accepted') ?? received(step, 'Alive');

export const localStepProperties: readonly StepProperty[] = [
  // A chosen command may be written after a message, because it can be learned again.
  stepProperty<Server>(
    'a promise or vote is durable before it is reported',
    (step) => sent(step, 'Promise', 'Accept', 'Accepted').length > 0,
    (step) => step.effects.every(({ kind }) => kind !== 'persist') || persistsFirst(step),
  ),
  stepProperty<Server>(
    'a server keeps each vote until it applies that slot',
    ({ before, after }) => before.votes !== after.votes,
    ({ before, after }) =>
      [...before.votes.keys()].every((slot) => slot <= after.applied || after.votes.has(slot)),
  ),
  stepProperty<Server>(
    'a new leader proposes the command of the highest ballot that its quorum has voted in',
    ({ before, after }) => !isLeader(before) && isLeader(after),
    (step) => {
      const { role, votes } = step.before;
      const promises = [
        ...('promises' in role ? role.promises.values() : []),
        received(step, 'Promise'),
      ];
      const known = [...votes.values(), ...promises.flatMap((one) => one?.votes ?? [])];
      known.sort((one, other) => other.ballot - one.ballot);
      return sent(step, 'Accept').every(({ slot, command }) =>
        sameData(command, known.find((vote) => vote.slot === slot)?.command ?? command),
      );
    },
  ),
  stepProperty<Server>(
    'a server with a live leader makes no promise',
    (step) => sent(step, 'Promise').length > 0,
    ({ before }) => !hasLeader(before),
  ),
  stepProperty<Server>(
    'a request is answered only after it has gone through the log',
    (step) => sent(step, 'Reply').length > 0,
    (step) =>
      sent(step, 'Reply').every(
        ({ dest, number }) => number <= (step.after.store.sessions.get(dest)?.number ?? 0),
      ),
  ),
  stepProperty<Server>(
    'a leader counts no reply to another ballot',
    (step) => isLeader(step.before) && replyIn(step) !== undefined,
    (step) =>
      replyIn(step)?.ballot === step.before.promised || sameData(step.before.role, step.after.role),
  ),
  stepProperty<Server>(
    'a snapshot is sent only to a peer that the retained commands cannot help',
    (step) => sent(step, 'Promise', 'CatchUp').length > 0,
    (step) => {
      const peerApplied = (received(step, 'Prepare') ?? received(step, 'Alive'))?.applied ?? 0;
      const needsSnapshot = peerApplied + step.before.log.size < step.before.applied;
      return sent(step, 'Promise', 'CatchUp').every(
        ({ prefix }) => prefix.type !== 'snapshot' || needsSnapshot,
      );
    },
  ),
];

const promiseIsDurable = stepProperty<Server>(
  'a server answers a leader only in the ballot that it has promised on disk',
  (step) => sent(step, 'Accepted', 'Alive').length > 0,
  (step) =>
    sent(step, 'Accepted', 'Alive').every(
      ({ ballot }) => ballot === durableOf(step.world, step.node).promised,
    ),
);

/** The last two read all records, which the soak does not keep. */
export const stepProperties: readonly StepProperty[] = [
  ...localStepProperties,
  storeMatchesLog,
  promiseIsDurable,
];

export type Timeouts = Required<
  Pick<MultiPaxosOptions, 'heartbeatTicks' | 'electionTicks' | 'retryTicks'>
>;

const isFollowing = (state: Server | undefined): boolean =>
  state?.role.type === 'follower' && state.role.leader !== null;
const receivesFromLeader = (step: TimedStep<Server>): boolean =>
  ((received(step, 'Accept') ?? received(step, 'Heartbeat'))?.ballot ?? -1) >=
  (step.before?.promised ?? 0);
const campaigns = (step: TimedStep<Server>): boolean => sent(step, 'Prepare').length > 0;

export function timed({ heartbeatTicks, electionTicks }: Timeouts): readonly TimedProperty[] {
  const openSlots = (server: Server) => (isLeader(server) ? [...server.votes.keys()] : []);
  const rule = { appliesTo: isServer };
  return [
    within<Server>('a leader sends each follower a heartbeat or a proposal in every interval', {
      ...rule,
      pending: (server) => (isLeader(server) ? peersOf(server) : []),
      closes: (step) => sent(step, 'Heartbeat', 'Accept').map(({ dest }) => dest),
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
      closes: (step) => sent(step, 'Accept').map(({ slot }) => slot),
      ticks: 2 * heartbeatTicks,
    }),
    within<Server>('a follower gives up a silent leader within electionTicks', {
      ...rule,
      pending: isFollowing,
      closes: receivesFromLeader,
      ticks: electionTicks,
    }),
    notBefore<Server>('a follower keeps its leader for electionTicks', {
      ...rule,
      opens: receivesFromLeader,
      forbids: (step) => isTimer(step, 'election') && isFollowing(step.before),
      ticks: electionTicks,
    }),
    within<Server>('a leader that hears no follower steps down within twice electionTicks', {
      ...rule,
      pending: isLeader,
      closes: ({ event, before }) =>
        event.type === 'deliver' && before?.setting.servers.includes(event.message.source) === true,
      ticks: 2 * electionTicks,
    }),
    within<Server>('a server without a leader campaigns, whatever its rivals do', {
      ...rule,
      pending: (server) => !hasLeader(server),
      closes: campaigns,
      ticks: ({ setting }) => (2 + setting.servers.length) * electionTicks,
    }),
  ];
}
