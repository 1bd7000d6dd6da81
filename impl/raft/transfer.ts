/**
 * Leadership transfer (thesis, section 3.10): an operator tells the leader to hand over to another server, say before it is
 * shut down. The leader takes no more requests, answers those that it has, and tells the other server to stand for election
 * at once. If it still leads after an election timeout, it goes on (`checkQuorum` in reaction.ts). Functions that the
 * specification has are the actions of specs/raft/RaftElection.tla.
 */
import { send } from '../lib/effects.ts';
import type { Actions, NodeId } from '../protocol.ts';
import { stand } from './election.ts';
import { mayCampaign } from './membership/configuration.ts';
import type { TimeoutNowRequest } from './message.ts';
import { type NamedStep, named } from './named-step.ts';
import { electionTicks, lastIndex, type Server, type ServerStep } from './server.ts';

/** What an operator tells the leader. */
export interface Transfer {
  readonly type: 'transfer';
  readonly target: NodeId;
}

export interface TransferInputs {
  TransferLeadership: { readonly peer: NodeId };
  HandleTimeoutNowRequest: { readonly message: TimeoutNowRequest };
}

/** Undefined: this server does not lead, or the target is not another voter. */
function beginTransfer(server: Server, { target }: Transfer): ServerStep | undefined {
  if (server.role !== 'Leader') return undefined;
  if (target === server.self || !server.configuration.voters.includes(target)) return undefined;
  return {
    state: { ...server, transferee: target },
    effects: [{ kind: 'setTimer', timer: 'quorum', ticks: electionTicks }],
  };
}

/** Every request that the leader has taken is answered. */
function hasAnsweredAll(server: Server): boolean {
  return server.applied === lastIndex(server) && server.reads.length === 0;
}

/** The peer has the whole log, or else it could not win.
 *  @spec RaftElection!TransferLeadership */
export function transferLeadership(
  server: Server,
  { peer }: TransferInputs['TransferLeadership'],
): ServerStep | undefined {
  if (server.role !== 'Leader') return undefined;
  if (server.matchIndex[peer] !== lastIndex(server)) return undefined;
  const { self: source, currentTerm: term } = server;
  return {
    state: server,
    effects: [send({ type: 'TimeoutNowRequest', source, dest: peer, term })],
  };
}

/** The leader wants the election, so nobody is asked first. A copy of the message comes too late: the term is over.
 *  @spec RaftElection!HandleTimeoutNowRequest */
export function handleTimeoutNowRequest(
  server: Server,
  { message }: TransferInputs['HandleTimeoutNowRequest'],
): ServerStep | undefined {
  if (message.term !== server.currentTerm) return undefined;
  if (!mayCampaign(server)) return undefined;
  return stand(server, { transfer: true });
}

/** What comes of an operator's order. */
export function obey(server: Server, order: Transfer): readonly NamedStep[] {
  return named(null, beginTransfer(server, order)).flatMap((begun) => [
    begun,
    ...handOver(begun.state),
  ]);
}

/** Tried again at each answer of the successor, heartbeats too: the message may have been lost. */
export function handOver(server: Server): readonly NamedStep[] {
  const { self, transferee: peer } = server;
  if (peer === null || !hasAnsweredAll(server)) return [];
  return named(['TransferLeadership', self, peer], transferLeadership(server, { peer }));
}

export const transferActions = { transferLeadership, handleTimeoutNowRequest } satisfies Actions<
  TransferInputs,
  Server
>;
