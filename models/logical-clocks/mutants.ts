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
    name: 'a message in the reorder buffer is acknowledged',
    source: 'RFC 2018, section 8: the receiver may lose its buffer',
    harm: 'After a crash a message is missing, and a client waits for the lock forever.',
    code: [
      patch(
        'impl/logical-clocks/lock-program.ts',
        'acknowledging',
        'linkTo(known, dest).taken,',
        'linkTo(known, dest).taken + step.state.early.length,',
      ),
    ],
    spec: brokenSpec('MCOrderedLinkBrokenEarlyAck.cfg', 'NothingLostInv'),
  },
  {
    name: 'ties between equal times are not broken by name, and two processes hold the lock',
    source: 'Lamport 1978: a total order needs an order of the processes',
    harm: 'Two clients hold the lock at the same time.',
    code: [patch(`${folder}/lamport-clock.ts`, 'isBefore', ' && one.process < other.process', '')],
    shownBy: 'Alice and Bob ask at the same time, and her name comes first',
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
    shownBy: 'Alice holds the lock, and Bob gets it when she releases it',
    spec: brokenSpec('MCLamportMutexBrokenOwnTime.cfg', 'ClockConditionProp'),
  },
  {
    name: 'a reply overtakes a request, and two processes hold the lock',
    source: 'Lamport 1978: messages are received in the order in which they are sent',
    harm: 'Two clients hold the lock at the same time.',
    code: [
      patch(`${folder}/link.ts`, 'isNext', 'letter.number === taken + 1', 'letter.number > taken'),
    ],
    shownBy: "Bob's reply overtakes his request, and Carol does not enter on it",
    spec: brokenSpec('MCLamportMutexBrokenOvertaking.cfg', 'MutualExclusionInv'),
  },
  {
    name: 'a process that is first in its own queue does not wait for the others',
    source: 'Lamport 1978: rule 5 (ii)',
    harm: 'Two clients hold the lock at the same time.',
    code: [patch(`${folder}/process.ts`, 'holdsLock', ', ...state.heard]', ']')],
    shownBy: "Bob's reply overtakes his request, and Carol does not enter on it",
    spec: brokenSpec('MCLamportMutexBrokenNoReplies.cfg', 'MutualExclusionInv'),
  },
  {
    name: 'a process restarts without its queue',
    source: 'the paper has no crashes, so it needs no durable queue',
    harm: 'After a restart two clients hold the lock.',
    code: [replayedEvents('{ ...known, queue: new Map() }')],
    shownBy: 'Bob restarts, and still knows that Alice holds the lock',
    spec: brokenSpec('MCLamportMutexBrokenVolatile.cfg', 'MutualExclusionInv'),
  },
  {
    name: 'an event is sent before it is on disk',
    source: 'a send before the write',
    harm: 'A request that its process has forgotten is never released, so all other clients wait forever.',
    code: [
      patch(
        program,
        'applyEvent',
        "[{ kind: 'persist', record: event }, ...letters.map(send)]",
        "[...letters.map(send), { kind: 'persist', record: event }]",
      ),
    ],
    shownBy: 'Alice crashes during her request, and the request is withdrawn',
  },
  {
    name: 'a process that died inside still has the lock when it is back',
    source: 'Lamport 1978: every process must take part',
    harm: 'All other clients wait forever.',
    code: [patch(program, 'start', '[...known.queue.keys()]', '[].map(String)')],
    shownBy: 'Alice crashes while she holds the lock, and Bob gets the lock when she is back',
    spec: brokenSpec('MCLamportMutexBrokenCrashStop.cfg', 'RequestGrantedProp'),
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
    shownBy: 'Alice holds the lock, and Bob gets it when she releases it',
    spec: brokenSpec('MCVectorClockBrokenUncounted.cfg', 'VectorIffInv'),
  },
  {
    name: 'a process that was restored counts the same events again',
    source: 'a replica with an old name and an old disk',
    harm: 'The new events of the restored process look older than events that they do not precede.',
    code: [
      replayedEvents(
        '{ ...known, stamp: { ...known.stamp, vector: known.stamp.vector.map(() => 0) } }',
      ),
    ],
    shownBy: 'Bob restarts, and still knows that Alice holds the lock',
    spec: brokenSpec('MCVectorClockBrokenReusedVector.cfg', 'VectorIffInv'),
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
    shownBy: "Carol's clock is a year ahead, and no other process follows it",
    spec: brokenSpec('MCHybridClockBrokenUnboundedSkew.cfg', 'BoundProp'),
  },
  {
    name: 'the hybrid clock does not survive a restart',
    source: 'a physical clock may be set back while its process is down',
    harm: 'A later event gets an earlier timestamp.',
    code: [
      replayedEvents('{ ...known, stamp: { ...known.stamp, hybrid: { time: 0, count: 0 } } }'),
    ],
    shownBy: 'Bob restarts with a physical clock that was set back, and his hybrid clock continues',
    spec: brokenSpec('MCHybridClockBrokenVolatile.cfg', 'MonotoneProp'),
  },
  {
    name: 'a message that overtakes another is dropped',
    source: 'go-back-N on a network that reorders',
    harm: 'A backlog forms, and a client starves.',
    code: [
      patch(
        'impl/logical-clocks/lock-program.ts',
        'take',
        'buffered(state, letter, reorderMax)',
        'state',
      ),
    ],
    shownBy: 'soak',
  },
];
