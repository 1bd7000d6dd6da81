/** Known ways in which stores reply too soon, in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const client = 'impl/read-consistency/client.ts';
const message = 'impl/read-consistency/message.ts';
const promises = 'impl/read-consistency/promises.ts';
const reading = 'impl/read-consistency/reading.ts';

const strongCase = "case 'strong':\n      return read.isConfirmed === true;";
const stillClock = "a leader's clock stands still, and its lease read misses a write";

export const mutants: readonly Mutant[] = [
  {
    name: 'the leader answers a strong read alone',
    source: 'Kingsbury, Jepsen: etcd and Consul, 2014',
    harm: 'A deposed leader returns overwritten values.',
    code: [
      patch(reading, 'mayReply', strongCase, "case 'strong': return replica.leadingTerm !== null;"),
    ],
    shownBy: 'a deposed leader does not answer a strong read',
    spec: brokenSpec('MCReadIndexBrokenLocalRead.cfg', 'FreshReadInv'),
  },
  {
    name: 'a new leader answers before an entry of its own is committed',
    source: 'Ongaro 2014, section 6.4',
    harm: 'A read misses the last writes of the previous leader.',
    code: [
      patch(
        reading,
        'wait',
        'if (leadingTerm === null || read.round',
        'if (leadingTerm === null) return reply(state, read, replica);\nif (read.round',
      ),
    ],
    shownBy: 'a new leader answers no strong read before its first entry is committed',
    spec: brokenSpec('MCReadIndexBrokenTooSoon.cfg', 'FreshReadInv'),
  },
  {
    name: 'a lease counts from its confirmation, and not from its request',
    source: 'Gray and Cheriton 1989',
    harm: 'The lease outlasts the promises, and a read is stale.',
    code: [
      patch(
        reading,
        'onEvent',
        'return serve(confirmed(state, event.id), replica);',
        `{ const next = confirmed(state, event.id);
           const until = replica.now.monotonic + state.setting.leaseTicks;
           return serve({ ...next, lease: next.lease && { ...next.lease, until } }, replica); }`,
      ),
    ],
    shownBy: 26,
    spec: brokenSpec('MCReadClocksBrokenFromAnswer.cfg', 'LeaseFreshInv'),
  },
  {
    name: 'a lease lasts as long as a bound',
    source: 'two durations that are equal by default',
    harm: 'With a longer bound, lease reads are stale.',
    code: [patch(reading, 'askLease', 'setting.leaseTicks', 'setting.boundTicks')],
    shownBy: stillClock,
  },
  {
    name: 'a lease is measured on the wall clock',
    source: 'Ongaro 2014, section 6.4.1',
    harm: 'When the system time is set back, a deposed leader continues answering.',
    code: [
      patch(reading, 'askLease', 'now.monotonic', 'now.wall'),
      patch(reading, 'hasLease', 'now.monotonic', 'now.wall'),
    ],
    shownBy: 26,
  },
  {
    name: 'a promise lasts no longer than the lease',
    source: 'Ongaro 2014, section 6.4.1',
    harm: 'With any drift, a lease read can be stale.',
    code: [patch(message, 'promiseTicks', '(leaseTicks * 4) / 3', 'leaseTicks')],
    shownBy: 'soak',
    spec: brokenSpec('MCReadClocksBrokenDrift.cfg', 'LeaseFreshInv'),
  },
  {
    name: 'a follower confirms a lease, and promises nothing',
    source: 'a heartbeat is mistaken for a lease',
    harm: 'Another leader is elected, and lease reads miss its writes.',
    code: [patch(promises, 'promise', 'setting.leaseTicks === 0', 'setting.leaseTicks >= 0')],
    shownBy: 'a leader with a lease answers alone, and no other is elected meanwhile',
    spec: brokenSpec('MCReadClocksBrokenNoPromise.cfg', 'LeaseFreshInv'),
  },
  {
    name: 'a restart forgets a promise',
    source: 'Gray and Cheriton 1989',
    harm: 'A restarted follower elects a leader during the lease.',
    code: [patch(promises, 'keepingPromises', 'step.state.raft.isNew ?', 'true ?')],
    shownBy: 'both followers restart during a lease, and elect no other leader',
  },
  {
    name: 'a leader takes a lease again after a transfer has timed out',
    source: 'Ongaro 2014, section 6.4.1',
    harm: 'A late TimeoutNow elects the successor during that lease.',
    code: [patch(reading, 'askReadIndex', ' && state.transferTerm !== replica.leadingTerm', '')],
    shownBy:
      'a leader that has begun a transfer holds no lease, even if the transfer seems to fail',
  },
  {
    name: 'a replica applies entries that are not committed',
    source: 'MongoDB, read concern local',
    harm: 'A client reads a write that is rolled back.',
    code: [
      patch(
        'impl/raft/sessions/service.ts',
        'apply',
        'server.applied >= server.commitIndex',
        'server.applied >= lastIndex(server)',
      ),
    ],
    shownBy: 'no replica shows a write that the next leader overwrites',
    spec: brokenSpec('MCReadConsistencyBrokenUncommitted.cfg', 'PrefixOnlyInv'),
  },
  {
    name: 'a replica answers a client that has seen more',
    source: 'Terry et al. 1994',
    harm: 'A client does not read its own write.',
    code: [patch(reading, 'mayReply', '>= read.token', '>= 0')],
    shownBy: 'Alice moves to a lagging follower, and still reads her own write',
    spec: brokenSpec('MCReadConsistencyBrokenNoToken.cfg', 'SessionReadInv'),
  },
  {
    name: 'the session token is replaced, and not merged',
    source: 'Terry et al. 1994',
    harm: 'After one stale read, session reads go back in time.',
    code: [patch(client, 'completeAt', 'Math.max(client.seen, at)', 'at')],
    shownBy: 'Alice reads a stale state, and her session does not go back',
    spec: brokenSpec('MCReadConsistencyBrokenLastAnswer.cfg', 'RefinesReadLevels'),
  },
  {
    name: 'a bound does not end with time',
    source: 'staleness counted in operations',
    harm: 'An isolated follower serves old values forever.',
    code: [
      patch(reading, 'readingHost', '{ ...state, bound: undefined }', 'state'),
      patch(reading, 'isWithinBound', 'now.monotonic < bound.until && ', ''),
    ],
    shownBy: 'a bounded read misses a recent write of its own client, until the bound ends',
    spec: brokenSpec('MCReadClocksBrokenCounted.cfg', 'BoundedStaleInv'),
  },
];
