/**
 * The guarantees to clients. Time is counted in beats of the observer. The checker counts them
 * itself and does not trust the observer's own count.
 */
import type { Applied, Condition, NodeId, World } from 'lockstep/model';
import type { Detector, Member } from '../../impl/failure-detector/membership.ts';
import type { Message } from '../../impl/failure-detector/message.ts';
import { type Broken, wrongAnswer } from './answers.ts';
import { detectorOf } from './mapping.ts';

/**
 * In a group of two a refutation arrives within four beats, even if the observer is paused once:
 * see RefutationWindow.tla. It takes one beat more each time the group doubles.
 */
function refutationBeats(group: number): number {
  return 3 + Math.max(1, Math.ceil(Math.log2(group)));
}

export const detectorGuarantees: Condition = {
  name: 'complete and eventually accurate',
  judge({ world, steps }) {
    const found = wrongAnswer(world) ?? wrongInTime(steps);
    return found === undefined ? { verdict: 'ok' } : { verdict: 'violation', ...found };
  },
};

function wrongInTime(steps: readonly Applied[]): Broken | undefined {
  for (const [index, step] of steps.entries()) {
    if (step.event.type !== 'timer') continue;
    const past = steps.slice(0, index + 1);
    for (const j of step.after.protocol.nodes) {
      const found = tooEarly(past, step, j) ?? tooLate(past, step, j);
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

/** Checks only the node that found out by itself. Others may have learned it by gossip. */
function tooEarly(past: readonly Applied[], step: Applied, j: NodeId): Broken | undefined {
  const { node: i, before, after } = step;
  const old = memberIn(before, i, j);
  const now = memberIn(after, i, j);
  if (now?.status !== 'dead' || old?.status === 'dead') return undefined;
  const beats = beatsOf(i, past, (one) => {
    const member = memberIn(one.before, i, j);
    return member?.status === 'suspect' && member.incarnation === now.incarnation;
  });
  if (beats >= refutationBeats(detectorOf(before, i)?.members.size ?? 0)) return undefined;
  const words = `${i} declares ${j} dead ${beats} beats after it was suspect`;
  return { broken: 'time for a refutation', words };
}

function tooLate(past: readonly Applied[], step: Applied, j: NodeId): Broken | undefined {
  const { node: i, after } = step;
  const observer = detectorOf(after, i);
  const now = observer?.members.get(j);
  if (now?.status !== 'alive' && now?.status !== 'suspect') return undefined;
  const beats = beatsOf(i, past, ({ before, event, node }) => {
    // A message from before the crash may arrive late, and then the count begins again.
    const isHeard = event.type === 'deliver' && node === i && event.message.source !== i;
    const isDown = before.nodes.get(j)?.up === false;
    // An observer that has crashed itself must learn of the dead node first.
    const isKnown = memberIn(before, i, j) !== undefined;
    return isDown && isKnown && !(isHeard && saysAlive(event.message as Message, j));
  });
  if (observer === undefined || beats <= detectionBeats(observer, after.protocol.nodes))
    return undefined;
  const words = `${i} says that ${j} is ${now.status}, ${beats} beats after it has crashed`;
  return { broken: 'the dead being found', words };
}

function saysAlive({ claims }: Message, j: NodeId): boolean {
  return claims.some(({ node, status }) => node === j && status === 'alive');
}

function memberIn(world: World, i: NodeId, j: NodeId): Member | undefined {
  return detectorOf(world, i)?.members.get(j);
}

/** How many beats this node has had since `holds` was last false. */
function beatsOf(
  node: NodeId,
  past: readonly Applied[],
  holds: (step: Applied) => boolean,
): number {
  const since = past.findLastIndex((step) => !holds(step)) + 1;
  return past.slice(since).filter((step) => step.event.type === 'timer' && step.node === node)
    .length;
}

/**
 * A silent node is probed twice, for two beats each. All others may come first, and be silent too.
 */
function detectionBeats({ setting }: Detector, nodes: readonly NodeId[]): number {
  const { windowBeats, doubtMax } = setting;
  const others = nodes.length - 1;
  return 4 * others + (windowBeats + Math.ceil(Math.log2(others + 1))) * (1 + doubtMax);
}
