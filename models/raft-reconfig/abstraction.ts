/**
 * From a world to the state of RaftReconfig.tla. Votes and acknowledgements are read from the
 * messages ever sent.
 */
import {
  crashDisk,
  type Disk,
  filesOf,
  type NodeId,
  type NodeWorld,
  type World,
} from 'lockstep/model';
import type { Configuration } from '../../impl/raft/command.ts';
import type { Message } from '../../impl/raft/message.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { follower, type Server } from '../../impl/raft/server.ts';
import { lastState, recover } from '../../impl/raft/storage/storage.ts';
import { remembered } from '../lib/cached.ts';
import { durableServer, type Fact } from './history.ts';
import { optionsOf } from './scopes.ts';

type Ledger = ReadonlyMap<number, { readonly log: readonly unknown[]; readonly commit: number }>;

export function abstraction(world: World) {
  const { servers } = optionsOf(world);
  const ledger = ledgerOf(servers.map((name) => factsOf(world, name)));
  const states = servers.map((name) => serverOf(world, name));
  const each = (pick: (server: Server) => unknown) =>
    new Map(states.map((server) => [server.self, pick(server)]));
  return {
    currentTerm: each(({ currentTerm }) => currentTerm),
    votedFor: each(({ votedFor }) => votedFor ?? 'Nil'),
    role: each((server) => (isDown(world, server.self) ? 'Down' : roleOf(server))),
    votes: each((server) => votesFor(world, server)),
    log: each((server) => logOf(server, ledger)),
    configuration: each(({ configuration }) => configurationOf(configuration)),
    matchIndex: each((server) => acknowledged(world, server)),
    ledger,
  };
}

/** A PreVote changes nothing that the specification has. */
export function roleOf({ role }: Server): string {
  return role === 'PreCandidate' ? 'Follower' : role;
}

/** A server counts as down until what it has read from its disk is durable. */
export function isDown({ nodes }: World, name: NodeId): boolean {
  const node = nodes.get(name)?.state as Node | undefined;
  return node === undefined || (!node.isNew && node.checkpoint?.why === 'start');
}

/** A server that is down has what a power failure would leave on its disk. */
export function serverOf(world: World, self: NodeId): Server {
  const { state, disk } = world.nodes.get(self) as NodeWorld;
  if (!isDown(world, self)) return durableServer(state as Node);
  const { servers, voters, log } = optionsOf(world);
  const durable = remembered(onDisk, disk, () => lastState(recover(log, filesOf(crashDisk(disk)))));
  return follower({ self, servers, voters }, durable);
}
const onDisk = new WeakMap<Disk, ReturnType<typeof lastState>>();

function factsOf({ nodes }: World, name: NodeId): readonly Fact[] {
  return (nodes.get(name) as NodeWorld).records as readonly Fact[];
}

function votesFor({ network }: World, { self, role, currentTerm }: Server): ReadonlySet<NodeId> {
  if (role !== 'Candidate') return noVotes;
  const granted = (network.everSent as readonly Message[]).filter(
    (one) =>
      one.type === 'RequestVoteResponse' &&
      one.voteGranted &&
      one.dest === self &&
      one.term === currentTerm,
  );
  return new Set([self, ...granted.map(({ source }) => source)]);
}
const noVotes = new Set<NodeId>();

function acknowledged(world: World, { self, servers, role, currentTerm }: Server) {
  const zeros = remembered(noMatches, servers, () => new Map(servers.map((peer) => [peer, 0])));
  if (role !== 'Leader') return zeros;
  const indexes = new Map(zeros);
  const raise = (peer: NodeId, index: number) =>
    indexes.set(peer, Math.max(indexes.get(peer) ?? 0, index));
  for (const one of world.network.everSent as readonly Message[])
    if (one.dest === self && 'matchIndex' in one && one.term === currentTerm)
      raise(one.source, one.matchIndex);
  for (const peer of servers)
    for (const { type, term, index } of factsOf(world, peer))
      if (type === 'installed' && term === currentTerm) raise(peer, index);
  return indexes;
}
const noMatches = new WeakMap<object, Map<NodeId, number>>();

/** The entries that the snapshot covers are those of the leader that wrote the last of them. */
function logOf({ snapshot, log }: Server, ledger: Ledger): readonly unknown[] {
  const covered = ledger.get(snapshot.term)?.log.slice(0, snapshot.index) ?? [];
  return [...covered, ...log.map((entry) => remembered(images, entry, () => entryOf(entry)))];
}

function entryOf({ term, configuration }: { term: number; configuration?: Configuration | null }) {
  return { term, configuration: configuration ? configurationOf(configuration) : 'Nil' };
}

function configurationOf(configuration: Configuration): unknown {
  const { voters, learners, outgoing } = configuration;
  return remembered(images, configuration, () => ({
    voters: new Set(voters),
    learners: new Set(learners),
    outgoing: new Set(outgoing),
  }));
}

/** Most events add no fact, so the last result is kept. */
let last: { readonly facts: readonly (readonly Fact[])[]; readonly ledger: Ledger } | undefined;

function ledgerOf(facts: readonly (readonly Fact[])[]): Ledger {
  if (last?.facts.length === facts.length && last.facts.every((own, at) => own === facts[at]))
    return last.ledger;
  const ledger = new Map<number, { log: readonly unknown[]; commit: number }>();
  for (const fact of facts
    .flat()
    .sort((one, other) => one.term - other.term || one.index - other.index)) {
    const { log = [], commit = 0 } = ledger.get(fact.term) ?? {};
    if (fact.type === 'committed') ledger.set(fact.term, { log, commit: fact.index });
    if (fact.type !== 'appended' || fact.index <= log.length) continue;
    const before = ledger.get(fact.previousTerm)?.log.slice(0, fact.index - 1) ?? [];
    ledger.set(fact.term, {
      log: [...before, remembered(images, fact, () => entryOf(fact))],
      commit,
    });
  }
  last = { facts, ledger };
  return ledger;
}

/** The engine converts only objects that it has not seen before. */
const images = new WeakMap<object, unknown>();
