/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */

export const equivalents: Readonly<Record<string, string>> = {
  'client.ts ask: open === undefined => false':
    'its timer is cancelled wherever the operation ends; begin calls it with an operation',
  'leader.ts nextBallot: indexOf => lastIndexOf': 'no leader is there twice',
  "leader.ts beginBallot: persist({ rm, ballot }), ...transaction.acceptors.map((dest) => send({ type: 'Phase1a', so...1fd4bcaa => ...transaction.acceptors.map((dest) => send({ type: 'Phase1a', source: self, dest, rm, bal...d9880490":
    'a leader that crashes before it has logged the ballot has proposed nothing in it, and may begin it again',
  'leader.ts setVoteTimer: indexOf => lastIndexOf': 'no leader is there twice',
  "participant.ts refuse: state.phase !== 'working' => false":
    'only a working participant gets the input that its work has failed',
  "participant.ts refuse: persist('refused'), ...castVote(state, 'aborted') => ...castVote(state, 'aborted'), persist('refused')":
    'a participant that restarts without a vote refuses again',
  "participant.ts inquire: state.phase !== 'prepared' => false":
    'its timer is set for the prepared alone, and cancelled by both decisions',
  'leader.ts safe: last.ballot > top.ballot => last.ballot >= top.ballot':
    'in one ballot there is one proposal',
  "participant.ts inquire: ...castVote(state, 'prepared'), send({ type: 'Inquiry', source: self, dest }) => send({ type: 'Inquiry', source: self, dest }), ...castVote(state, 'prepared')":
    'messages may overtake each other',
  'paxos-commit.ts paxosCommit: [participants, participantProgram(transaction)], [acceptors, acceptorProgram(transaction)] => [acceptors, acceptorProgram(transaction)], [participants, participantProgram(transaction)]':
    'in which order nodes are listed is nothing that the protocol knows',
  'paxos-commit.ts paxosCommit: [acceptors, acceptorProgram(transaction)], [leaders, leaderProgram(transaction)] => [leaders, leaderProgram(transaction)], [acceptors, acceptorProgram(transaction)]':
    'in which order nodes are listed is nothing that the protocol knows',
  'paxos-commit.ts paxosCommit: [leaders, leaderProgram(transaction)], [[client], clientProgram(transaction)] => [[client], clientProgram(transaction)], [leaders, leaderProgram(transaction)]':
    'in which order nodes are listed is nothing that the protocol knows',
  'paxos-commit.ts paxosCommit: client, ...participants => ...participants, client':
    'in which order nodes are listed is nothing that the protocol knows',
};
