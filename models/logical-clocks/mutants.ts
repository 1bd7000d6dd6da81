/** Known bugs of logical clocks and of Lamport's lock. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const folder = 'impl/logical-clocks';
const program = `${folder}/lock-program.ts`;

/** Patches the records that a restart reads. */
function replayedEvents(change: string) {
  const known = 'replay(newProcess(self, processes), records)';
  return patch(program, 'start', known, `((known) => (${change}))(${known})`);
}

export const mutants: readonly Mutant[] = [
  {
    name: 'ties between equal times are not broken by name, and two processes hold the lock',
    source: 'Lamport 1978: a total order needs an order of the processes',
    harm: 'Two clients hold the lock at the same time.',
    code: [patch(`${folder}/lamport-clock.ts`, 'isBefore', ' && one.process < other.process', '')],
    demonstration: 'Alice and Bob ask at the same time, and her name comes first',
    spec: brokenSpec('MCLamportMutexBrokenTie.cfg', 'MutualExclusionInv'),
  },
  {
    name: 'a process that takes a message does not put its clock forward',
    source: 'Lamport 1978: implementation rule IR2(b)',
    harm: 'A later request gets an earlier ticket, so tickets no longer fence.',
    code: [
      patch(
        `${folder}/lamport-clock.ts`,
        'timeAfter',
        'Math.max(last, heard) + 1',
        'last + 1 + 0 * heard',
      ),
    ],
    spec: brokenSpec('MCLamportMutexBrokenOwnTime.cfg', 'ClockConditionProp'),
  },
  {
    name: 'a reply overtakes a request, and two processes hold the lock',
    source: 'Lamport 1978: messages are received in the order in which they are sent',
    harm: 'Two clients hold the lock at the same time.',
    code: [
      patch(`${folder}/link.ts`, 'isNext', 'letter.number === taken + 1', 'letter.number > taken'),
    ],
    demonstration: "Bob's reply overtakes his request, and Carol does not enter on it",
    spec: brokenSpec('MCLamportMutexBrokenOvertaking.cfg', 'MutualExclusionInv'),
  },
  {
    name: 'a process restarts without its queue',
    source: 'the paper has no crashes, so it needs no durable queue',
    harm: 'After a restart two clients hold the lock.',
    code: [replayedEvents('{ ...known, queue: new Map() }')],
    demonstration: 'Bob restarts, and still knows that Alice holds the lock',
    spec: brokenSpec('MCLamportMutexBrokenVolatile.cfg', 'MutualExclusionInv'),
  },
  {
    name: 'taking a message is not counted as an event, and concurrent events look ordered',
    source: 'Mattern 1989: the receiver counts its own event as well',
    harm: 'A race detector that reads the vectors misses a race.',
    code: [
      patch(
        `${folder}/vector-clock.ts`,
        'vectorAfter',
        'at === place ? 1',
        'at === place && heard === last ? 1',
      ),
    ],
    spec: brokenSpec('MCVectorClockBrokenUncounted.cfg', 'VectorIffInv'),
  },
  {
    name: 'one bad clock puts all others forward',
    source: 'CockroachDB: a node whose clock is too far from the others stops',
    harm: 'All timestamps are a year ahead of the time of day.',
    code: [
      patch(
        `${folder}/hybrid-clock.ts`,
        'isTooFar',
        'heard.time > now + driftMax',
        'heard.time > now + driftMax + Number.MAX_VALUE',
      ),
    ],
    spec: brokenSpec('MCHybridClockBrokenUnboundedSkew.cfg', 'BoundProp'),
  },
  {
    name: 'the hybrid clock does not survive a restart',
    source: 'a physical clock may be set back while its process is down',
    harm: 'A later event gets an earlier timestamp.',
    code: [
      replayedEvents('{ ...known, stamp: { ...known.stamp, hybrid: { time: 0, count: 0 } } }'),
    ],
    spec: brokenSpec('MCHybridClockBrokenVolatile.cfg', 'MonotoneProp'),
  },
];
