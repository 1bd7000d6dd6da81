/** Known bugs of two-phase commit, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const coordinator = 'impl/two-phase-commit/coordinator.ts';
const participant = 'impl/two-phase-commit/participant.ts';
const programs = {
  participant: 'impl/two-phase-commit/participant-program.ts',
} as const;
const client = 'impl/two-phase-commit/client.ts';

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
    shownBy: 'the coordinator is down, and a peer reports the commit',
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
    shownBy: 'all nodes crash after the commit point, and acknowledgements are lost',
    spec: brokenSpec('MCTwoPhaseCommitBrokenMissingVote.cfg', 'CommitOnlyIfAllPreparedInv'),
  },
  {
    name: 'the coordinator aborts although all have agreed',
    source:
      'Gray and Lamport 2006, section 2, and AC4 of Bernstein et al. 1987: always aborting is safe',
    harm: 'No transaction of the client ever commits.',
    code: [
      patch(
        coordinator,
        'decideCommit',
        'const decided: Coordinator =',
        `if (votes.size > 0) return decideAbort(state);
  const decided: Coordinator =`,
      ),
    ],
    shownBy: 'a commit without faults, and a query afterwards',
    spec: brokenSpec('MCTwoPhaseCommitBrokenAlwaysAbort.cfg', 'NontrivialProp'),
  },
  {
    name: 'the coordinator forgets a commit before it is acknowledged',
    source: 'presumed abort without acknowledgements; Mohan et al. 1986, section 3',
    harm: 'A participant in doubt aborts its part of a committed transaction.',
    code: [
      patch(
        coordinator,
        'forget',
        `if (phase === 'committed' && acks.size < addressees(state).length) return undefined;`,
        '',
      ),
      patch(
        coordinator,
        'decideCommit',
        '...startAnnouncing(decided),',
        `...startAnnouncing(decided), setTimer('forget', ticks.abortRetention),`,
      ),
    ],
    shownBy: 11,
    spec: brokenSpec('MCTwoPhaseCommitBrokenForget.cfg', 'ForgetSafeInv'),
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
    shownBy: 'a commit is remembered until the client knows',
    spec: brokenSpec('MCTwoPhaseCommitBrokenForgetClient.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'the coordinator presumes an abort before it has decided',
    source: 'an undecided transaction taken for an unknown one',
    harm: 'A party that inquires early aborts, and the others commit.',
    code: [
      patch(
        coordinator,
        'presumeAbort',
        `if (state.phase !== 'forgotten') return undefined;`,
        `if (state.phase !== 'forgotten' && state.phase !== 'collecting') return undefined;`,
      ),
    ],
    shownBy: 1,
    spec: brokenSpec('MCTwoPhaseCommitBrokenPresume.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'the coordinator recovers without reading its log',
    source: 'a restart with an empty transaction table',
    harm: 'A committed transaction is reported as aborted.',
    code: [
      patch(
        coordinator,
        'recover',
        `const isCommit = typeof last === 'object';`,
        `const isCommit = typeof last === 'object' && records.length < 0;`,
      ),
    ],
    shownBy: 'all nodes crash after the commit point, and acknowledgements are lost',
    spec: brokenSpec('MCTwoPhaseCommitBrokenRecoverIgnoringLog.cfg', 'ClientOutcomeInv'),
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
    shownBy: 'a participant that is asked twice votes twice',
    spec: brokenSpec('MCTwoPhaseCommitBrokenVote.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'a participant in doubt times out and aborts',
    source:
      'a transaction timeout that also ends prepared branches, which XA calls a heuristic rollback',
    harm: 'One part of a committed transaction is lost.',
    code: [
      patch(
        programs.participant,
        'timeout',
        'return inquire(state, { node });',
        'return abort(state);',
      ),
    ],
    shownBy: 'a participant in doubt waits for the decision, however late it is',
    spec: brokenSpec('MCTwoPhaseCommitBrokenUnilateralAbort.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'a participant in doubt aborts when it recovers',
    source: 'recovery that rolls back everything without a commit record',
    harm: 'One part of a committed transaction is lost.',
    code: [
      patch(
        participant,
        'recover',
        `last === 'prepared' || last === 'committed' ? last : lost`,
        `last === 'committed' ? last : lost`,
      ),
    ],
    shownBy: 'all nodes crash after the commit point, and acknowledgements are lost',
    spec: brokenSpec('MCTwoPhaseCommitBrokenRecoverAborting.cfg', 'ClientOutcomeInv'),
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
    shownBy: 1,
    spec: brokenSpec('MCTwoPhaseCommitBrokenRecoverWorking.cfg', 'RefinesTCommit'),
  },
  {
    name: 'a participant obeys an abort after it has committed',
    source: 'a late or duplicated decision that is applied in any state',
    harm: 'A committed write is rolled back.',
    code: [
      patch(
        participant,
        'abort',
        `if (state.phase !== 'prepared') return undefined;`,
        `if (state.phase !== 'prepared' && state.phase !== 'committed') return undefined;`,
      ),
    ],
    shownBy: 'a forgotten commit is mistaken for an abort, and a participant has committed',
    spec: brokenSpec('MCTwoPhaseCommitBrokenLateAbort.cfg', 'ConsistentInv'),
  },
  {
    name: 'a participant in doubt advises a peer to abort',
    source: 'cooperative termination that guesses; Bernstein et al. 1987, section 7.4',
    harm: 'The peer loses its part of a committed transaction.',
    code: [
      patch(
        participant,
        'advise',
        `if (state.phase !== 'committed' && state.phase !== 'aborted') return undefined;`,
        `if (state.phase === 'working') return undefined;`,
      ),
      patch(
        participant,
        'advise',
        'decisionType(state.phase)',
        'decisionType(state.phase as Decision)',
      ),
    ],
    shownBy: 11,
    spec: brokenSpec('MCTwoPhaseCommitBrokenAnswerInDoubt.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'a participant that has written votes read-only, and leaves',
    source:
      'a resource manager that only looks at the last statement; Mohan et al. 1986, section 3',
    harm: 'The transaction commits without its writes.',
    code: [
      patch(
        participant,
        'leave',
        `if (state.phase !== 'reading') return undefined;`,
        `if (state.phase !== 'reading' && state.phase !== 'working') return undefined;`,
      ),
      patch(
        programs.participant,
        'receive',
        'prepare(state) ?? leave(state)',
        'leave(state) ?? prepare(state)',
      ),
    ],
    shownBy: 'all nodes crash after the commit point, and acknowledgements are lost',
    spec: brokenSpec('MCTwoPhaseCommitBrokenLeave.cfg', 'CommitOnlyIfAllPreparedInv'),
  },
  {
    name: 'a reader that lost its locks in a crash votes read-only anyway',
    source: 'read locks that a crash has released',
    harm: 'The transaction commits on the basis of data that may have changed.',
    code: [patch(participant, 'recover', `? 'forgotten'`, `? 'reading'`)],
    shownBy: 1,
    spec: brokenSpec('MCTwoPhaseCommitBrokenRecoverReading.cfg', 'RefinesTCommit'),
  },
  {
    name: 'a reader that has left recovers as aborted',
    source: 'read-only votes combined with cooperative termination',
    harm: 'The reader advises a peer to abort a committed transaction.',
    code: [patch(participant, 'recover', `? 'forgotten'`, `? 'aborted'`)],
    shownBy: 1,
    spec: brokenSpec('MCTwoPhaseCommitBrokenRecoverReader.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'the commit record does not name the readers',
    source:
      'Mohan et al. 1986, section 3: the record names the participants that need the decision',
    harm: 'After a restart the coordinator sends the commit to readers, and waits for their acknowledgements.',
    code: [patch(coordinator, 'decideCommit', '[...decided.votes.keys()].sort()', '[]')],
    shownBy: 'all nodes crash after the commit point, and acknowledgements are lost',
    spec: brokenSpec('MCTwoPhaseCommitBrokenReadersUnlogged.cfg', 'ReadersLeaveInv'),
  },
  {
    name: 'the client confirms what it has not logged',
    source: 'an acknowledgement sent from memory',
    harm: 'After a crash the client asks again, and learns that its committed transaction has aborted.',
    code: [patch(client, 'learnOutcome', `persist(decision),`, '')],
    shownBy: 'a participant that is asked twice votes twice',
    spec: brokenSpec('MCTwoPhaseCommitBrokenConfirm.cfg', 'ClientOutcomeInv'),
  },
  {
    name: 'a participant in doubt never asks its peers',
    source: 'Bernstein, Hadzilacos and Goodman 1987, section 7.4',
    harm: 'The data stay locked although a peer knows the outcome.',
    code: [
      patch(
        'impl/two-phase-commit/participant.ts',
        'inquire',
        'targets.indexOf(node) + 1',
        'targets.indexOf(node)',
      ),
    ],
    shownBy: 'the coordinator stays down, and in time a participant asks the peer that has aborted',
  },
];
