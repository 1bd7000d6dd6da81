/** What the specification leaves out: how much is left to do when a store closes, and how long the service may then wait. */
import {
  notBefore,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Message } from '../../impl/live-migration/message.ts';
import type { Migrator } from '../../impl/live-migration/migrator.ts';
import { isClosed, stepOf } from '../../impl/live-migration/phase.ts';
import type { Store } from '../../impl/live-migration/store.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer, messageReaders, persistsFirst } from '../lib/step-io.ts';

const { received, sent } = messageReaders<Message>();

export const [retryTicks, tellTicks] = [5, 10];

const isStore = (node: string): boolean => node === 'x' || node === 'y';
const serves = ({ phase, self }: Store): boolean => stepOf(phase).serves === self;

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Store>(
    'a store closes for a switch exactly when its follower lags by at most lagMax changes',
    (step) => {
      const phase = received(step, 'Phase')?.phase;
      const { before } = step;
      return (
        phase !== undefined &&
        isClosed(phase) &&
        phase.number > before.phase.number &&
        serves(before)
      );
    },
    ({ before, after }) => {
      const lag = before.log.size;
      return serves(after) === lag > before.setting.lagMax || `the lag is ${lag} changes`;
    },
  ),
  stepProperty<Store>(
    'a store makes its rows and its phase durable before it sends anything',
    ({ node, before, after }) =>
      isStore(node) && (before.rows !== after.rows || before.phase !== after.phase),
    persistsFirst,
  ),
  stepProperty<Store>(
    'a Log has at most one batch of consecutive changes',
    (step) => isStore(step.node) && sent(step, 'Log').length > 0,
    (step) =>
      sent(step, 'Log').every(
        ({ changes }) =>
          changes.length <= step.after.setting.batch &&
          changes.every(({ at }, index) => at === (changes[0]?.at ?? 0) + index),
      ),
  ),
];

const switching = ({ phase }: Migrator): number | false => isClosed(phase) && phase.number;

export const timed: readonly TimedProperty[] = [
  within<Migrator>('the migrator sends the phase to the stores in every period', {
    appliesTo: (_, node) => node === 'migrator',
    pending: () => ['x', 'y'],
    closes: (step) => sent(step, 'Phase').map(({ dest }) => dest),
    ticks: tellTicks,
  }),
  ...retriesEvery(retryTicks, (node) => node !== 'migrator' && !isStore(node)),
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
  notBefore<Migrator>('a switch is not given up before giveUpAfter', {
    appliesTo: (_, node) => node === 'migrator',
    pending: switching,
    forbids: (step) => isTimer(step, 'give up') && step.before?.phase.number,
    ticks: ({ setting }) => setting.giveUpAfter,
  }),
];
