/** Known bugs of Paxos Commit, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const participant = 'impl/paxos-commit/participant.ts';
const acceptor = 'impl/paxos-commit/acceptor.ts';
const leader = 'impl/paxos-commit/leader.ts';
const quorum = 'impl/lib/quorum.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a leader ignores the accepted votes when it proposes',
    source: 'Gray and Lamport 2006, section 4: "aborted" only where no vote can have been chosen',
    harm: 'A committed transaction is also aborted.',
    code: [
      patch(
        leader,
        'safe',
        `return top.vote === 'none' ? 'aborted' : top.vote;`,
        `return 'aborted';`,
      ),
    ],
    demonstration: 'a leader times out after another has committed, and finds the chosen vote',
    spec: brokenSpec('MCPaxosCommitBrokenIgnoreAccepted.cfg', 'OneVoteInv'),
  },
  {
    name: 'one acceptor is mistaken for a majority',
    source: 'a decision read from one replica of the coordinator',
    harm: 'The client sees a commit that a later ballot aborts.',
    code: [patch(quorum, 'isMajority', 'count >= majority(total)', 'count > total * 0')],
    spec: brokenSpec('MCPaxosCommitBrokenSmallQuorum.cfg', 'OneVoteInv'),
  },
  {
    name: 'an acceptor accepts in a ballot below its promise',
    source: 'a promise that phase 2 does not check',
    harm: 'A late vote commits a transaction that a leader aborts.',
    code: [patch(acceptor, 'accept', 'if (promised > ballot) return undefined;', '')],
    spec: brokenSpec('MCPaxosCommitBrokenBelowPromise.cfg', 'OneVoteInv'),
  },
  {
    name: 'an acceptor promises from memory, and crashes',
    source: 'Chandra, Griesemer and Redstone, Paxos Made Live, 2007, section 5.1: lost disk state',
    harm: 'After the crash, a late vote commits a transaction that a leader aborts.',
    code: [patch(acceptor, 'promise', 'effects: [persist(record), reply]', 'effects: [reply]')],
    spec: brokenSpec('MCPaxosCommitBrokenVolatile.cfg', 'OneVoteInv'),
  },
  {
    name: 'a restarted leader proposes twice in one ballot',
    source: 'ballots counted in memory',
    harm: 'One ballot gets two votes, and participants can decide differently.',
    code: [
      patch(
        leader,
        'recover',
        '{ ...initialInstance, ballot }',
        '{ ...initialInstance, ballot: ballot * 0 }',
      ),
    ],
    spec: brokenSpec('MCPaxosCommitBrokenProposeTwice.cfg', 'OneVoteInv'),
  },
  {
    name: 'a leader that finds no vote proposes "prepared"',
    source: 'Gray and Lamport 2006, section 4: only the participant itself may propose "prepared"',
    harm: 'The transaction commits without that participant.',
    code: [patch(leader, 'safe', `? 'aborted'`, `? 'prepared'`)],
    demonstration: 'a participant dies before its vote, and the others need not wait for it',
    spec: brokenSpec('MCPaxosCommitBrokenDefaultPrepared.cfg', 'VoteValidityInv'),
  },
  {
    name: 'the transaction commits although a vote is missing',
    source: 'a majority of the participants in place of all',
    harm: 'The client sees a commit, and one participant aborts.',
    code: [patch(leader, 'decideCommit', 'participants.every(', 'participants.some(')],
    spec: brokenSpec('MCPaxosCommitBrokenMissingVote.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'a participant votes before its vote is durable',
    source: 'Gray 1978; Gray and Lamport 2006, section 4: a vote must be on stable storage',
    harm: 'A crash loses one part of a committed transaction.',
    code: [
      patch(
        participant,
        'prepare',
        `persist('prepared'),
      ...castVote(state, 'prepared'),`,
        `...castVote(state, 'prepared'),
      persist('prepared'),`,
      ),
    ],
    spec: brokenSpec('MCPaxosCommitBrokenUnlogged.cfg', 'VoteValidityInv'),
  },
];
