/**
 * The leader's configuration entries (thesis, sections 4.1 and 4.3). Each function is the action of
 * specs/raft-reconfig/RaftReconfig.tla of its name. pending.ts decides which one is due.
 */
import type { NodeId } from '../protocol.ts';
import type { Command, Configuration, SessionRequest } from '../raft/command.ts';
import { configurationOf, isJoint, justRemoved } from '../raft/membership/configuration.ts';
import { lastIndex, type Server, type ServerStep, termAt } from '../raft/server.ts';
import { without } from './change.ts';

interface OneServer {
  readonly peer: NodeId;
  readonly request: SessionRequest;
}

/**
 * The previous configuration is committed, and so is an entry of the leader's own term. Without the
 * second condition, an uncommitted configuration of an earlier leader could still win an election
 * (Ongaro, raft-dev, July 2015).
 */
export function isSettled(server: Server): boolean {
  const { commitIndex, configurationIndex, currentTerm } = server;
  if (configurationIndex > commitIndex) return false;
  return termAt(server, commitIndex) === currentTerm;
}

/** The leader may begin a change. A removed leader only transfers leadership. */
export function mayChange(server: Server): boolean {
  const { self, configuration } = server;
  return isSettled(server) && !isJoint(configuration) && configuration.voters.includes(self);
}

/** The configuration takes effect at once, and decides whether its own entry is committed. */
function appendConfiguration(
  server: Server,
  configuration: Configuration,
  command: Command,
): ServerStep {
  const log = [...server.log, { term: server.currentTerm, command, configuration }];
  const state = { ...server, log, configuration, configurationIndex: lastIndex(server) + 1 };
  const removed = without(justRemoved(state), ...server.leaving);
  return { state: { ...state, leaving: [...server.leaving, ...removed] }, effects: [] };
}

/** @spec RaftReconfig!AddLearner */
export function addLearner(server: Server, { peer, request }: OneServer): ServerStep {
  const { voters, learners } = server.configuration;
  return appendConfiguration(server, configurationOf(voters, [...learners, peer]), request);
}

/** @spec RaftReconfig!PromoteLearner */
export function promoteLearner(server: Server, { peer, request }: OneServer): ServerStep {
  const { voters, learners } = server.configuration;
  const promoted = configurationOf([...voters, peer], without(learners, peer));
  return appendConfiguration(server, promoted, request);
}

/** @spec RaftReconfig!RemoveServer */
export function removeServer(server: Server, { peer, request }: OneServer): ServerStep {
  const { voters, learners } = server.configuration;
  const smaller = configurationOf(without(voters, peer), without(learners, peer));
  return appendConfiguration(server, smaller, request);
}

/**
 * The client is answered only when joint consensus has ended, because the old voters are needed
 * until then.
 * @spec RaftReconfig!EnterJoint
 */
export function enterJoint(
  server: Server,
  { voters, request }: { readonly voters: readonly NodeId[]; readonly request: SessionRequest },
): ServerStep {
  const { voters: outgoing, learners } = server.configuration;
  const joint = { voters, learners: without(learners, ...voters), outgoing, request };
  return appendConfiguration(server, joint, 'NoOp');
}

/**
 * Any leader that finds a committed joint configuration completes the change.
 * @spec RaftReconfig!LeaveJoint
 */
export function leaveJoint(server: Server): ServerStep | undefined {
  const { configuration } = server;
  if (!isJoint(configuration)) return undefined;
  if (!isSettled(server)) return undefined;
  const { voters, learners, request } = configuration;
  return appendConfiguration(server, configurationOf(voters, learners), request as SessionRequest);
}
