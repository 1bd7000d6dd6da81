/** Checks of what Swim.tla leaves out: the limit of the local health multiplier, and the durations of beats and suspicions. */
import { nodeInvariant, notBefore, within } from 'lockstep/model';
import { type Detector, isMember } from '../../impl/failure-detector/membership.ts';
import { heartbeatClockSteps, heartbeatSteps, heartbeatTimed } from './heartbeat-checks.ts';
import { isSwim, probeSteps } from './probe-checks.ts';

export const soakSteps = [...probeSteps, ...heartbeatSteps];
export const stepProperties = [...soakSteps, ...heartbeatClockSteps];

export const invariants = [
  nodeInvariant<Detector>(
    'the local health multiplier stays within its limits',
    isSwim,
    ({ localHealth, setting }) => localHealth >= 0 && localHealth <= setting.doubtMax,
  ),
];

/** A key for each suspicion. */
function suspicions({ members }: Detector): readonly string[] {
  return [...members].flatMap(([node, { status, incarnation }]) =>
    status === 'suspect' ? [`${node} ${incarnation}`] : [],
  );
}

export const timed = [
  ...heartbeatTimed,
  notBefore<Detector>('a protocol period lasts beatTicks', {
    appliesTo: isSwim,
    opens: ({ event }) => event.type === 'timer' || event.type === 'restart',
    forbids: ({ event }) => event.type === 'timer',
    ticks: ({ setting }) => setting.beatTicks,
  }),
  within<Detector>('a member begins a protocol period every beatTicks', {
    appliesTo: isSwim,
    pending: isMember,
    closes: ({ event }) => event.type === 'timer',
    ticks: ({ setting }) => setting.beatTicks,
  }),
];

/** Only the soak has silences that are long enough to decide this. */
export const soakTimed = [
  ...timed.filter((property) => !heartbeatTimed.includes(property)),
  notBefore<Detector>('a node does not confirm its suspicion before the suspicion timeout', {
    appliesTo: isSwim,
    pending: suspicions,
    // A message may end a suspicion at any time. The first beat may come at once.
    cancels: ({ event, before, after }) =>
      event.type !== 'timer' && before !== undefined && after !== undefined
        ? suspicions(before).filter((key) => !suspicions(after).includes(key))
        : false,
    ticks: ({ setting }) => (setting.windowBeats - 1) * setting.beatTicks,
  }),
];
