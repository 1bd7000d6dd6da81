/**
 * The mapping from impl/multi-paxos to specs/multi-paxos/MultiPaxos.tla. Promises, votes and logs
 * are read from the durable records, so a crash changes nothing. Servers are numbered by their
 * position, and commands in the order of their first request.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  stutter,
  type World,
} from 'lockstep/model';
import type { Message, MessageOf, ServerRecord } from '../../impl/multi-paxos/message.ts';
import type { Server } from '../../impl/multi-paxos/server.ts';
import type { Command, Request } from '../../impl/multi-paxos/store.ts';
import { cachedBySent } from '../lib/cached.ts';

const spec = defineSignature({
  module: 'MultiPaxos',
  variables: ['submitted', 'begun', 'promised', 'votes', 'log'],
  actions: {
    Submit: [],
    Campaign: ['b'],
    Promise: ['s', 'b'],
    Lead: ['b'],
    Propose: ['s', 'command'],
    Accept: ['s', 'b', 'slot'],
    Commit: ['s'],
    Learn: ['s'],
  },
});
type SpecAction = ActionOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const durable = serversOf(world).map((server) => durableOf(world, server));
    const { requests, begun } = sentIn(world);
    return {
      submitted: requests.length,
      begun,
      promised: durable.map(({ promised }) => promised),
      votes: serversOf(world).map((server) => votesOf(world, server)),
      log: durable.map(({ numbers }) => numbers),
    };
  },
  actions: { call: named, deliver: named, timer: named, crash: stutter, restart: stutter },
});

function serversOf({ protocol: { nodes, clients } }: World): readonly NodeId[] {
  return nodes.filter((node) => !clients.includes(node));
}

/** The state of a server that is up. */
export function serverOf({ nodes }: World, server: NodeId): Server {
  return nodes.get(server)?.state as Server;
}

const recordsOf = ({ nodes }: World, server: NodeId): readonly ServerRecord[] =>
  (nodes.get(server)?.records ?? []) as readonly ServerRecord[];

interface Sent {
  readonly requests: readonly string[];
  readonly begun: ReadonlySet<number>;
  readonly accepted: readonly MessageOf<'Accepted'>[];
}

const nameOf = ({ client, number }: Request): string => `${client} ${number}`;

const sentIn = cachedBySent(({ network: { everSent } }: World): Sent => {
  const messages = everSent as readonly Message[];
  const names = messages.flatMap((one) => (one.type === 'Request' ? [nameOf(one.request)] : []));
  const ballots = messages.flatMap((one) => (one.type === 'Prepare' ? [one.ballot] : []));
  return {
    requests: [...new Set(names)],
    begun: new Set(ballots),
    accepted: messages.filter((one) => one.type === 'Accepted'),
  };
});

function numberOf(world: World, command: Command): number {
  return command === null ? 0 : sentIn(world).requests.indexOf(nameOf(command)) + 1;
}

/** The command that some server has recorded as chosen for a slot. A snapshot stands for these. */
function recordedAt(world: World, slot: number): Command {
  for (const record of serversOf(world).flatMap((server) => recordsOf(world, server))) {
    if (record.type !== 'commands' || record.through < slot) continue;
    const command = record.commands.at(slot - record.through - 1);
    if (command !== undefined) return command;
  }
  return null;
}

interface Vote {
  readonly slot: number;
  readonly ballot: number;
  readonly command: number;
}

interface Durable {
  readonly promised: number;
  readonly votes: ReadonlySet<Vote>;
  readonly log: readonly Command[];
  /** The log as the specification has it. */
  readonly numbers: readonly number[];
}

const durableCache = new WeakMap<object, Durable>();

/** The simulator never compacts a node's records, so they hold every vote that it has written. */
export function durableOf(world: World, server: NodeId): Durable {
  const records = recordsOf(world, server);
  const known = durableCache.get(records);
  if (known !== undefined) return known;
  let promised = 0;
  const votes = new Set<Vote>();
  const log: Command[] = [];
  for (const record of records) {
    if (record.type === 'promise') {
      promised = record.ballot;
      for (const vote of record.votes)
        votes.add({ ...vote, command: numberOf(world, vote.command) });
    }
    if (record.type === 'commands') log.push(...record.commands);
    if (record.type !== 'snapshot') continue;
    while (log.length < record.through) log.push(recordedAt(world, log.length + 1));
  }
  const durable = { promised, votes, log, numbers: log.map((command) => numberOf(world, command)) };
  durableCache.set(records, durable);
  return durable;
}

function includes(votes: Iterable<Vote>, { slot, ballot }: Omit<Vote, 'command'>): boolean {
  for (const vote of votes) if (vote.slot === slot && vote.ballot === ballot) return true;
  return false;
}

/** A vote in a slot that the server has applied has no record, and shows only in `Accepted`. */
function votesOf(world: World, server: NodeId): ReadonlySet<Vote> {
  const { votes, log } = durableOf(world, server);
  const unrecorded = sentIn(world).accepted.flatMap(({ source, slot, ballot }) => {
    if (source !== server || slot > log.length || includes(votes, { slot, ballot })) return [];
    const servers = serversOf(world);
    const proposals = durableOf(world, servers[(ballot - 1) % servers.length] as NodeId).votes;
    return [...proposals].filter((vote) => vote.slot === slot && vote.ballot === ballot);
  });
  return unrecorded.length === 0 ? votes : new Set([...votes, ...unrecorded]);
}

/** A step is the actions of its records, in their order. Only Submit and Campaign write none. */
function named(step: MappingContext): readonly SpecAction[] {
  const { before, after, node } = step;
  if (sentIn(after).requests.length > sentIn(before).requests.length) return [['Submit']];
  const self = serversOf(before).indexOf(node) + 1;
  if (self === 0) return [];
  const campaigns = [...sentIn(after).begun].filter((ballot) => !sentIn(before).begun.has(ballot));
  return [
    ...campaigns.map((ballot): SpecAction => ['Campaign', ballot]),
    ...actionsOfRecords(step, self),
    ...lateAccept(step, self),
  ];
}

/** `self` is the number of the server in the specification. */
function actionsOfRecords(step: MappingContext, self: number): readonly SpecAction[] {
  const { before, after, node, event, effects } = step;
  const serverCount = serversOf(before).length;
  const isCounting = event.type === 'deliver' && event.message.type === 'Accepted';
  const actions: SpecAction[] = [];
  let { promised, applied } = serverOf(before, node);
  for (const effect of effects) {
    if (effect.kind !== 'persist') continue;
    const record = effect.record as ServerRecord;
    if (record.type === 'commands' || record.type === 'snapshot') {
      for (; applied < record.through; applied++)
        actions.push([isCounting ? 'Commit' : 'Learn', self]);
    }
    if (record.type !== 'promise') continue;
    const { ballot, votes } = record;
    const [vote] = votes;
    const isOwnBallot = (ballot - 1) % serverCount === self - 1;
    if (isOwnBallot && ballot > promised) actions.push(['Lead', ballot]);
    else if (vote === undefined) actions.push(['Promise', self, ballot]);
    else if (isOwnBallot) actions.push(['Propose', self, numberOf(after, vote.command)]);
    else actions.push(['Accept', self, ballot, vote.slot]);
    promised = ballot;
  }
  return actions;
}

/** A server accepts a proposal for a slot that it has already applied without writing a vote. */
function lateAccept(step: MappingContext, self: number): readonly SpecAction[] {
  const { before, after, node, event } = step;
  if (event.type !== 'deliver' || event.message.type !== 'Accept') return [];
  const proposal = event.message as MessageOf<'Accept'>;
  if (proposal.slot > serverOf(before, node).applied) return [];
  const isNew =
    includes(votesOf(after, node), proposal) && !includes(votesOf(before, node), proposal);
  return isNew ? [['Accept', self, proposal.ballot, proposal.slot]] : [];
}
