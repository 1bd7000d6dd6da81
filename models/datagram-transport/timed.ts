/** The probe timeout and the time between path challenges, each bounded from both sides. */
import type { TimedProperty, TimedStep } from 'lockstep/model';
import type { Settings } from '../../impl/datagram-transport/options.ts';
import { bytesOf } from '../../impl/datagram-transport/packet.ts';
import type { Endpoint } from '../../impl/datagram-transport/state.ts';
import { exactTimeout } from '../lib/exact-timeout.ts';
import { packetsIn } from './observations.ts';

type Step = TimedStep<Endpoint>;

const challengeBytes = bytesOf({ type: 'PathChallenge', token: 1 });

/** New packets behind the oldest one do not postpone its probe. */
function waitsAnew({ before, after }: Step): boolean {
  if (after === undefined || after.flight.length === 0) return false;
  if (before === undefined || before.flight.length === 0) return true;
  const isResolved = before.flight.some((old) =>
    after.flight.every(({ number }) => number !== old.number),
  );
  return isResolved || before.connection !== after.connection || before.path !== after.path;
}

const sendsOnTimer = (step: Step, isChallenge: boolean): boolean =>
  step.event.type === 'timer' &&
  packetsIn(step.effects).some(({ frame }) => (frame.type === 'PathChallenge') === isChallenge);

export function timedOf({ challengeTicks }: Settings): readonly TimedProperty[] {
  const mayChallenge = ({ after }: Step): boolean =>
    (after?.candidate?.budget ?? 0) >= challengeBytes;
  return [
    ...exactTimeout<Endpoint>('a probe is sent after the probe timeout', {
      ticks: ({ congestion }) => Math.ceil(congestion.time.timeout),
      opens: waitsAnew,
      ends: (step) => sendsOnTimer(step, false),
      cancels: ({ after }) => after?.flight.length === 0,
    }),
    ...exactTimeout<Endpoint>(
      'a challenge is repeated after challengeTicks, while the budget lasts',
      {
        ticks: challengeTicks,
        opens: (step) =>
          mayChallenge(step) &&
          packetsIn(step.effects).some(({ frame }) => frame.type === 'PathChallenge'),
        ends: (step) => sendsOnTimer(step, true),
        cancels: (step) => step.event.type !== 'timer' && !mayChallenge(step),
      },
    ),
  ];
}
