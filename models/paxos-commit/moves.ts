/** The moves of the scenarios of Paxos Commit. */
import { type Event, input, type Move, type NodeId } from 'lockstep/model';
import type { LastProposal, Message, Vote } from '../../impl/paxos-commit/message.ts';

export const call = (node: NodeId, type: string): Event => ({
  type: 'call',
  node,
  operation: { type },
});
/** The node crashes after the first effect of this step. */
export const fatal = (event: Event): Event => ({ ...event, crashAfter: 1 }) as Event;
export const deliver = (message: Message): Event => ({ type: 'deliver', message });

export const acceptors = ['acc1', 'acc2', 'acc3'];
export const leaders = ['leader1', 'leader2'];
export const rms = ['rm1', 'rm2'];
export const none = { ballot: -1, vote: 'none' } as const;

export const refuse = (rm: NodeId): Event => input(rm, { type: 'refuse' });

const onInFlight =
  (what: 'deliver' | 'drop' | 'duplicate') =>
  (type: Message['type'], source: NodeId, dest: NodeId, ballot?: number): Move =>
  ({ network }) => {
    const message = network.inFlight.find(
      (one) =>
        one.type === type &&
        one.source === source &&
        one.dest === dest &&
        (ballot === undefined || (one as { readonly ballot?: number }).ballot === ballot),
    );
    // If no such message is in flight, the event is impossible, and the scenario fails.
    return [{ type: what, message: message ?? { type, source, dest } }];
  };
/** The oldest copy of this type from one to the other. */
export const arrive = onInFlight('deliver');
export const duplicate = onInFlight('duplicate');

/** Every message of this type that is in flight. */
const all =
  (what: 'deliver' | 'drop' | 'duplicate') =>
  (...types: readonly Message['type'][]): Move =>
  ({ network }) =>
    network.inFlight
      .filter(({ type }) => types.includes(type as Message['type']))
      .map((message) => ({ type: what, message }));
export const arriveAll = all('deliver');
export const lose = all('drop');
export const twice = all('duplicate');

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
