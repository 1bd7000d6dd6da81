/** What the specification leaves out: amounts, the window of sagas that companies remember, and the timeouts. */
import {
  type NodeInvariant,
  nodeInvariant,
  notBefore,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Agency } from '../../impl/saga/agency-state.ts';
import type { Company } from '../../impl/saga/company.ts';
import type { Message } from '../../impl/saga/message.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer, messageReaders, persistsFirst } from '../lib/step-io.ts';

const { received, sent } = messageReaders<Message>();

export const [retryTicks, timeoutTicks] = [20, 100];

const isCompany = (node: string): boolean => ['airline', 'hotel', 'bank'].includes(node);

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Company>(
    'no count is negative, and what is held is what the open steps hold',
    (_, node) => isCompany(node),
    ({ shelf, steps }) =>
      [...shelf].every(([item, { free, held, sold }]) => {
        const holders = steps.filter((step) => step.item === item && step.mark === 'held');
        return (
          free >= 0 && sold >= 0 && held === holders.reduce((sum, { amount }) => sum + amount, 0)
        );
      }),
  ),
  nodeInvariant<Agency>(
    'the agency is at most sagasMax ahead of its oldest saga',
    (_, node) => node === 'agency',
    ({ sagas, last, setting }) => sagas.every(({ number }) => last - number < setting.sagasMax),
  ),
];

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Company>(
    'a step that is seen for the first time is taken only by changing the counts, durably',
    (step) => {
      const take = received(step, 'Take');
      const isKnown = () =>
        step.before.steps.some((one) => one.saga === take?.saga && one.step === take.step);
      return sent(step, 'Taken').length > 0 && !isKnown();
    },
    (step) => {
      const { item = '', amount = 0 } = received(step, 'Take') ?? {};
      const [before, after] = [step.before, step.after].map(
        ({ shelf }) => shelf.get(item)?.free ?? 0,
      );
      return persistsFirst(step) && after === (before ?? 0) - amount;
    },
  ),
];

/** The steps that a saga may still give up, each as `saga step`. */
function compensatable({ sagas }: Agency): readonly string[] {
  return sagas
    .filter(({ phase, asked, trip }) => phase === 'forward' && asked < trip.length)
    .map(({ number, asked }) => `${number} ${asked}`);
}

export const timed: readonly TimedProperty[] = [
  within<Agency>('a step before the pivot is answered or given up within the timeout', {
    appliesTo: (_, node) => node === 'agency',
    pending: compensatable,
    ticks: timeoutTicks,
  }),
  within<Agency>('the agency sends a command for each open saga in every period', {
    appliesTo: (_, node) => node === 'agency',
    pending: ({ sagas }) => sagas.map(({ number }) => number),
    closes: (step) => sent(step, 'Take', 'GiveBack', 'Confirm').map(({ saga }) => saga),
    ticks: retryTicks,
  }),
  ...retriesEvery(retryTicks, (node) => node !== 'agency' && !isCompany(node)),
];

/** Short histories seldom decide the lower bound that is added here, so only the soak checks it. */
export const timedInSoak: readonly TimedProperty[] = [
  ...timed,
  notBefore<Agency>('a step is not given up before the timeout', {
    appliesTo: (_, node) => node === 'agency',
    pending: compensatable,
    forbids: ({ event, effects, before, after }) =>
      isTimer({ event, effects }, 'patience') &&
      before &&
      compensatable(before).filter((step) => after && !compensatable(after).includes(step)),
    ticks: timeoutTicks,
  }),
];
