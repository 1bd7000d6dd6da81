/** Known bugs of two-phase commit, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const coordinator = 'impl/two-phase-commit/coordinator.ts';
const participant = 'impl/two-phase-commit/participant.ts';
const program = 'impl/two-phase-commit/participant-program.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'the coordinator announces a commit before it has logged it',
    source:
      'Gray 1978; Mohan et al. 1986, section 2: the commit record is forced before the messages',
    harm: 'After a crash, a transaction that the client saw committed is aborted.',
    code: [
      patch(coordinator, 'decideCommit', `...stopCollecting(state),`, ''),
      patch(
        coordinator,
        'decideCommit',
        `effects: [`,
        `effects: [
         ...addressees(decided).map((party) =>
           send('Commit', state.transaction.coordinator, party)),
         ...stopCollecting(state),`,
      ),
    ],
    spec: brokenSpec('MCTwoPhaseCommitBrokenAnnounce.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'the coordinator commits although a vote is missing',
    source: 'a quorum rule from consensus, which Gray and Lamport 2006, section 3, rule out',
    harm: 'The client sees a commit, and one participant aborts.',
    code: [
      patch(
        coordinator,
        'countVote',
        'if (votes.size === state.transaction.participants.length) return undefined;',
        'if (votes.size >= state.transaction.participants.length - 1) return undefined;',
      ),
      patch(
        coordinator,
        'decideCommit',
        'if (votes.size < state.transaction.participants.length) return undefined;',
        'if (votes.size < state.transaction.participants.length - 1) return undefined;',
      ),
    ],
    demonstration: 'one refusal aborts the transaction',
    spec: brokenSpec('MCTwoPhaseCommitBrokenMissingVote.cfg', 'CommitOnlyIfAllPreparedInv'),
  },
  {
    name: 'the coordinator forgets a commit before the client knows',
    source: 'a status table that is cleaned too early',
    harm: 'After a lost reply, the client learns that its committed transaction has aborted.',
    code: [
      patch(
        coordinator,
        'countAck',
        'addressees(state).length',
        'state.transaction.participants.filter((rm) => !state.votes.has(rm)).length',
      ),
      patch(
        coordinator,
        'forget',
        'acks.size < addressees(state).length',
        'acks.size < state.transaction.participants.filter((rm) => !state.votes.has(rm)).length',
      ),
    ],
    demonstration: 'a commit is remembered until the client knows',
    spec: brokenSpec('MCTwoPhaseCommitBrokenForgetClient.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'a participant votes yes before its vote is durable',
    source: 'Gray 1978: the vote is sent before the log is flushed',
    harm: 'A crash loses one part of a committed transaction.',
    code: [
      patch(
        participant,
        'prepare',
        `persist('prepared'),`,
        `send('Yes', state.self, state.transaction.coordinator),
         persist('prepared'),`,
      ),
    ],
    spec: brokenSpec('MCTwoPhaseCommitBrokenVote.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'a participant in doubt times out and aborts',
    source:
      'a transaction timeout that also ends prepared branches, which XA calls a heuristic rollback',
    harm: 'One part of a committed transaction is lost.',
    code: [patch(program, 'timeout', 'return inquire(state, { node });', 'return abort(state);')],
    demonstration: 'a participant in doubt waits for the decision, however late it is',
    spec: brokenSpec('MCTwoPhaseCommitBrokenUnilateralAbort.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'a participant that lost its work in a crash prepares anyway',
    source: 'a branch that a late request opens again under the same identifier',
    harm: 'The transaction commits without some of its writes.',
    code: [
      patch(
        participant,
        'recover',
        `last === 'prepared' || last === 'committed' ? last : lost`,
        `last === 'working' || last === 'prepared' || last === 'committed' ? last : lost`,
      ),
    ],
    spec: brokenSpec('MCTwoPhaseCommitBrokenRecoverWorking.cfg', 'RefinesTCommit'),
  },
  {
    name: 'a participant in doubt never asks its peers',
    source: 'Bernstein, Hadzilacos and Goodman 1987, section 7.4',
    harm: 'The data stay locked although a peer knows the outcome.',
    code: [patch(participant, 'inquire', 'targets.indexOf(node) + 1', 'targets.indexOf(node)')],
  },
  {
    name: 'each database is told to commit, without a vote',
    source: 'the naive design: one phase',
    harm: 'One database commits, and the other loses its part in a crash.',
    code: [
      patch(coordinator, 'requestVote', `'Prepare'`, `'Commit'`),
      patch(participant, 'commit', `'prepared'`, `'working'`),
    ],
    demonstration: 'a participant crashes before it has voted',
  },
];
