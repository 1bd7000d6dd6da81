/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */

const same = 'if one ballot is the same as another, the other is the same as the one';
const different = 'the two are not the same here';

export const equivalents: Readonly<Record<string, string>> = {
  'paxos.ts paxos: ...acceptors, ...clients => ...clients, ...acceptors':
    'in which order nodes are listed is nothing that the protocol knows',
  'ballot.ts noBallot: 0 => 1 #2':
    'no other ballot has this round, so the number is never compared',
  'client.ts receive: message.ballot, attempt.ballot => attempt.ballot, message.ballot': same,
  'removal.ts receiveRemovalReply: message.ballot, ballot => ballot, message.ballot': same,
  'acceptor.ts accept: ballot, state.removed => state.removed, ballot': same,
  'acceptor.ts confirm: cell.promised, ballot => ballot, cell.promised': same,
  'acceptor.ts confirm: ballot, state.removed => state.removed, ballot': same,
  'acceptor.ts refuse: refused, ...report(state, message) => ...report(state, message), refused':
    'the network may reorder or lose either reply',
  'collector.ts collectLater: indexOf => lastIndexOf': 'the names of the acceptors are distinct',
  'removal.ts track: !Number.isFinite(removalTicks) => false':
    'an infinite timer is never set, and cancelling it has no effect',
  'removal.ts announce: ...requests(state.self, removing), ...step.effects => ...step.effects, ...requests(state.self, removing)':
    'the other effects only set or cancel a timer',
  'acceptor.ts remove: accepted.ballot, ballot => ballot, accepted.ballot': same,
  'acceptor.ts remove: promised, ballot => ballot, promised': same,
  'ballot.ts isBelow: one.client < other.client => (one.client <= other.client)': different,
  'ballot.ts isBelow: one.round < other.round => (one.round <= other.round)': different,
};
