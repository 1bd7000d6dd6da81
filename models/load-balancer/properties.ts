/**
 * Requirements that the specifications leave out: the backend's queue, the reported load, and the
 * durations.
 */

import {
  type BoundRule,
  type NodeChecks,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Backend } from '../../impl/load-balancer/backend.ts';
import type { Balancer } from '../../impl/load-balancer/balancer.ts';
import { type Message, ticksOf } from '../../impl/load-balancer/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { type Setup, settingOf } from './scopes.ts';

const { received, sent } = messageReaders<Message>();

const isBackend = (_state: unknown, node: string): boolean => /^b\d/.test(node);

const isBalancer = (_state: unknown, node: string): boolean => /^l\d/.test(node);

const stepProperties: readonly StepProperty[] = [
  stepProperty<Backend>(
    'a backend refuses a request only for a reason',
    (step) => received(step, 'Request') !== undefined,
    (step) => {
      const { fails, deregistered, queue } = step.before;
      const isFenced = deregistered.includes(received(step, 'Request')?.source ?? '');
      const full = queue.length >= settingOf(step.world).queueMax ? ['full'] : [];
      const results = sent(step, 'Response').map(({ result }) => result);
      return sameData(results, fails === 'requests' || isFenced ? ['failed'] : full);
    },
  ),
  stepProperty<Backend>(
    'a backend reports the length of its queue',
    (step) => sent(step, 'Response', 'Checked').length > 0,
    (step) =>
      sent(step, 'Response', 'Checked').every(({ load }) => load === step.after.queue.length),
  ),
  stepProperty<Backend>(
    'a health check fails only if the application says so',
    (step) => received(step, 'Check') !== undefined,
    (step) => (sent(step, 'Checked').length === 0) === (step.before.fails === 'checks'),
  ),
  stepProperty(
    'a success names the backend that has done the request',
    (step) => received(step, 'Response')?.result === 'done',
    (step) => {
      const done = { type: 'done', backend: received(step, 'Response')?.source };
      return sent(step, 'Reply').every(({ result }) => sameData(result, done));
    },
  ),
];

export function checks({ setting }: Setup): NodeChecks {
  const { work, attempt, client, ejection } = ticksOf(setting);
  const { checkTicks = 0, tellTicks = 0, ejectionsMax = 10 } = setting;
  const ejections: BoundRule<Balancer> = {
    appliesTo: isBalancer,
    pending: ({ views }) =>
      [...views].flatMap(([backend, { ejected }]) => (ejected ? backend : [])),
    ticks: ({ views }, backend) => ejection * (views.get(backend)?.ejections ?? 0),
  };
  return {
    stepProperties: [
      ...stepProperties,
      timerBounds({
        try: [attempt, attempt],
        timeout: [client, client],
        check: checkTicks,
        tell: tellTicks,
      }),
    ],
    timed: [
      within<Balancer>('an attempt ends within its timeout', {
        appliesTo: isBalancer,
        pending: ({ open }) => [...open].map(([key, { tried }]) => `${tried.length} ${key}`),
        ticks: attempt,
      }),
      within<Balancer>('the first ejection ends after one period, and any after ejectionsMax', {
        ...ejections,
        ticks: ({ views }, backend) =>
          ejection * (views.get(backend)?.ejections === 1 ? 1 : ejectionsMax),
      }),
      notBefore('the n-th ejection in a row lasts n periods, unless its backend leaves', {
        ...ejections,
        cancels: (step) => received(step, 'Change')?.source,
      }),
      within<Backend>('a busy backend finishes a request in its service time', {
        appliesTo: isBackend,
        pending: ({ queue }) => queue.length > 0,
        closes: (step) => sent(step, 'Response').some(({ result }) => result === 'done'),
        ticks: work,
      }),
    ],
  };
}
