/**
 * Leadership transfer (thesis, section 3.10), for example before the leader is shut down. The
 * leader stops accepting requests, answers the open ones, and sends the target TimeoutNow. If it
 * still leads after an election timeout, it aborts the transfer (`checkQuorum` in reaction.ts).
 * Each tagged function is the action of specs/raft/RaftElection.tla of its name.
 */
import { send } from '../lib/effects.ts';
import type { Actions, NodeId } from '../protocol.ts';
import { becomeCandidate } from './election.ts';
import { mayCampaign } from './membership/configuration.ts';
import type { TimeoutNowRequest } from './message.ts';
import { type NamedStep, named } from './node/named-step.ts';
import { electionTicks, lastIndex, type Server, type ServerStep } from './server.ts';

/** The operator's command. */
export interface Transfer {
  readonly type: 'transfer';
  readonly target: NodeId;
}

export interface TransferInputs {
  TransferLeadership: { readonly peer: NodeId };
  HandleTimeoutNowRequest: { readonly message: TimeoutNowRequest };
}

/**
 * Undefined: this server does not lead, or the target is not a voter. A transfer to the leader
 * itself aborts the open one.
 */
function beginTransfer(server: Server, { target }: Transfer): ServerStep | undefined {
  if (server.role !== 'Leader') return undefined;
  if (!server.configuration.voters.includes(target)) return undefined;
  if (target === server.self)
    return server.transferee === null
      ? undefined
      : { state: { ...server, transferee: null }, effects: [] };
  // The timer is also that of CheckQuorum, so an operator's retries must not postpone it.
  if (target === server.transferee) return { state: server, effects: [] };
  return {
    state: { ...server, transferee: target },
    effects: [{ kind: 'setTimer', timer: 'quorum', ticks: electionTicks }],
  };
}

/** The leader has answered every request that it has accepted. */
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

/**
 * The target campaigns at once, without a PreVote. A duplicate of the message has an old term, and
 * is ignored.
 * @spec RaftElection!HandleTimeoutNowRequest
 */
export function handleTimeoutNowRequest(
  server: Server,
  { message }: TransferInputs['HandleTimeoutNowRequest'],
): ServerStep | undefined {
  if (message.term !== server.currentTerm) return undefined;
  if (!mayCampaign(server)) return undefined;
  return becomeCandidate(server, { transfer: true });
}

/** The steps for an operator's request to transfer leadership. */
export function handleTransfer(server: Server, transfer: Transfer): readonly NamedStep[] {
  return named(null, beginTransfer(server, transfer)).flatMap((begun) => [
    begun,
    ...sendTimeoutNow(begun.state),
  ]);
}

/**
 * Sends TimeoutNow. It is repeated at each response of the target, because the message may be lost.
 */
export function sendTimeoutNow(server: Server): readonly NamedStep[] {
  const { self, transferee: peer } = server;
  if (peer === null || !hasAnsweredAll(server)) return [];
  return named(['TransferLeadership', self, peer], transferLeadership(server, { peer }));
}

export const transferActions = { transferLeadership, handleTimeoutNowRequest } satisfies Actions<
  TransferInputs,
  Server
>;
