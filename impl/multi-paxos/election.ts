/**
 * Phase 1, which elects a leader for all slots at once (Lamport, Paxos Made Simple, section 3). Two
 * rules keep the leader stable. A server with a live leader ignores `Prepare`. And a candidate
 * promises its own ballot last, once it has the rest of a majority, so a server that campaigns in
 * vain does not refuse the leader's messages afterwards.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import { cancelTimer, optionalTimer, send, setTimer } from '../lib/effects.ts';
import { isMajority } from '../lib/quorum.ts';
import { andThen, forEachItem, sequence } from '../lib/steps.ts';
import type { NodeId } from '../protocol.ts';
import { commit, heartbeats, proposeAll } from './leader.ts';
import { learn, prefixFor } from './learner.ts';
import type { MessageOf, ServerEffect, Vote } from './message.ts';
import {
  type Candidate,
  type Leader,
  leaderless,
  peersOf,
  type Server,
  type ServerStep,
  write,
} from './server.ts';

/** The wait before a campaign. It differs for each server, so that candidates rarely compete. */
function staggerTicks({ self, setting }: Server): number {
  return Math.ceil(setting.electionTicks / 4) * (setting.servers.indexOf(self) + 1);
}

/** Gives a campaign, the server's own or another one, time to succeed. */
export function awaitLeader(server: Server): ServerEffect {
  return setTimer('election', server.setting.electionTicks + staggerTicks(server));
}

/** A leader that stops leading also stops its heartbeats. */
export function withRole(server: Server, role: Server['role']): ServerStep {
  const effects = server.role.type === 'leader' ? [cancelTimer('heartbeat')] : [];
  return { state: { ...server, role }, effects };
}

/** The server has no leader any more, and will campaign unless another one does so first. */
export function loseLeader(server: Server): ServerStep {
  const { state, effects } = withRole(server, leaderless);
  return { state, effects: [...effects, setTimer('election', staggerTicks(server))] };
}

/**
 * Phase 1a, with the server's lowest ballot above all that it knows. It may repeat a ballot that it
 * has never led.
 *  @spec MultiPaxos!Campaign
 */
export function campaign(server: Server): ServerStep {
  const { self: source, setting, applied } = server;
  const { servers, ballotMax } = setting;
  const highest = Math.max(server.promised, server.outbidBy);
  const own = highest - (highest % servers.length) + servers.indexOf(source) + 1;
  const ballot = own > highest ? own : own + servers.length;
  if (ballot > ballotMax) return { state: server, effects: [awaitLeader(server)] };
  const role: Candidate = { type: 'candidate', ballot, promises: new Map() };
  const prepares = peersOf(server).map((dest) =>
    send({ type: 'Prepare', source, dest, ballot, applied }),
  );
  const step = { state: { ...server, role }, effects: [...prepares, awaitLeader(server)] };
  return andThen<Server, ServerEffect>(step, lead);
}

export function refuse(server: Server, dest: NodeId): ServerStep {
  const { self: source, promised } = server;
  return { state: server, effects: [send({ type: 'Refused', source, dest, promised })] };
}

/**
 * Phase 1b. A repeated `Prepare` is answered again. The server postpones its own campaign only
 * once: rivals that reach no majority may outbid each other for ever.
 * @spec MultiPaxos!Promise
 */
export function promise(server: Server, message: MessageOf<'Prepare'>): ServerStep | undefined {
  const { self: source, role, promised } = server;
  const { source: dest, ballot } = message;
  if (role.type === 'leader' || (role.type === 'follower' && role.leader !== null))
    return undefined;
  if (ballot < promised) return refuse(server, dest);
  const prefix = prefixFor(server, message.applied);
  const votes = [...server.votes.values()];
  const reply = send({ type: 'Promise', source, dest, ballot, prefix, votes });
  if (ballot === promised) return { state: server, effects: [reply] };
  const keepsCampaign = role.type === 'candidate' && role.ballot > ballot;
  const keepsTimer = keepsCampaign || (role.type === 'follower' && role.hasYielded);
  const next: Server = { ...server, role: keepsTimer ? role : { ...leaderless, hasYielded: true } };
  const { state, effects } = write(next, { type: 'promise', ballot, votes: [] });
  return { state, effects: [...effects, reply, ...(keepsTimer ? [] : [awaitLeader(server)])] };
}

export function receivePromise(
  server: Server,
  message: MessageOf<'Promise'>,
): ServerStep | undefined {
  const { role } = server;
  if (role.type !== 'candidate' || role.ballot !== message.ballot) return undefined;
  const promises = withEntry(role.promises, message.source, message);
  return sequence<Server, ServerEffect>({ ...server, role: { ...role, promises } }, [lead]);
}

/**
 * Ends phase 1. The new leader learns the longest chosen prefix of the majority. In each later slot
 * it proposes the command of the highest reported ballot, and a no-op where no server reports a
 * vote.
 * @spec MultiPaxos!Lead
 */
export function lead(server: Server): ServerStep | undefined {
  const { role, setting } = server;
  if (role.type !== 'candidate') return undefined;
  if (!isMajority(role.promises.size + 1, setting.servers.length)) return undefined;
  const promises = [...role.promises.values()];
  const first: ServerStep = { state: server, effects: [] };
  const learned = forEachItem(first, promises, (state, { prefix }) => learn(state, prefix));
  const { applied, votes } = learned.state;
  const latest = latestVotes([...votes.values(), ...promises.flatMap((one) => one.votes)]);
  const last = [...latest.keys()].reduce((most, slot) => Math.max(most, slot), applied);
  const recovered = Array.from({ length: last - applied }, (_, index): Vote => {
    const slot = applied + index + 1;
    return { slot, ballot: role.ballot, command: latest.get(slot)?.command ?? null };
  });
  const leader: Leader = {
    type: 'leader',
    acceptances: new Map(),
    overdue: 0,
    recentlyActive: new Set(),
  };
  const proposed = proposeAll({ ...learned.state, role: leader }, role.ballot, recovered);
  const effects = [
    ...learned.effects,
    ...proposed.effects,
    ...(Number.isFinite(setting.heartbeatTicks) ? heartbeats(proposed.state) : []),
    ...optionalTimer('heartbeat', setting.heartbeatTicks),
    setTimer('election', setting.electionTicks),
  ];
  return andThen<Server, ServerEffect>({ state: proposed.state, effects }, commit);
}

/** The vote with the highest ballot in each slot. */
function latestVotes(votes: readonly Vote[]): ReadonlyMap<number, Vote> {
  const latest = new Map<number, Vote>();
  for (const vote of votes)
    if (vote.ballot > (latest.get(vote.slot)?.ballot ?? 0)) latest.set(vote.slot, vote);
  return latest;
}

/** A leader or candidate that has been outbid steps down. */
export function receiveRefused(
  server: Server,
  { promised }: MessageOf<'Refused'>,
): ServerStep | undefined {
  const { role } = server;
  if (role.type === 'follower') return undefined;
  if (promised <= (role.type === 'leader' ? server.promised : role.ballot)) return undefined;
  return loseLeader({ ...server, outbidBy: promised });
}

/**
 * Handles the timer `election`. A leader steps down unless a majority has answered since the last
 * check, as with etcd's CheckQuorum.
 */
export function electionTimeout(server: Server): ServerStep {
  const { role, setting } = server;
  if (role.type === 'candidate') return campaign(server);
  if (role.type === 'follower') return role.leader === null ? campaign(server) : loseLeader(server);
  if (!isMajority(role.recentlyActive.size + 1, setting.servers.length)) return loseLeader(server);
  return {
    state: { ...server, role: { ...role, recentlyActive: new Set() } },
    effects: [setTimer('election', setting.electionTicks)],
  };
}
