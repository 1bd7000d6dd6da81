/** The moves of the scenarios of Paxos Commit. */
import type { Event, Move, NodeId } from 'lockstep/model';
import type { LastProposal, Message, Vote } from '../../impl/paxos-commit/message.ts';

export const call = (node: NodeId, type: string): Event => ({
  type: 'call',
  node,
  operation: { type },
});
export const deliver = (message: Message): Event => ({ type: 'deliver', message });

export const acceptors = ['acc1', 'acc2', 'acc3'];
export const leaders = ['leader1', 'leader2'];
export const rms = ['rm1', 'rm2'];
export const none = { ballot: -1, vote: 'none' } as const;

/** Every message of these types that is in flight is lost. */
export const lose =
  (...types: readonly string[]): Move =>
  ({ network }) =>
    network.inFlight
      .filter(({ type }) => types.includes(type))
      .map((message) => ({ type: 'drop', message }));

/** The client asks, and the leader asks the participants. */
export const requested = [
  call('client', 'commit'),
  deliver({ type: 'Request', source: 'client', dest: 'leader1' }),
];

export const prepare = (rm: NodeId): Event =>
  deliver({ type: 'Prepare', source: 'leader1', dest: rm });

interface Instance {
  readonly rm: NodeId;
  readonly ballot: number;
}

export const propose = (
  source: NodeId,
  dest: NodeId,
  { rm, ballot }: Instance,
  vote: Vote,
): Event => deliver({ type: 'Phase2a', source, dest, rm, ballot, vote });

/** Ballot 0 is the participant's own. */
export const vote = (rm: NodeId, dest: NodeId): Event =>
  propose(rm, dest, { rm, ballot: 0 }, 'prepared');

export const accepted = (source: NodeId, dest: NodeId, { rm, ballot }: Instance, of: Vote): Event =>
  deliver({ type: 'Phase2b', source, dest, rm, ballot, vote: of });

export const join = (leader: NodeId, acceptor: NodeId, { rm, ballot }: Instance): Event =>
  deliver({ type: 'Phase1a', source: leader, dest: acceptor, rm, ballot });

export const joined = (
  acceptor: NodeId,
  leader: NodeId,
  { rm, ballot }: Instance,
  last: LastProposal,
): Event => deliver({ type: 'Phase1b', source: acceptor, dest: leader, rm, ballot, last });
