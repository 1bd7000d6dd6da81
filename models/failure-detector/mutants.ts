/** Known bugs of failure detectors, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const membership = 'impl/failure-detector/membership.ts';
const probe = 'impl/failure-detector/probe.ts';
const heartbeat = 'impl/failure-detector/heartbeat-detector.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'the heartbeat detector does not learn from false positives',
    source: 'Chandra and Toueg 1996: the timeout must grow',
    harm: 'A slow but live node is suspected again and again.',
    code: [patch(heartbeat, 'hear', '!hasRestarted ? 1 : 0', '!hasRestarted ? 0 : 0')],
    shownBy: 59,
    spec: brokenSpec('MCHeartbeatDetectorBrokenFixed.cfg', 'EventualStrongAccuracyProp'),
  },
  {
    name: 'heartbeats are timed by the wall clock',
    source: 'a step of the system time distorts the intervals',
    harm: 'Live nodes are suspected.',
    code: [patch(heartbeat, 'hear', 'heardAt: now.monotonic', 'heardAt: now.wall')],
    shownBy: 62,
  },
  {
    name: 'phi has no least deviation',
    source: "Akka's min-std-deviation",
    harm: 'After regular heartbeats, the smallest delay makes a live node a suspect.',
    code: [patch(heartbeat, 'estimate', 'setting.deviationMinTicks', '0.01')],
    shownBy: 58,
  },
  {
    name: 'a duplicate heartbeat is sampled',
    source: 'intervals of zero distort the timeout',
    harm: 'Live nodes are suspected.',
    code: [patch(heartbeat, 'hear', 'sequence <= old.sequence', 'sequence < old.sequence')],
    shownBy: 62,
  },
  {
    name: 'there is no suspicion: a node that does not answer is dead',
    source:
      'Das, Gupta and Motivala, SWIM, DSN 2002, section 4.2: the basic protocol, before it had suspicions',
    harm: 'A few lost messages remove a live node.',
    code: [patch(membership, 'suspect', "status: 'suspect'", "status: 'dead'")],
    shownBy: 'a node learns that it is suspect, and refutes it',
    spec: brokenSpec('MCRefutationWindowBrokenAtOnce.cfg', 'NoFalseDeadInv'),
  },
  {
    name: 'a suspicion is over before a refutation can arrive',
    source: 'Das, Gupta and Motivala, SWIM, DSN 2002, section 4.2: the suspicion timeout',
    harm: 'A live node is declared dead although it answers in time.',
    code: [patch(membership, 'windowOf', 'state.setting.windowBeats + roundsOf(state) - 1', '2')],
    shownBy: 'a node crashes, and all others soon declare it dead',
    spec: brokenSpec('MCRefutationWindowBrokenShort.cfg', 'NoFalseDeadInv'),
  },
  {
    name: 'the time that an observer was paused counts',
    source: 'Dadgar, Phillips and Currey, Lifeguard, 2017: slow message processing',
    harm: 'After a pause, an observer reports live nodes as dead.',
    code: [
      patch(
        probe,
        'miss',
        'return step ? beginProbe(step.state, probe.node) :',
        `const timer: SwimEffect = { kind: 'setTimer', timer: probe.node, ticks: 100 };
         const probing = beginProbe(step?.state ?? failed, probe.node);
         return step ? { ...probing, effects: [timer, ...probing.effects] } :`,
      ),
      patch(membership, 'confirm', 'if (member.beats < windowOf(state)) return undefined;', ''),
      patch(
        probe,
        'beat',
        'beat(state: Detector): SwimStep {',
        `beat(state: Detector, timer = 'beat'): SwimStep {
           if (timer !== 'beat') return sequence(state, [(next) => confirm(next, timer), reconnect]);`,
      ),
      patch(probe, 'beat', '[...late, miss, ', '[miss, '),
    ],
    shownBy: 'the observer is paused, wakes up, and declares no node dead',
    spec: brokenSpec('MCRefutationWindowBrokenWallClock.cfg', 'NoFalseDeadInv'),
  },
  {
    name: 'an observer never doubts itself',
    source: 'Dadgar, Phillips and Currey, Lifeguard, 2017: local health',
    harm: 'A node with a bad network reports healthy nodes as dead.',
    code: [patch(probe, 'miss', 'state.localHealth + 1', '0')],
    shownBy:
      'the observer receives nothing for a while, raises its local health multiplier, and declares no node dead',
  },
  {
    name: 'one dead node raises the local health multiplier of all others, and they detect it late',
    source: "Dadgar, Phillips and Currey, Lifeguard, 2017: the helper's nack",
    harm: 'Clients are sent to a crashed node for longer.',
    code: [patch(probe, 'miss', 'probe.helped', 'false')],
    shownBy: 'a node crashes, and all others soon declare it dead',
  },
  {
    name: "a stale 'alive' revives a dead node",
    source: 'Cassandra: gossip about a removed node brought it back',
    harm: 'Clients are sent to a node that has crashed.',
    code: [
      patch(
        membership,
        'isNewer',
        'rankOf(claim.status) > rankOf(old.status)',
        'claim.status !== old.status',
      ),
    ],
    shownBy: "a stale 'alive' arrives late, and the dead node stays dead",
    spec: brokenSpec('MCSwimBrokenStaleAlive.cfg', 'StatusMonotoneProp'),
  },
  {
    name: 'a refutation does not raise the incarnation',
    source:
      'Das, Gupta and Motivala, SWIM, DSN 2002, section 4.2: only a higher incarnation overrides a suspicion',
    harm: 'A live node stays dead forever.',
    code: [patch(membership, 'refute', 'claim.incarnation + 1', 'claim.incarnation')],
    shownBy: 'a node learns that it was declared dead, and refutes it',
    spec: brokenSpec('MCSwimBrokenSameIncarnation.cfg', 'ConvergesProp'),
  },
  {
    name: 'an observer raises the incarnation of another node',
    source:
      'Das, Gupta and Motivala, SWIM, DSN 2002, section 4.2: only the node itself may do that',
    harm: 'A stale message makes a crashed node look alive.',
    code: [
      patch(
        membership,
        'hear',
        'return applyClaim(state, claim);',
        "return applyClaim(state, state.members.get(claim.node)?.status === 'suspect' ? { ...claim, incarnation: claim.incarnation + 1 } : claim);",
      ),
    ],
    shownBy: 'a node learns that it was declared dead, and refutes it',
    spec: brokenSpec('MCSwimBrokenForeignIncarnation.cfg', 'IncarnationOwnerInv'),
  },
  {
    name: 'a node that starts again does not know its last incarnation',
    source: 'an incarnation that is kept in memory alone',
    harm: 'A stale claim that it is dead removes a restarted node.',
    code: [patch(membership, 'join', 'last + 1', '1')],
    shownBy: 'a node restarts, and its new incarnation overrides its death',
    spec: brokenSpec('MCSwimBrokenVolatileIncarnation.cfg', 'RefinesMembership'),
  },
  {
    name: 'no node calls the dead, and a group that was cut in two stays so',
    source: 'hashicorp/serf: reconnect_interval',
    harm: 'After a partition has healed, each side still reports the other as dead.',
    code: [patch(probe, 'reconnect', "({ status }) => status === 'dead'", '() => false')],
    shownBy: 'a partition cuts the group in two, and it comes together again',
  },
  {
    name: 'a suspect is not notified of the suspicion',
    source: 'Dadgar, Phillips and Currey, Lifeguard, 2017: the buddy system',
    harm: 'A live node cannot refute in time, and is declared dead.',
    code: [
      patch(
        'impl/failure-detector/gossip.ts',
        'gossip',
        "if (members.get(dest)?.status !== 'alive') must.add(dest);",
        '',
      ),
    ],
    shownBy: 'the observer is paused, wakes up, and declares no node dead',
  },
  {
    name: 'a node keeps all of its incarnations on disk',
    source: 'a log without compaction',
    harm: 'The disk grows with every restart and refutation, until the node cannot start.',
    code: [
      patch(
        'impl/failure-detector/detector-program.ts',
        'compacted',
        'records.slice(-1)',
        'records',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'the heartbeat detector keeps all of its incarnations on disk',
    source: 'a log without compaction',
    harm: 'The disk grows with every restart, until the node cannot start.',
    code: [patch(heartbeat, 'compacted', 'records.slice(-1)', 'records')],
    shownBy: 'soak',
  },
];
