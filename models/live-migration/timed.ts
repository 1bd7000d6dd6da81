/** The intervals of the timers, and the timeout of a switch. The numbers are repeated here, so that a change in the code is noticed. */
import { notBefore, type TimedProperty, within } from 'lockstep/model';
import type { Migrator } from '../../impl/live-migration/migrator.ts';
import { isClosed } from '../../impl/live-migration/phase.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer } from '../lib/step-io.ts';
import { isInstance } from './projection.ts';
import { received, sent } from './properties.ts';

export const [retryTicks, tellTicks] = [5, 10];

const switching = ({ phase }: Migrator): number | false => isClosed(phase) && phase.number;

export const timed: readonly TimedProperty[] = [
  within<Migrator>('the migrator sends the phase to the stores in every period', {
    appliesTo: (_, node) => node === 'migrator',
    pending: () => ['x', 'y'],
    closes: (step) => sent(step, 'Phase').map(({ dest }) => dest),
    ticks: tellTicks,
  }),
  notBefore<Migrator>('the migrator repeats the phase at most once in a period', {
    appliesTo: (_, node) => node === 'migrator',
    opens: (step) => sent(step, 'Phase').length > 0,
    forbids: (step) => isTimer(step, 'tell'),
    ticks: tellTicks,
  }),
  ...retriesEvery(retryTicks, isInstance),
];

/** Short histories seldom decide the durations of a switch, so only the soak checks them. */
export const timedInSoak: readonly TimedProperty[] = [
  ...timed,
  within<Migrator>(
    'a switch ends within giveUpAfter, unless a store still serves and its follower catches up',
    {
      appliesTo: (_, node) => node === 'migrator',
      pending: switching,
      closes: (step) => received(step, 'Log')?.closed === null && step.before?.phase.number,
      ticks: ({ setting }) => setting.giveUpAfter,
    },
  ),
  notBefore<Migrator>('a switch is not aborted before giveUpAfter', {
    appliesTo: (_, node) => node === 'migrator',
    pending: switching,
    forbids: (step) => isTimer(step, 'give up') && step.before?.phase.number,
    ticks: ({ setting }) => setting.giveUpAfter,
  }),
];
