/** Known bugs of membership changes, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const configuration = 'impl/raft/membership/configuration.ts';
const replication = 'impl/raft/replication.ts';
const configure = 'impl/raft-reconfig/configure.ts';
const pending = 'impl/raft-reconfig/pending.ts';
const removal = 'impl/raft-reconfig/removal.ts';

const joins = 'a server joins as a learner, catches up, and becomes a voter';
const joint = 'joint consensus replaces two voters, and the next leader completes it';

/** test/protocols/raft-reconfig shows what a client sees of it. */
export const changesTooEarly = [
  patch(configure, 'isSettled', 'termAt(server, commitIndex) === currentTerm', 'true'),
];

export const mutants: readonly Mutant[] = [
  {
    name: 'a new leader changes the membership before it has committed an entry',
    source: 'Ongaro, raft-dev, 10 July 2015',
    harm: 'Two quorums need not intersect, so an acknowledged write is lost.',
    code: changesTooEarly,
    shownBy: 'a new leader commits an entry of its term before it changes the membership',
    spec: brokenSpec('MCRaftReconfigBroken2015.cfg', 'LeaderCompletenessInv'),
  },
  {
    name: 'a second change begins while the first is uncommitted',
    source: 'Ongaro 2014, section 4.1',
    harm: 'The old voters elect a leader that lacks acknowledged writes.',
    code: [
      patch(configure, 'isSettled', 'if (configurationIndex > commitIndex) return false;', ''),
    ],
    shownBy: joins,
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
    shownBy: joins,
    spec: brokenSpec('MCRaftReconfigBrokenUnapplied.cfg', 'LeaderCompletenessInv'),
  },
  {
    name: 'a configuration stays in effect when its entry is overwritten',
    source: 'Ongaro 2014, section 4.1',
    harm: 'The server counts quorums that no other uses, so writes can be lost.',
    code: [
      patch(
        replication,
        'handleAppendEntriesRequest',
        '...latestConfiguration(extended)',
        '...(entries.some((entry) => entry.configuration) ? latestConfiguration(extended) : {})',
      ),
    ],
    shownBy: 'an uncommitted configuration is rolled back',
    spec: brokenSpec('MCRaftReconfigBrokenNoRollback.cfg', 'LatestConfigInv'),
  },
  {
    name: 'a learner is promoted before it has caught up',
    source: 'Ongaro 2014, figure 4.4',
    harm: 'No write commits until the new voter has the log.',
    code: [patch(pending, 'obstacleTo', '!isCaughtUp(server, peer, goal)', 'false')],
    shownBy: 'a learner that is down is not promoted, and writes continue',
    spec: brokenSpec('MCRaftReconfigBrokenNoCatchUp.cfg', 'ReconfigCompletesProp'),
  },
  {
    name: 'a joint configuration asks only the new voters',
    source: 'Ongaro 2014, figure 4.2',
    harm: 'Old and new voters elect a leader each, and one loses its writes.',
    code: [patch(configuration, 'isQuorumOf', '!isJoint(configuration) ||', 'true ||')],
    shownBy: 6,
    spec: brokenSpec('MCRaftReconfigBrokenNewMajority.cfg', 'ElectionSafetyInv'),
  },
  {
    name: 'only the leader that began joint consensus ends it',
    source: 'openraft FAQ, a cluster that stays in a joint configuration',
    harm: 'No later change completes.',
    code: [
      patch(
        configure,
        'leaveJoint',
        '!isSettled(server)',
        '!isSettled(server) || termAt(server, server.configurationIndex) !== server.currentTerm',
      ),
    ],
    shownBy: joint,
    spec: brokenSpec('MCRaftReconfigBrokenStuckJoint.cfg', 'ReconfigCompletesProp'),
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
    shownBy: 'a removed leader steps down if its successor does not take over',
    spec: brokenSpec('MCRaftReconfigBrokenCountsSelf.cfg', 'LeaderCompletenessInv'),
  },
  {
    name: 'a removed server returns with an empty disk under its old name',
    source: 'Ongaro 2014, section 3.8',
    harm: 'The server helps to elect a leader that lacks acknowledged writes.',
    spec: brokenSpec('MCRaftReconfigBrokenWiped.cfg', 'LeaderCompletenessInv'),
  },
  {
    name: 'a server stops campaigning as soon as its log has its removal',
    source: 'Ongaro 2014, figure 4.6',
    harm: 'No server can be elected, so no request is answered again.',
    code: [patch(configuration, 'mayCampaign', 'configurationIndex > commitIndex &&', 'false &&')],
    shownBy: 'a server whose removal is uncommitted is elected, because no other can be',
  },
  {
    name: 'a snapshot loses the membership',
    source: 'Ongaro 2014, section 5.1',
    harm: 'After a restart the server counts the first voters, so writes can be lost.',
    code: [
      patch('impl/raft/storage/codec.ts', 'machineOfData', '...rest };', 'ended: rest.ended };'),
    ],
    shownBy: 'a snapshot carries the membership, also over a restart',
  },
  {
    name: 'a removed server is never notified',
    source: 'Ongaro 2014, section 4.2.3',
    harm: 'The removed server campaigns for ever, and keeps its clients from the cluster.',
    code: [patch(removal, 'notifyRemoved', '[...leaving, candidate]', 'leaving')],
    shownBy:
      'a server that has missed its removal does not disrupt the leader, and stops campaigning',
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
    shownBy: 'a learner that is down is not promoted, and writes continue',
  },
];
