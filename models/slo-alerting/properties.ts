/** What the specifications omit: heartbeats, acknowledgements, the recipients of pages, the outcomes of calls, and durations. */
import {
  type NodeStep,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import { tick } from '../../impl/slo-alerting/burn-rate.ts';
import type { Collector } from '../../impl/slo-alerting/collector.ts';
import type { Engineer } from '../../impl/slo-alerting/engineer.ts';
import { sizeOf } from '../../impl/slo-alerting/histogram.ts';
import type { Host } from '../../impl/slo-alerting/host.ts';
import type { Ask, Count, Flush, Message, Take } from '../../impl/slo-alerting/message.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer, messageReaders, outcomeIn, persistsFirst } from '../lib/step-io.ts';
import { type Cluster, isValid } from './scopes.ts';

const { sent, received } = messageReaders<Message>();

type Operation = Count | Flush | Ask | Take;

function called<Type extends Operation['type']>({ event }: NodeStep, type: Type) {
  const operation = event.type === 'call' ? (event.operation as Operation) : undefined;
  return operation?.type === type ? (operation as Extract<Operation, { type: Type }>) : undefined;
}

const ofIngestion: readonly StepProperty[] = [
  stepProperty<Collector>(
    'an interval has data exactly if a host reported in it',
    ({ node }) => node === 'collector',
    (step) => {
      const isReport = (received(step, 'Push') ?? received(step, 'Alive')) !== undefined;
      return step.after.heard === (!isTimer(step, 'beat') && (step.before.heard || isReport));
    },
  ),
  stepProperty<Collector>(
    "a push is acknowledged exactly if it is the host's latest delta, and only once that is durable",
    (step) => received(step, 'Push') !== undefined,
    (step) => {
      const { source = '', epoch, number } = received(step, 'Push') ?? {};
      const isLatest = sameData(step.after.last.get(source), { epoch, number });
      const acks = sent(step, 'Added').map((ack) => [ack.dest, ack.epoch, ack.number]);
      const isDurable = sameData(step.before.last, step.after.last) || persistsFirst(step);
      return isDurable && sameData(acks, isLatest ? [[source, epoch, number]] : []);
    },
  ),
];

function ofAlerts({ engineers, services }: Cluster): readonly StepProperty[] {
  return [
    stepProperty<Collector>(
      'every service is evaluated with its own SLO and its own counts',
      (step) => isTimer(step, 'beat'),
      ({ before, after }) =>
        services.every(([service, objective]) => {
          const { bad = 0, times = [] } = before.fresh.get(service) ?? {};
          const [alert, requests] = [before.watches.get(service), sizeOf(times)];
          const sample = { heard: before.heard, requests, bad };
          const expected = alert && objective ? tick(alert, sample, objective) : alert;
          return alert !== undefined && sameData(after.watches.get(service), expected);
        }),
    ),
    stepProperty<Collector>(
      'an evaluation pages every engineer for every firing alert, and is durable first if it changes anything',
      (step) => isTimer(step, 'beat'),
      (step) => {
        const { before, after } = step;
        const expected = [...after.watches].flatMap(([service, { page, incident }]) =>
          page === 'rings' ? engineers.map((dest) => `${dest} ${service} ${incident}`) : [],
        );
        const pages = sent(step, 'Page').map((one) => `${one.dest} ${one.service} ${one.incident}`);
        const isChanged = before.fresh.size > 0 || !sameData(before.watches, after.watches);
        return sameData(pages.sort(), expected.sort()) && persistsFirst(step) === isChanged;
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
      'an acknowledgement stops exactly the page of its incident, durably',
      (step) => received(step, 'Taken') !== undefined,
      (step) =>
        [...step.before.watches].every(([service, alert]) => {
          const ack = received(step, 'Taken');
          const isMeant = ack?.service === service && ack.incident === alert.incident;
          const stops = isMeant && alert.page === 'rings';
          const expected = stops ? { ...alert, page: 'taken' } : alert;
          return (
            sameData(step.after.watches.get(service), expected) && (!stops || persistsFirst(step))
          );
        }),
    ),
  ];
}

function ofHosts(cluster: Cluster): readonly StepProperty[] {
  const { hosts } = cluster;
  return [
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
    stepProperty<Host>(
      'a flush pushes without waiting for the timer, and succeeds as soon as all is acknowledged',
      (step) =>
        hosts.includes(step.node) &&
        (step.before.isFlushing || called(step, 'flush') !== undefined),
      (step) => {
        const { open, held, counted, isFlushing } = step.after;
        const outcome = outcomeIn(step);
        if (step.event.type === 'input') return outcome?.type === 'info' && !isFlushing;
        if (held.size > 0) return outcome === undefined && isFlushing;
        return open.size === 0 && !isFlushing && sameData(outcome, { type: 'ok', output: counted });
      },
    ),
    stepProperty<Host>(
      'a periodic report is the unacknowledged delta, or a heartbeat if nothing is pending',
      (step) => isTimer(step, 'push'),
      (step) => {
        const { open, held } = step.before;
        const types = sent(step, 'Push', 'Alive').map(({ type }) => type);
        return sameData(types, [open.size + held.size > 0 ? 'Push' : 'Alive']);
      },
    ),
  ];
}

const ofEngineers: readonly StepProperty[] = [
  stepProperty<Engineer>(
    'a pager keeps the latest incident, and repeats an acknowledgement that it has given',
    (step) => received(step, 'Page') !== undefined,
    (step) => {
      const { service = '', incident = 0 } = received(step, 'Page') ?? {};
      const known = step.before.pages.get(service);
      const isNew = incident > (known?.incident ?? 0);
      const isRepeated = known?.incident === incident && known.taken;
      const acks = sent(step, 'Taken').map((ack) => [ack.service, ack.incident]);
      return sameData(
        [step.after.pages.get(service), acks],
        [isNew ? { incident, taken: false } : known, isRepeated ? [[service, incident]] : []],
      );
    },
  ),
  stepProperty<Engineer>(
    '`take` acknowledges the open page of its service, and fails if there is none',
    (step) => called(step, 'take') !== undefined,
    (step) => {
      const { service } = called(step, 'take') as Take;
      const { incident, taken = true } = step.before.pages.get(service) ?? {};
      const acks = sent(step, 'Taken').map((ack) => [ack.service, ack.incident]);
      if (taken) return outcomeIn(step)?.type === 'fail' && acks.length === 0;
      return sameData(
        [outcomeIn(step), acks, step.after.pages.get(service)?.taken],
        [{ type: 'ok', output: incident }, [[service, incident]], true],
      );
    },
  ),
];

export function stepPropertiesOf(cluster: Cluster): readonly StepProperty[] {
  return [...ofIngestion, ...ofAlerts(cluster), ...ofHosts(cluster), ...ofEngineers];
}

export const retryTicks = 10;

export function timedOf(cluster: Cluster): readonly TimedProperty[] {
  const { hosts, engineers, pushTicks, beatTicks } = cluster;
  const periodic = (name: string, nodes: readonly string[], timer: string, ticks: number) => {
    const appliesTo = (_: unknown, node: string): boolean => nodes.includes(node);
    const fires = (step: TimedStep): boolean => isTimer(step, timer);
    return [
      within(`${name} at least once in each period`, {
        appliesTo,
        pending: () => true,
        closes: fires,
        ticks,
      }),
      notBefore(`${name} at most once in each period`, {
        appliesTo,
        opens: fires,
        forbids: fires,
        ticks,
      }),
    ];
  };
  return [
    ...periodic('a host reports', hosts, 'push', pushTicks),
    ...periodic('the alerts are evaluated', ['collector'], 'beat', beatTicks),
    ...retriesEvery(retryTicks, (node) => engineers.includes(node)),
  ];
}
