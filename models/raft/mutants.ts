/** Known bugs of Raft, in the code and in the specification. */
import { brokenSpec, type CodePatch, type Mutant, patch } from 'lockstep/model';

const election = 'impl/raft/election.ts';
const replication = 'impl/raft/replication.ts';
const server = 'impl/raft/server.ts';
const service = 'impl/raft/service.ts';
const transfer = 'impl/raft/transfer.ts';
const machine = 'impl/raft/machine.ts';
const snapshots = 'impl/raft/snapshots.ts';
const codec = 'impl/raft/codec.ts';
const node = 'impl/raft/node.ts';
const startup = 'impl/raft/startup.ts';
const controlFile = 'impl/lib/control-file.ts';
const numbers = 'impl/lib/client/request-numbers.ts';

/** The bug of figure 8. test/protocols/raft/scenarios.test.ts shows what a client sees of it. */
export const countsReplicasAlone: readonly CodePatch[] = [
  patch(
    replication,
    'replicated',
    'if (termAt(server, index) !== currentTerm) continue;',
    'if (termAt(server, index) > currentTerm) continue;',
  ),
];

export const mutants: readonly Mutant[] = [
  {
    name: 'an entry of an earlier term is committed by counting',
    source: 'Ongaro and Ousterhout 2014, figure 8: what the first descriptions of Raft did',
    harm: 'An entry that was committed and applied is overwritten by a later leader, so an acknowledged write is lost.',
    code: countsReplicasAlone,
    shownBy: 'figure 8 to its end: an entry on a majority is overwritten',
    spec: brokenSpec('MCRaftCoreBrokenFigure8.cfg', 'LeaderCompletenessInv'),
  },
  {
    name: 'a server forgets its vote in a crash',
    source: 'Vanlightly, raft-tlaplus, RaftFsync',
    harm: 'Two leaders are elected in one term, and each acknowledges writes that the other overwrites.',
    code: [patch(codec, 'dataOfChange', '[currentTerm, votedFor,', '[currentTerm, null,')],
    shownBy: 'figure 8: an entry of an old term is not committed by counting',
    spec: brokenSpec('MCRaftCoreBrokenForgetsVote.cfg', 'ElectionSafetyInv'),
  },
  {
    name: 'a server forgets its term in a crash',
    source: 'ongardie/raft.tla, Raft_Term_Not_Persisted.tla',
    harm: 'A restarted server votes again in an old term or follows a deposed leader, so acknowledged writes can be lost.',
    code: [patch(codec, 'dataOfChange', '[currentTerm, votedFor,', '[0, votedFor,')],
    shownBy: 'a server stops when its disk fails, and comes back with what it wrote',
    spec: brokenSpec('MCRaftCoreBrokenForgetsTerm.cfg', 'VoteOncePerTermProp'),
  },
  {
    name: 'a server forgets its log in a crash',
    source: 'Ongaro and Ousterhout 2014, figure 2: persistent state on all servers',
    harm: 'An acknowledged write is lost when the servers that stored it restart.',
    code: [
      patch(
        codec,
        'dataOfChange',
        'entries.map(dataOfEntry)',
        'entries.slice(0, 0).map(dataOfEntry)',
      ),
    ],
    shownBy: 'a sync fails, and the entries are on the disk all the same',
    spec: brokenSpec('MCRaftCoreBrokenForgetsLog.cfg', 'CommittedDurableInv'),
  },
  {
    name: 'a server votes without comparing logs',
    source: 'Ongaro and Ousterhout 2014, section 5.4.1: the election restriction',
    harm: 'A server that lacks an acknowledged write becomes leader and erases it from the others.',
    code: [patch(server, 'isUpToDate', 'lastLogTerm > term ||', 'lastLogTerm >= 0 ||')],
    shownBy: 'slow disks: the leader steps down, and a follower campaigns',
    spec: brokenSpec('MCRaftCoreBrokenAnyLog.cfg', 'LeaderCompletenessInv'),
  },
  {
    name: 'a server votes for the longer log, not the later one',
    source: 'Ongaro and Ousterhout 2014, section 5.4.1: the term comes before the length',
    harm: 'A server with many uncommitted entries becomes leader and overwrites an acknowledged write.',
    code: [
      patch(
        server,
        'isUpToDate',
        'lastLogTerm > term || (lastLogTerm === term && lastLogIndex >= lastIndex(server))',
        'lastLogIndex >= lastIndex(server)',
      ),
    ],
    shownBy: 'the log with the later term wins over the longer log',
    spec: brokenSpec('MCRaftCoreBrokenLongerLog.cfg', 'RefinesReplicatedLog'),
  },
  {
    name: 'an old AppendEntries cuts off newer entries',
    source:
      'Ongaro and Ousterhout 2014, figure 2, AppendEntries 3: only if an existing entry conflicts',
    harm: 'A delayed message deletes a copy that the leader has counted, so an acknowledged write can be lost.',
    code: [
      patch(
        replication,
        'merged',
        'if (first < 0) return server.log;',
        `if (first < 0) return entriesFrom(server, index + 1, Math.max(index, prevLogIndex + entries.length));`,
      ),
    ],
    shownBy: "a slow disk delays the leader's messages and keeps their order",
    spec: brokenSpec('MCRaftCoreBrokenTruncates.cfg', 'CommittedDurableInv'),
  },
  {
    name: 'a server answers before its disk is synced',
    source: 'Vanlightly, raft-tlaplus, raft-and-fsync/RaftFsync.tla',
    harm: 'A power failure loses a write that the client saw acknowledged.',
    code: [
      patch(node, 'release', 'lsn <= node.log.synced).length', 'lsn <= lastLsn(node.log)).length'),
    ],
    shownBy: 'a server stops when its disk fails, and comes back with what it wrote',
  },
  {
    name: 'a server ignores a failed sync',
    source: 'PostgreSQL fsyncgate, 2018; Rebello et al., ATC 2020',
    harm: 'A write is acknowledged although it never reached the disk, and a restart loses it.',
    code: [patch(node, 'synced', `outcome !== 'ok'`, `outcome === 'no space'`)],
    shownBy: 'a sync fails, and the entries are on the disk all the same',
  },
  {
    name: 'the control file is renamed, but its folder is not synced',
    source: 'Pillai et al., OSDI 2014: persistence of a renaming taken for granted',
    harm: 'After a power failure the server starts from an old control file, and has lost entries that it acknowledged.',
    code: [
      patch(
        controlFile,
        'nameControlFile',
        `{ kind: 'sync', file: '/', tag: controlNameSync }`,
        `{ kind: 'sync', file: controlFile, tag: controlNameSync }`,
      ),
    ],
    shownBy: 'a sync fails, and the entries are on the disk all the same',
  },
  {
    name: 'a start removes the log before its control file is durable',
    source: 'Rebello et al., ATC 2020: after a failed sync, what is read need not be on the disk',
    harm: 'A crash during startup loses entries that the server has acknowledged.',
    code: [
      patch(
        startup,
        'start',
        `return beginCheckpoint(options, node, { start: lastLsn(log) + 1, durable, why: 'start' });`,
        `const step = beginCheckpoint(options, node, { start: lastLsn(log) + 1, durable, why: 'start' });
         const removals = node.stale.map((file) => ({ kind: 'remove', file }));
         return { ...step, effects: [...removals, ...step.effects] };`,
      ),
    ],
    shownBy: 'a restart does not write the store again, and its log is known to be complete',
  },
  {
    name: 'a deposed leader answers reads',
    source: 'Jepsen: etcd and Consul, 2014; Ongaro 2014, section 6.4',
    harm: "A client reads an old value after another client's write has been acknowledged.",
    code: [patch(service, 'answerRead', 'if (!isQuorum(server, read.acks)) return undefined;', '')],
    shownBy: 'a deposed leader does not answer a read from its own store',
    spec: brokenSpec('MCRaftHistoryBrokenLocalRead.cfg', 'ReadsAreFreshProp'),
  },
  {
    name: 'a new leader answers reads too early',
    source: 'Ongaro 2014, section 6.4, step 1; etcd-io/raft, ReadIndex of a new leader',
    harm: 'A read misses a write that the previous leader has acknowledged.',
    code: [
      patch(
        service,
        'readRequest',
        'if (termAt(server, commitIndex) !== currentTerm) return undefined;',
        'if (currentTerm === 0) return undefined;',
      ),
    ],
    shownBy: 'a new leader commits an entry of its own before it answers reads',
    spec: brokenSpec('MCRaftHistoryBrokenReadTooSoon.cfg', 'ReadsAreFreshProp'),
  },
  {
    name: 'a retried command is executed twice',
    source: 'Ongaro 2014, section 6.3: exactly once',
    harm: 'A client that appends once finds its text in the value twice.',
    code: [
      patch(
        machine,
        'applied',
        'if (!isNew(machine, command) || !hasSession(machine, command)) return machine;',
        'if (!hasSession(machine, command)) return machine;',
      ),
    ],
    shownBy: 'a retried command is executed once',
    spec: brokenSpec('MCRaftHistoryBrokenNoSessions.cfg', 'RefinesLinearizableStore'),
  },
  {
    name: 'a late command opens a new session after its own was evicted',
    source: 'Ongaro 2014, section 6.3',
    harm: 'A command that has already taken effect is executed a second time.',
    code: [patch(machine, 'hasSession', 'opened >= machine.ended', 'opened >= 0')],
    shownBy: 'the oldest session expires, and its client is notified',
    spec: brokenSpec('MCSessionsBrokenReopens.cfg', 'AtMostOnceInv'),
  },
  {
    name: 'a client that has crashed counts its requests from 1 again',
    source: 'Liskov and Cowling 2012: a client that recovers continues with larger numbers',
    harm: 'A new write is taken for a duplicate and is never executed.',
    code: [patch(numbers, 'lastNumber', 'records.length * size', '0')],
    shownBy: 'a restarted client is not given an answer from before its crash',
    spec: brokenSpec('MCRaftHistoryBrokenForgetsNumbers.cfg', 'RefinesLinearizableStore'),
  },
  {
    name: 'a server helps to depose a healthy leader',
    source: 'Cloudflare, A Byzantine failure in the real world, 2020-11-02: etcd without PreVote',
    harm: 'One bad link causes election after election, and clients get no answers.',
    code: [
      patch(election, 'handlePreVoteRequest', 'if (server.leader !== null) return undefined;', ''),
      patch(
        election,
        'handleRequestVoteRequest',
        'if (term > currentTerm && server.leader !== null && !message.transfer) return undefined;',
        '',
      ),
    ],
    shownBy: 'an old copy of a request in the log is not answered',
    spec: brokenSpec('MCRaftLeadershipBrokenNoLease.cfg', 'EventuallyLeaderProp'),
  },
  {
    name: 'a leader transfers leadership to a server that lacks entries',
    source: 'Ongaro 2014, section 3.10, step 2',
    harm: 'The transfer fails, and clients wait until another election has ended.',
    code: [
      patch(
        transfer,
        'transferLeadership',
        'if (server.matchIndex[peer] !== lastIndex(server)) return undefined;',
        '',
      ),
    ],
    shownBy: 'a server first gets the entries that it lacks, then the leadership',
    spec: brokenSpec('MCRaftBrokenTransferTooSoon.cfg', 'TransferCanSucceedProp'),
  },
  {
    name: 'a server starts a new term without asking first',
    source:
      'Cloudflare, A Byzantine failure in the real world, 2020-11-02; Ongaro 2014, section 9.6',
    harm: 'A server that was cut off deposes a healthy leader when it returns, and clients wait for a new election.',
    code: [
      patch(
        election,
        'startElection',
        'if (!isQuorum(server, server.votes)) return undefined;',
        '',
      ),
    ],
    shownBy: 'a server without the committed entries is never elected',
    spec: brokenSpec('MCRaftLeadershipBrokenNoPreVote.cfg', 'EventuallyLeaderProp'),
  },
  {
    name: 'a follower mixes the chunks of two snapshots',
    source: 'Ongaro and Ousterhout 2014, figure 13: a new snapshot begins a new file',
    harm: 'The follower installs a state that never existed, and can serve it once it leads.',
    code: [patch(snapshots, 'heldOf', 'receiving?.index === index', 'receiving')],
    shownBy: 'a server that was away gets a snapshot in chunks, and lost chunks again',
    spec: brokenSpec('MCSnapshotTransferBrokenMixed.cfg', 'OneSnapshotInv'),
  },
  {
    name: 'a follower ignores the chunks of a term that it has not seen',
    source: 'a term check that is missing for one type of message',
    harm: 'A server that misses an election and a snapshot never rejoins, so the cluster tolerates one failure fewer.',
    code: [
      patch(
        snapshots,
        'receiveChunk',
        `server.role === 'Leader'`,
        `server.role === 'Leader' || message.term > server.currentTerm`,
      ),
    ],
    shownBy: 'one heartbeat restarts an election timer, and another leads to a snapshot',
  },
  {
    name: 'a follower commits up to the end of its own log',
    source:
      'Ongaro and Ousterhout 2014, figure 2, AppendEntries 5: the index of the last new entry',
    harm: 'A follower applies an entry that was never committed, and its state differs from that of the others.',
    code: [
      patch(
        replication,
        'handleAppendEntriesRequest',
        'Math.min(leaderCommit, last)',
        'Math.min(leaderCommit, lastIndex({ ...server, log: merged(server, message) }))',
      ),
    ],
    shownBy: 0,
  },
  {
    name: 'a server forgets its vote when it installs a snapshot',
    source: 'Ongaro and Ousterhout 2014, figure 2',
    harm: 'After a restart the server can vote twice in one term, so two leaders accept conflicting writes.',
    code: [
      patch(node, 'install', 'currentTerm, votedFor, log,', 'currentTerm, votedFor: null, log,'),
    ],
    shownBy: 'a snapshot arrives, and matching entries after it stay',
  },
  {
    name: 'the refusal of an earlier term echoes its round',
    source: 'Ongaro 2014, section 6.4',
    harm: 'A leader that was elected again takes an old refusal for a confirmation, and serves a stale read.',
    code: [patch(replication, 'handleAppendEntriesRequest', '{ ...message, round: 0 }', 'message')],
    shownBy: 'several reads are confirmed by one round',
  },
  {
    name: 'the snapshot is encoded again for every chunk',
    source: 'work for each message that depends on the size of the state',
    harm: 'A transfer takes quadratic time, during which the leader is slow to answer its clients.',
    code: [patch('impl/raft/chunks.ts', 'layoutOf', 'layouts.set(machine, layout);', '')],
    shownBy: 'a snapshot is encoded once, however many chunks it has',
  },
  {
    name: 'an embedded server hands unknown inputs to Raft',
    source: 'a dispatch whose default branch is the wrong one',
    harm: 'A stray input makes the server throw, and its clients wait for a restart or an election.',
    code: [
      patch(
        'impl/raft/embedded-server.ts',
        'embeddedServer',
        "input?.type === 'transfer'",
        "host.input === undefined || input?.type === 'transfer'",
      ),
    ],
    shownBy: 'without the optional parts, proposals are applied and transfers are the only input',
  },
];
