/**
 * The requirements that the specifications omit: heartbeats, incidents, the outcomes of calls, and
 * periods.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  type NodeStep,
  type StepProperty,
  sameData,
  stepProperty,
  timerBounds,
  within,
} from 'lockstep/model';
import { tick } from '../../impl/slo-alerting/burn-rate.ts';
import type { Collector } from '../../impl/slo-alerting/collector.ts';
import type { Engineer } from '../../impl/slo-alerting/engineer.ts';
import { sizeOf } from '../../impl/slo-alerting/histogram.ts';
import type { Host } from '../../impl/slo-alerting/host.ts';
import type { Ask, Count, Flush, Message, Take } from '../../impl/slo-alerting/message.ts';
import { isTimer, messageReaders, operationIn, outcomeIn } from '../lib/step-io.ts';
import { type Cluster, isValid } from './scopes.ts';

const { sent, received } = messageReaders<Message>();

type Operation = Count | Flush | Ask | Take;

function called<Type extends Operation['type']>({ event }: NodeStep, type: Type) {
  const operation = operationIn<Operation>(event);
  return operation?.type === type ? (operation as Extract<Operation, { type: Type }>) : undefined;
}

export const stepProperties: readonly StepProperty[] = [
  durableBeforeSent(),
  stepProperty<Collector>(
    'an interval has data exactly if a heartbeat or a new delta arrived in it',
    ({ node }) => node === 'collector',
    (step) => {
      const isReport =
        received(step, 'Alive') !== undefined || step.after.last !== step.before.last;
      return step.after.heard === (!isTimer(step, 'beat') && (step.before.heard || isReport));
    },
  ),
  stepProperty<Collector>(
    'the incident number grows exactly when an alert starts to fire',
    ({ node }) => node === 'collector',
    ({ before, after }) =>
      [...after.watches].every(([service, { page, incident }]) => {
        const old = before.watches.get(service);
        const starts = old?.page === 'quiet' && page !== 'quiet';
        return starts ? incident > old.incident : incident === old?.incident;
      }),
  ),
  stepProperty<Collector>(
    'an acknowledgement stops only the page of its service and incident',
    (step) => received(step, 'Taken') !== undefined,
    (step) =>
      [...step.before.watches].every(([service, { incident, page }]) => {
        const ack = received(step, 'Taken');
        const isMeant = ack?.service === service && ack.incident === incident;
        return isMeant || step.after.watches.get(service)?.page === page;
      }),
  ),
  stepProperty<Host>(
    'a flush succeeds only when all is acknowledged',
    (step) =>
      (step.before.isFlushing || called(step, 'flush') !== undefined) &&
      outcomeIn(step)?.type === 'ok',
    ({ after }) => after.open.size + after.held.size === 0,
  ),
  stepProperty<Engineer>(
    'a pager shows the latest incident, which only its engineer acknowledges',
    (step) => received(step, 'Page') !== undefined,
    (step) => {
      const { service = '', incident = 0 } = received(step, 'Page') ?? {};
      const known = step.before.pages.get(service);
      const isNew = incident > (known?.incident ?? 0);
      return sameData(step.after.pages.get(service), isNew ? { incident, taken: false } : known);
    },
  ),
];

export function checks(cluster: Cluster): NodeChecks {
  const { hosts, services, pushTicks, beatTicks } = cluster;
  return {
    stepProperties: [
      // Windows are counted in evaluations, so their interval must be exact.
      timerBounds({ beat: [beatTicks, beatTicks] }),
      stepProperty<Collector>(
        'every service is evaluated with its own SLO and its own counts',
        (step) => isTimer(step, 'beat'),
        ({ before, after }) =>
          services.every(([service, objective]) => {
            const { bad = 0, times = [] } = before.fresh.get(service) ?? {};
            const alert = before.watches.get(service);
            const requests = sizeOf(times);
            const sample = { heard: before.heard, requests, bad };
            const expected = alert && objective ? tick(alert, sample, objective) : alert;
            return alert !== undefined && sameData(after.watches.get(service), expected);
          }),
      ),
      stepProperty<Host>(
        'a count succeeds exactly if it is valid, and adds to what a flush returns',
        (step) => called(step, 'count') !== undefined,
        (step) => {
          const count = called(step, 'count') as Count;
          const added = step.after.counted - step.before.counted;
          return sameData(
            [outcomeIn(step)?.type, added],
            isValid(cluster, count) ? ['ok', count.requests] : ['fail', 0],
          );
        },
      ),
    ],
    timed: [
      within('a host reports within `pushTicks`, even if it is idle', {
        appliesTo: (_, node) => hosts.includes(node),
        pending: () => true,
        closes: (step) => sent(step, 'Push', 'Alive').length > 0,
        ticks: pushTicks,
      }),
      within('the alerts are evaluated within `beatTicks`', {
        appliesTo: (_, node) => node === 'collector',
        pending: () => true,
        closes: (step) => isTimer(step, 'beat'),
        ticks: beatTicks,
      }),
    ],
  };
}
