/**
 * Maps a group of heartbeat detectors to HeartbeatDetector.tla: node a is the observer, and b and c
 * are the processes.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  type NodeWorld,
  timeOf,
  type World,
} from 'lockstep/model';
import {
  timeoutOf as expiredTimeout,
  type Heartbeat,
  type Observer,
  type Peer,
} from '../../impl/failure-detector/heartbeat-detector.ts';

const spec = defineSignature({
  module: 'HeartbeatDetector',
  variables: ['up', 'inc', 'isStable', 'known', 'silence', 'timeout', 'mistakes', 'suspected'],
  actions: {
    Elapse: ['ticks'],
    Suspect: ['p'],
    Hear: ['p', 'n', 'next'],
    Crash: ['p'],
    Restart: ['p'],
    Forget: [],
    Stabilize: [],
  },
});
type Action = ActionOf<typeof spec>;

const observer = 'a';
const processes = ['b', 'c'];
/** `MaxTicks` in the configuration. */
const enough = 200;

/**
 * Of the two detectors, only this one reads the clock. A SWIM group stays in this module's initial
 * state.
 */
const usesHeartbeats = ({ protocol }: World): boolean => protocol.readsClock === true;

function peerOf(world: World, node: NodeId): Peer | undefined {
  if (!usesHeartbeats(world)) return undefined;
  return (world.nodes.get(observer)?.state as Observer | undefined)?.peers.get(node);
}

const silenceOf = (world: World, { heardAt }: Peer): number =>
  Math.min(enough, timeOf(world, observer).monotonic - heardAt);

/**
 * The duration of the timer that is running. A suspected peer has none: its timeout is the one that
 * expired.
 */
function timeoutOf(world: World, node: NodeId, peer: Peer): number {
  if (peer.incarnation === 0) return 1;
  const { state, timers } = world.nodes.get(observer) as NodeWorld;
  const running = timers.get(`suspect ${node}`);
  return Math.min(enough, running ?? expiredTimeout((state as Observer).setting, peer));
}

export const heartbeatMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const each = (initial: number, pick: (peer: Peer, node: NodeId) => number) =>
      new Map(
        processes.map((node) => {
          const peer = peerOf(world, node);
          return [node, peer === undefined ? initial : pick(peer, node)];
        }),
      );
    const nodeOf = (node: NodeId) => (usesHeartbeats(world) ? world.nodes.get(node) : undefined);
    return {
      up: new Set(processes.filter((node) => nodeOf(node)?.up ?? true)),
      inc: new Map(processes.map((node) => [node, nodeOf(node)?.records.at(-1) ?? 1])),
      // A history assumes no bound on delay, so `Stabilize` is never taken.
      isStable: false,
      known: each(0, ({ incarnation }) => incarnation),
      silence: each(0, (peer) => silenceOf(world, peer)),
      timeout: each(1, (peer, node) => timeoutOf(world, node, peer)),
      mistakes: each(0, ({ falsePositives }) => falsePositives),
      suspected: new Set(processes.filter((node) => peerOf(world, node)?.isSuspected)),
    };
  },
  actions: {
    call: () => [],
    elapse: elapsed,
    timer: observed,
    deliver: observed,
    restart: ({ node, after, effects }) =>
      usesHeartbeats(after) && processes.includes(node) && effects.length > 0
        ? [['Restart', node]]
        : [],
    crash({ node, event, after, effects }) {
      // A start that crashed before its record was durable has not happened.
      const hasRun = (event.type as string) !== 'restart' || effects.length > 0;
      if (!usesHeartbeats(after) || !hasRun) return [];
      if (node === observer) return [['Forget']];
      return processes.includes(node) ? [['Crash', node]] : [];
    },
  },
});

function elapsed({ before, after }: MappingContext): readonly Action[] {
  if (!usesHeartbeats(after)) return [];
  const ticks = timeOf(after, observer).monotonic - timeOf(before, observer).monotonic;
  return ticks > 0 ? [['Elapse', Math.min(ticks, enough)]] : [];
}

function observed(context: MappingContext): readonly Action[] {
  const { before, after, event, node } = context;
  if (node !== observer) return [];
  const changes = processes.flatMap((process): readonly Action[] => {
    const old = peerOf(before, process);
    const peer = peerOf(after, process);
    if (peer === undefined || peer === old) return [];
    if (event.type !== 'deliver') return [['Suspect', process]];
    const { incarnation } = event.message as Heartbeat;
    return [['Hear', process, incarnation, timeoutOf(after, process, peer)]];
  });
  return [...elapsed(context), ...changes];
}
