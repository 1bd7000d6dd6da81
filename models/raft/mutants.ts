/** Known bugs of Raft, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const election = 'impl/raft/election.ts';
const replication = 'impl/raft/replication.ts';
const server = 'impl/raft/server.ts';
const service = 'impl/raft/sessions/service.ts';
const machine = 'impl/raft/sessions/machine.ts';
const codec = 'impl/raft/storage/codec.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'the leader confirms a write before it is replicated',
    source: 'the naive design: asynchronous replication with failover',
    harm: 'A confirmed write is lost when the leader crashes.',
    code: [patch(replication, 'replicated', 'isQuorum(server, holders)', 'holders.length > 0')],
    demonstration: 'the leader crashes with the only copy of a write',
  },
  {
    name: 'an entry of an earlier term is committed by counting',
    source: 'Ongaro and Ousterhout 2014, figure 8: what the first descriptions of Raft did',
    harm: 'An entry that was committed and applied is overwritten by a later leader, so an acknowledged write is lost.',
    code: [
      patch(
        replication,
        'replicated',
        'if (termAt(server, index) !== currentTerm) continue;',
        'if (termAt(server, index) > currentTerm) continue;',
      ),
    ],
    spec: brokenSpec('MCRaftCoreBrokenFigure8.cfg', 'LeaderCompletenessInv'),
    demonstration: 'figure 8 to its end: an entry on a majority is overwritten',
  },
  {
    name: 'a server forgets its vote in a crash',
    source: 'Vanlightly, raft-tlaplus, RaftFsync',
    harm: 'Two leaders are elected in one term, and each acknowledges writes that the other overwrites.',
    code: [patch(codec, 'dataOfChange', '[currentTerm, votedFor,', '[currentTerm, null,')],
    spec: brokenSpec('MCRaftCoreBrokenForgetsVote.cfg', 'ElectionSafetyInv'),
  },
  {
    name: 'a server votes without comparing logs',
    source: 'Ongaro and Ousterhout 2014, section 5.4.1: the election restriction',
    harm: 'A server that lacks an acknowledged write becomes leader and erases it from the others.',
    code: [patch(server, 'isUpToDate', 'lastLogTerm > term ||', 'lastLogTerm >= 0 ||')],
    spec: brokenSpec('MCRaftCoreBrokenAnyLog.cfg', 'LeaderCompletenessInv'),
  },
  {
    name: 'a deposed leader answers reads',
    source: 'Jepsen: etcd and Consul, 2014; Ongaro 2014, section 6.4',
    harm: "A client reads an old value after another client's write has been acknowledged.",
    code: [patch(service, 'answerRead', 'if (!isQuorum(server, read.acks)) return undefined;', '')],
    spec: brokenSpec('MCRaftHistoryBrokenLocalRead.cfg', 'ReadsAreFreshProp'),
    demonstration: 'a deposed leader does not answer a read from its own store',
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
    spec: brokenSpec('MCRaftHistoryBrokenNoSessions.cfg', 'RefinesLinearizableStore'),
    demonstration: 'a retried command is executed once',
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
    spec: brokenSpec('MCRaftLeadershipBrokenNoLease.cfg', 'EventuallyLeaderProp'),
  },
];
