/** Known bugs of membership changes, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const configuration = 'impl/raft/membership/configuration.ts';
const replication = 'impl/raft/replication.ts';
const configure = 'impl/raft-reconfig/configure.ts';
const pending = 'impl/raft-reconfig/pending.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a new leader changes the membership before it has committed an entry',
    source: 'Ongaro, raft-dev, 10 July 2015',
    harm: 'Two quorums need not intersect, so an acknowledged write is lost.',
    code: [patch(configure, 'isSettled', 'termAt(server, commitIndex) === currentTerm', 'true')],
    spec: brokenSpec('MCRaftReconfigBroken2015.cfg', 'LeaderCompletenessInv'),
    demonstration: 'a new leader commits an entry of its term before it changes the membership',
  },
  {
    name: 'a second change begins while the first is uncommitted',
    source: 'Ongaro 2014, section 4.1',
    harm: 'The old voters elect a leader that lacks acknowledged writes.',
    code: [
      patch(configure, 'isSettled', 'if (configurationIndex > commitIndex) return false;', ''),
    ],
    spec: brokenSpec('MCRaftReconfigBrokenTwoChanges.cfg', 'LeaderCompletenessInv'),
  },
  {
    name: 'a follower uses a configuration only once it is applied',
    source: 'etcd-io/raft, issue 456: a guard that its TLA+ model lacked, and its code has',
    harm: 'A server campaigns with an old quorum, and overwrites acknowledged writes.',
    code: [
      patch(
        replication,
        'handleAppendEntriesRequest',
        'latestConfiguration(extended)',
        'latestConfiguration({ ...extended, log: entriesFrom(extended, server.snapshot.index + 1, server.applied) })',
      ),
    ],
    spec: brokenSpec('MCRaftReconfigBrokenUnapplied.cfg', 'LeaderCompletenessInv'),
  },
  {
    name: 'a learner is promoted before it has caught up',
    source: 'Ongaro 2014, figure 4.4',
    harm: 'No write commits until the new voter has the log.',
    code: [patch(pending, 'obstacleTo', '!isCaughtUp(server, peer, goal)', 'false')],
    spec: brokenSpec('MCRaftReconfigBrokenNoCatchUp.cfg', 'ReconfigCompletesProp'),
    demonstration: 'a learner that is down is not promoted, and writes continue',
  },
  {
    name: 'a joint configuration asks only the new voters',
    source: 'Ongaro 2014, figure 4.2',
    harm: 'Old and new voters elect a leader each, and one loses its writes.',
    code: [patch(configuration, 'isQuorumOf', '!isJoint(configuration) ||', 'true ||')],
    spec: brokenSpec('MCRaftReconfigBrokenNewMajority.cfg', 'ElectionSafetyInv'),
  },
  {
    name: 'a leader that has removed itself counts its own copy',
    source: 'Ongaro 2014, section 4.2.2',
    harm: 'A write is acknowledged that only a minority of the voters has.',
    code: [
      patch(
        replication,
        'replicated',
        'isQuorum(server, holders)',
        'isQuorum(server, holders) || (!server.configuration.voters.includes(self) && 2 * holders.length > server.configuration.voters.length)',
      ),
    ],
    spec: brokenSpec('MCRaftReconfigBrokenCountsSelf.cfg', 'LeaderCompletenessInv'),
  },
  {
    name: 'a snapshot loses the membership',
    source: 'Ongaro 2014, section 5.1',
    harm: 'After a restart the server counts the first voters, so writes can be lost.',
    code: [
      patch('impl/raft/storage/codec.ts', 'machineOfData', '...rest };', 'ended: rest.ended };'),
    ],
  },
  {
    name: 'a late copy of a refused change takes effect',
    source: 'Ongaro 2014, section 6.3',
    harm: 'The client is told that the change failed, and it happens anyway.',
    code: [
      patch(
        pending,
        'isObsolete',
        'command.number >= request.number',
        'command.number > request.number',
      ),
    ],
  },
];
