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
    shownBy: 'a leader times out after another has committed, and finds the chosen vote',
    spec: brokenSpec('MCPaxosCommitBrokenIgnoreAccepted.cfg', 'OneVoteInv'),
  },
  {
    name: 'a leader takes over the vote of the lowest ballot',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.2: the highest-numbered proposal',
    harm: 'Two votes are chosen, and participants decide differently.',
    code: [
      patch(
        leader,
        'safe',
        'if (last.ballot > top.ballot) top = last;',
        `if (top === noProposal || last.ballot < top.ballot) top = last;`,
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCPaxosCommitBrokenLowestBallot.cfg', 'OneVoteInv'),
  },
  {
    name: 'one acceptor is mistaken for a majority',
    source: 'a decision read from one replica of the coordinator',
    harm: 'The client sees a commit that a later ballot aborts.',
    code: [patch(quorum, 'isMajority', 'count >= majority(total)', 'count > total * 0')],
    shownBy: 'two leaders duel, one restarts, and one finally proceeds alone',
    spec: brokenSpec('MCPaxosCommitBrokenSmallQuorum.cfg', 'OneVoteInv'),
  },
  {
    name: 'an acceptor accepts in a ballot below its promise',
    source: 'a promise that phase 2 does not check',
    harm: 'A late vote commits a transaction that a leader aborts.',
    code: [patch(acceptor, 'accept', 'if (promised > ballot) return undefined;', '')],
    shownBy: 'two leaders duel, one restarts, and one finally proceeds alone',
    spec: brokenSpec('MCPaxosCommitBrokenBelowPromise.cfg', 'OneVoteInv'),
  },
  {
    name: 'an acceptor promises from memory, and crashes',
    source: 'Chandra, Griesemer and Redstone, Paxos Made Live, 2007, section 5.1: lost disk state',
    harm: 'After the crash, a late vote commits a transaction that a leader aborts.',
    code: [patch(acceptor, 'promise', 'effects: [persist(record), reply]', 'effects: [reply]')],
    shownBy: 'an acceptor recovers its promise and its accepted vote',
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
    shownBy: 'duplicate promises for a ballot that its leader has forgotten are ignored',
    spec: brokenSpec('MCPaxosCommitBrokenProposeTwice.cfg', 'OneVoteInv'),
  },
  {
    name: 'a leader that finds no vote proposes "prepared"',
    source: 'Gray and Lamport 2006, section 4: only the participant itself may propose "prepared"',
    harm: 'The transaction commits without that participant.',
    code: [patch(leader, 'safe', `? 'aborted'`, `? 'prepared'`)],
    shownBy: 'a participant dies before its vote, and the others need not wait for it',
    spec: brokenSpec('MCPaxosCommitBrokenDefaultPrepared.cfg', 'VoteValidityInv'),
  },
  {
    name: 'the transaction commits although a vote is missing',
    source: 'a majority of the participants in place of all',
    harm: 'The client sees a commit, and one participant aborts.',
    code: [patch(leader, 'decideCommit', 'participants.every(', 'participants.some(')],
    shownBy: 'late and repeated promises lead to no second proposal',
    spec: brokenSpec('MCPaxosCommitBrokenMissingVote.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'the transaction aborts although all are prepared',
    source: 'Gray and Lamport 2006, section 2: always aborting is safe',
    harm: 'No transaction of the client ever commits.',
    code: [patch(leader, 'decideCommit', `'committed'`, `'aborted'`)],
    shownBy: 'a commit without faults needs no ballot',
    spec: brokenSpec('MCPaxosCommitBrokenAlwaysAbort.cfg', 'NontrivialInv'),
  },
  {
    name: 'the transaction aborts because a vote is missing',
    source: 'the timeout of two-phase commit, where a leader must begin a ballot',
    harm: 'One leader aborts what another commits.',
    code: [
      patch(
        leader,
        'beginBallot',
        'const ballot = nextBallot(state, instance);',
        `if (instance.acceptances.size === 0) return decide(state, 'aborted');
         const ballot = nextBallot(state, instance);`,
      ),
    ],
    shownBy: 'a ballot is lost, and the leader starts another',
    spec: brokenSpec('MCPaxosCommitBrokenAbortOnTimeout.cfg', 'ConsistentInv'),
  },
  {
    name: 'a participant that is prepared aborts by itself',
    source: 'a timeout that also ends prepared branches, which XA calls a heuristic rollback',
    harm: 'One part of a committed transaction is lost.',
    code: [
      patch(
        participant,
        'inquire',
        `if (state.phase !== 'prepared') return undefined;`,
        `if (state.phase === 'prepared' && state.leaderIndex > 0) return refuse({ ...state, phase: 'working' });
         if (state.phase !== 'prepared') return undefined;`,
      ),
    ],
    shownBy: 'the first leader is down, and all nodes ask the next one',
    spec: brokenSpec('MCPaxosCommitBrokenUnilateralAbort.cfg', 'ConsistentInv'),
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
    shownBy: 10,
    spec: brokenSpec('MCPaxosCommitBrokenUnlogged.cfg', 'VoteValidityInv'),
  },
  {
    name: 'a leader recovers only the last record of its log',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.2: one proposal for each number',
    harm: 'A ballot is used twice, and participants can decide differently.',
    code: [patch(leader, 'recover', 'records.reduce(', 'records.slice(-1).reduce(')],
    shownBy: 'a leader recovers every ballot that it has begun, not only the last one',
  },
];
