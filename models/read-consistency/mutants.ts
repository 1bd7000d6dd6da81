/** Known ways in which stores reply too soon, in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const client = 'impl/read-consistency/client.ts';
const promises = 'impl/read-consistency/promises.ts';
const reading = 'impl/read-consistency/reading.ts';

const strongCase = "case 'strong':\n      return read.isConfirmed === true;";

export const mutants: readonly Mutant[] = [
  {
    name: 'the leader answers a strong read alone',
    source: 'Kingsbury, Jepsen: etcd and Consul, 2014',
    harm: 'A deposed leader returns overwritten values.',
    code: [
      patch(reading, 'mayReply', strongCase, "case 'strong': return replica.leadingTerm !== null;"),
    ],
    spec: brokenSpec('MCReadIndexBrokenLocalRead.cfg', 'FreshReadInv'),
    demonstration: 'a deposed leader does not answer a strong read',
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
    spec: brokenSpec('MCReadClocksBrokenFromAnswer.cfg', 'LeaseFreshInv'),
  },
  {
    name: 'a lease is measured on the wall clock',
    source: 'Ongaro 2014, section 6.4.1',
    harm: 'When the system time is set back, a deposed leader continues answering.',
    code: [
      patch(reading, 'askLease', 'now.monotonic', 'now.wall'),
      patch(reading, 'hasLease', 'now.monotonic', 'now.wall'),
    ],
  },
  {
    name: 'a restart forgets a promise',
    source: 'Gray and Cheriton 1989',
    harm: 'A restarted follower elects a leader during the lease.',
    code: [patch(promises, 'keepingPromises', 'step.state.raft.isNew ?', 'true ?')],
    demonstration: 'both followers restart during a lease, and elect no other leader',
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
    spec: brokenSpec('MCReadConsistencyBrokenUncommitted.cfg', 'PrefixOnlyInv'),
  },
  {
    name: 'a replica answers a client that has seen more',
    source: 'Terry et al. 1994',
    harm: 'A client does not read its own write.',
    code: [patch(reading, 'mayReply', '>= read.token', '>= 0')],
    spec: brokenSpec('MCReadConsistencyBrokenNoToken.cfg', 'SessionReadInv'),
    demonstration: 'Alice moves to a lagging follower, and still reads her own write',
  },
  {
    name: 'the session token is replaced, and not merged',
    source: 'Terry et al. 1994',
    harm: 'After one stale read, session reads go back in time.',
    code: [patch(client, 'completeAt', 'Math.max(client.seen, at)', 'at')],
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
    spec: brokenSpec('MCReadClocksBrokenCounted.cfg', 'BoundedStaleInv'),
  },
];
