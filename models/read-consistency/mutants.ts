/** Bugs with a history: the ways in which stores answered too soon, in the code and in the spec. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const client = 'impl/read-consistency/client.ts';
const election = 'impl/read-consistency/election.ts';
const message = 'impl/read-consistency/message.ts';
const program = 'impl/read-consistency/replica-program.ts';
const reading = 'impl/read-consistency/reading.ts';
const replica = 'impl/read-consistency/replica.ts';
const replication = 'impl/read-consistency/replication.ts';

const ongaro = 'Ongaro 2014, section 6.4';
const terry = 'Terry et al. 1994';

export const mutants: readonly Mutant[] = [
  {
    name: 'the leader answers a strong read alone',
    source: 'Kingsbury, Jepsen: etcd and Consul, 2014; MongoDB stale reads, 2015',
    code: [patch(reading, 'offer', ' && isMajority(state, sure)', '')],
    shownBy: 'the old leader, behind a partition, lets a strong read wait',
    spec: brokenSpec('MCReadHistoryBrokenLocalRead.cfg', 'LinReadInv'),
  },
  {
    name: 'a new leader answers before an entry of its own is committed',
    source: `${ongaro}: the first step of ReadIndex`,
    code: [patch(reading, 'offer', 'knowsCommitted(state) && ', '')],
    shownBy: 'a new leader answers no strong read before its first entry is committed',
    spec: brokenSpec('MCReadHistoryBrokenTooSoon.cfg', 'LinReadInv'),
  },
  {
    name: 'a lease counts from its answers, and not from its request',
    source: 'Gray and Cheriton 1989: the time under way is taken off the lease',
    code: [
      patch(
        reading,
        'hearPromised',
        'return nothing({ ...state, lease: { number, promised } });',
        `return {
           state: { ...state, lease: { number, promised } },
           effects: [{ kind: 'setTimer', timer: 'lease', ticks: state.setting.leaseTicks }],
         };`,
      ),
    ],
    shownBy: 'the clock of a leader stands still, and its lease read misses a write',
    spec: brokenSpec('MCReadClocksBrokenFromAnswer.cfg', 'LeaseFreshInv'),
  },
  {
    name: 'a promise lasts no longer than the lease',
    source: `${ongaro}.1: leases measured by clocks that may drift, or be set`,
    code: [patch(message, 'promiseTicks', '(leaseTicks * 4) / 3', 'leaseTicks')],
    shownBy: 'the clock of a leader stands still, and its lease read misses a write',
    spec: brokenSpec('MCReadClocksBrokenDrift.cfg', 'LeaseFreshInv'),
  },
  {
    name: 'a follower confirms a lease, and promises nothing',
    source: 'a heartbeat taken for a lease',
    code: [
      patch(reading, 'promise', '{ ...state, hasPromised: true }', 'state'),
      patch(reading, 'promise', 'keepPromise(state), ', ''),
    ],
    shownBy: 'a leader with a lease answers alone, and nobody else is elected meanwhile',
    spec: brokenSpec('MCReadClocksBrokenNoPromise.cfg', 'LeaseFreshInv'),
  },
  {
    name: 'a restart forgets a promise',
    source: 'Gray and Cheriton 1989: after a crash the server waits for the longest lease',
    code: [patch(replica, 'firstReplica', 'hasLeases(setting)', 'false')],
    shownBy: 'a follower restarts, and keeps a promise that it may have given',
  },
  {
    name: 'a follower shows what it has, committed or not',
    source: 'MongoDB: read concern local shows what may be rolled back',
    code: [
      patch(
        replication,
        'hear',
        'Math.max(log.commit, message.commit)',
        'Math.max(log.commit, endOf(piece))',
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCReadHistoryBrokenUncommitted.cfg', 'RefinesReadLevels'),
  },
  {
    name: 'a replica answers a client that has seen more',
    source: `${terry}: read your writes`,
    code: [patch(reading, 'readSession', 'log.commit >= token', 'log.commit >= 0 * token')],
    shownBy: 'Alice hops to a lagging follower, and still sees her own write',
    spec: brokenSpec('MCReadConsistencyBrokenNoToken.cfg', 'ReadYourWritesProp'),
  },
  {
    name: 'a session goes on from its last answer',
    source: `${terry}: a token that is replaced, and not merged`,
    code: [patch(client, 'show', 'Math.max(client.seen, at)', 'at')],
    shownBy: 'Alice looks at an old state, and her session does not go back',
    spec: brokenSpec('MCReadConsistencyBrokenLastAnswer.cfg', 'SeenGoesOnProp'),
  },
  {
    name: 'a follower counts no time',
    source: 'a bound that is measured in operations, where the promise is a time',
    code: [patch(program, 'ended', '{ ...state, bound: undefined }', 'state')],
    shownBy:
      'a follower that was told how much is committed answers alone for a while, and misses a write',
    spec: brokenSpec('MCReadClocksBrokenCounted.cfg', 'BoundedStaleInv'),
  },
  {
    name: 'a replica listens to an earlier leader',
    source: 'the epoch of a message is not looked at',
    code: [patch(replication, 'hear', 'if (epoch < state.epoch) return undefined;', '')],
    shownBy: 'refine',
    spec: brokenSpec('MCReadConsistencyBrokenOldLeader.cfg', 'PrefixOnlyInv'),
  },
  {
    name: 'a new leader goes on with its own log',
    source: 'an election that asks who is there, and not what they have',
    code: [
      patch(
        election,
        'lead',
        '[...grants.values()].reduce(longer, ownGrant(log))',
        'ownGrant(log)',
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCReadConsistencyBrokenOwnLog.cfg', 'PrefixOnlyInv'),
  },
  {
    name: 'a follower that does not answer is sent all that it lacks with every write',
    source: 'no flow control: etcd/raft probes such a follower, and has one snapshot in flight',
    code: [patch(replication, 'append', 'isLagging(state, dest)', 'false')],
    shownBy: 'soak',
  },
];
