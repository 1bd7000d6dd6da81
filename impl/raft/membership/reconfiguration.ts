/**
 * The points at which a server runs the leader's side of membership changes. impl/raft-reconfig
 * implements them.
 */
import type { NodeId } from '../../protocol.ts';
import type { Opaque, SessionRequest } from '../command.ts';
import type { NamedStep } from '../node/named-step.ts';
import type { Server } from '../server.ts';

export interface Reconfiguration {
  /** Whether an operation goes to `request` instead of straight into the log. */
  isChange(operation: Opaque): boolean;
  /** The leader has received a new request of a client with a session. */
  request(server: Server, request: SessionRequest): readonly NamedStep[];
  /** The leader has received a PreVoteRequest. */
  preVote(server: Server, candidate: NodeId): readonly NamedStep[];
  /**
   * The leader has passed CheckQuorum, which it runs once in each election timeout. `recentActive`
   * is not yet reset.
   */
  endRound(server: Server): readonly NamedStep[];
  /** The leader's next step that needs no input, if there is one. */
  followUp(server: Server): readonly NamedStep[];
}
