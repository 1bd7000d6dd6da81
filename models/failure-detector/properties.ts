/** Checks of what Swim.tla leaves out: the limit of the local health multiplier, and the durations of beats and suspicions. */
import { nodeInvariant, notBefore, within } from 'lockstep/model';
import { type Detector, isMember } from '../../impl/failure-detector/membership.ts';

export const invariants = [
  nodeInvariant<Detector>(
    'the local health multiplier stays within its limits',
    () => true,
    ({ doubt, setting }) => doubt >= 0 && doubt <= setting.doubtMax,
  ),
];

/** A key for each suspicion. */
function suspicions({ members }: Detector): readonly string[] {
  return [...members].flatMap(([node, { status, incarnation }]) =>
    status === 'suspect' ? [`${node} ${incarnation}`] : [],
  );
}

export const timed = [
  within<Detector>('a member begins a protocol period every beatTicks', {
    pending: isMember,
    closes: ({ event }) => event.type === 'timer',
    ticks: ({ setting }) => setting.beatTicks,
  }),
  notBefore<Detector>('a node does not confirm its suspicion before the suspicion timeout', {
    pending: suspicions,
    // A message may end a suspicion at any time. The first beat may come at once.
    cancels: ({ event, before, after }) =>
      event.type !== 'timer' && before !== undefined && after !== undefined
        ? suspicions(before).filter((key) => !suspicions(after).includes(key))
        : false,
    ticks: ({ setting }) => (setting.windowBeats - 1) * setting.beatTicks,
  }),
];
