/** Bugs with a history: the ways in which two-phase commit is got wrong, in the code and in the spec. */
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
    shownBy: 'the coordinator is down, and a peer tells of the commit',
    spec: brokenSpec('MCTwoPhaseCommitBrokenAnnounce.cfg', 'ClientTruthInv'),
  },
  {
    name: 'the coordinator commits although a vote is missing',
    source:
      'a quorum rule carried over from consensus; Gray and Lamport 2006, section 3, rule it out',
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
    shownBy: 'everybody crashes after the commit point, and acknowledgements are lost',
    spec: brokenSpec('MCTwoPhaseCommitBrokenMissingVote.cfg', 'CommitOnlyIfAllPreparedInv'),
  },
  {
    name: 'the coordinator aborts although all have agreed',
    source:
      'Gray and Lamport 2006, section 2, and AC4 of Bernstein et al. 1987: who always aborts keeps every other promise',
    code: [
      patch(
        coordinator,
        'decideCommit',
        'const decided: Coordinator =',
        `if (votes.size > 0) return decideAbort(state);
  const decided: Coordinator =`,
      ),
    ],
    shownBy: 'a commit without faults, and a question afterwards',
    spec: brokenSpec('MCTwoPhaseCommitBrokenNever.cfg', 'NontrivialProp'),
  },
  {
    name: 'the coordinator forgets a commit before it is acknowledged',
    source:
      'presumed abort misread as needing no acknowledgements at all; Mohan et al. 1986, section 3',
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
        '...startTelling(decided),',
        `...startTelling(decided), setTimer('forget', ticks.patience),`,
      ),
    ],
    shownBy: 'a participant that is asked twice votes twice',
    spec: brokenSpec('MCTwoPhaseCommitBrokenForget.cfg', 'ForgetSafeInv'),
  },
  {
    name: 'the coordinator forgets a commit before the client knows',
    source:
      'the in-doubt client: a lost reply, a retry, and a status table that was cleaned too early',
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
    spec: brokenSpec('MCTwoPhaseCommitBrokenForgetClient.cfg', 'ClientTruthInv'),
  },
  {
    name: 'the coordinator presumes an abort before it has decided',
    source: 'not decided taken for not known: an inquiry that overtakes the votes',
    code: [
      patch(
        coordinator,
        'presumeAbort',
        `if (state.phase !== 'forgotten') return undefined;`,
        `if (state.phase !== 'forgotten' && state.phase !== 'collecting') return undefined;`,
      ),
    ],
    shownBy: 1,
    spec: brokenSpec('MCTwoPhaseCommitBrokenPresume.cfg', 'ClientTruthInv'),
  },
  {
    name: 'the coordinator recovers without reading its log',
    source: 'a restart that begins with an empty transaction table',
    code: [
      patch(
        coordinator,
        'recover',
        `const isCommit = typeof last === 'object';`,
        `const isCommit = typeof last === 'object' && records.length < 0;`,
      ),
    ],
    shownBy: 'everybody crashes after the commit point, and acknowledgements are lost',
    spec: brokenSpec('MCTwoPhaseCommitBrokenRecoverForgetful.cfg', 'ClientTruthInv'),
  },
  {
    name: 'a participant votes yes before its vote is durable',
    source: 'Gray 1978; found again wherever the vote is sent and the log is flushed later',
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
    spec: brokenSpec('MCTwoPhaseCommitBrokenVote.cfg', 'ClientTruthInv'),
  },
  {
    name: 'a participant in doubt runs out of patience and aborts',
    source:
      'the transaction timeout that also ends prepared branches; XA calls it a heuristic rollback',
    code: [
      patch(
        programs.participant,
        'timeout',
        'return inquire(state, { node });',
        'return abort(state);',
      ),
    ],
    shownBy: 'a forgotten commit is taken for an abort, and a participant has committed',
    spec: brokenSpec('MCTwoPhaseCommitBrokenPatience.cfg', 'ClientTruthInv'),
  },
  {
    name: 'a participant in doubt aborts when it recovers',
    source: 'recovery that rolls back everything without a commit record, prepared or not',
    code: [
      patch(
        participant,
        'recover',
        `last === 'prepared' || last === 'committed' ? last : lost`,
        `last === 'committed' ? last : lost`,
      ),
    ],
    shownBy: 'everybody crashes after the commit point, and acknowledgements are lost',
    spec: brokenSpec('MCTwoPhaseCommitBrokenRecoverAborting.cfg', 'ClientTruthInv'),
  },
  {
    name: 'a participant that lost its work in a crash prepares all the same',
    source: 'a branch that is opened again under the same identifier by a request that is late',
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
    source: 'a late or duplicated decision applied without looking at the state it meets',
    code: [
      patch(
        participant,
        'abort',
        `if (state.phase !== 'prepared') return undefined;`,
        `if (state.phase !== 'prepared' && state.phase !== 'committed') return undefined;`,
      ),
    ],
    shownBy: 'a forgotten commit is taken for an abort, and a participant has committed',
    spec: brokenSpec('MCTwoPhaseCommitBrokenLateAbort.cfg', 'ConsistentInv'),
  },
  {
    name: 'a participant in doubt advises a peer to abort',
    source:
      'cooperative termination that answers for want of knowledge; Bernstein et al. 1987, section 7.4',
    code: [
      patch(
        participant,
        'advise',
        `if (state.phase !== 'committed' && state.phase !== 'aborted') return undefined;`,
        `if (state.phase === 'working') return undefined;`,
      ),
      patch(participant, 'advise', 'telling(state.phase)', 'telling(state.phase as Decision)'),
    ],
    shownBy: 11,
    spec: brokenSpec('MCTwoPhaseCommitBrokenAdvise.cfg', 'ClientTruthInv'),
  },
  {
    name: 'a participant that has written votes read-only, and leaves',
    source: 'a resource manager that decides by the statement it saw last; Mohan et al. 1986, 3',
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
    shownBy: 'everybody crashes after the commit point, and acknowledgements are lost',
    spec: brokenSpec('MCTwoPhaseCommitBrokenLeave.cfg', 'CommitOnlyIfAllPreparedInv'),
  },
  {
    name: 'a reader that lost its locks in a crash votes read-only all the same',
    source: 'nothing was written, so nothing seems to be lost: but the locks were',
    code: [patch(participant, 'recover', `? 'forgotten'`, `? 'reading'`)],
    shownBy: 1,
    spec: brokenSpec('MCTwoPhaseCommitBrokenRecoverReading.cfg', 'RefinesTCommit'),
  },
  {
    name: 'a reader that has left takes itself for aborted when it recovers',
    source:
      'no record, so it aborted: true of who must write one before it votes. Read-only votes and cooperative termination, each right by itself',
    code: [patch(participant, 'recover', `? 'forgotten'`, `? 'aborted'`)],
    shownBy: 1,
    spec: brokenSpec('MCTwoPhaseCommitBrokenRecoverReader.cfg', 'ClientTruthInv'),
  },
  {
    name: 'the commit record does not say who has left',
    source: 'Mohan et al. 1986, section 3: the record names those that the decision is for',
    code: [patch(coordinator, 'decideCommit', '[...decided.votes.keys()].sort()', '[]')],
    shownBy: 'everybody crashes after the commit point, and acknowledgements are lost',
    spec: brokenSpec('MCTwoPhaseCommitBrokenNameless.cfg', 'ReadersLeaveInv'),
  },
  {
    name: 'the client confirms what it has not logged',
    source: 'an acknowledgement sent from memory: the retry after the crash meets the presumption',
    code: [patch(client, 'learnOutcome', `persist(decision),`, '')],
    shownBy: 'a participant that is asked twice votes twice',
    spec: brokenSpec('MCTwoPhaseCommitBrokenConfirm.cfg', 'ClientTruthInv'),
  },
  {
    name: 'a participant in doubt never asks its peers',
    source:
      'Bernstein, Hadzilacos and Goodman 1987, section 7.4: the data stay locked although a peer knows the outcome',
    code: [
      patch(
        'impl/two-phase-commit/participant.ts',
        'inquire',
        'advisers.indexOf(node) + 1',
        'advisers.indexOf(node)',
      ),
    ],
  },
];
