/** The README's charts. A request takes 4 ticks of work, and a client times out after 100. */
import { type Chart, nodeNames, type Protocol, type TimedRun, timedRun } from 'lockstep/model';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import type { Request, Setting } from '../../impl/overload-control/message.ts';
import { overloadControl } from '../../impl/overload-control/overload-control.ts';
import { shedsLate } from './late-shedder.ts';

type Operations = TimedRun['operations'];

const workTicks = 4;
const patienceTicks = 100;
const warmTicks = 200;
const until = 1000;

const sizes: Setting = {
  // At most one request arrives in a tick.
  clients: nodeNames('c', patienceTicks + 2),
  door: 'door',
  stages: [{ name: 'server', workTicks }],
  patienceTicks,
  lineMax: 20,
  beatTicks: 5,
  longWait: 10,
  shortWait: 2,
  renewTicks: 50,
  limit: 1,
  learning: { targetBeats: 3, limitMax: 50 },
};

const bounded = (lineMax = sizes.lineMax): Protocol => overloadControl({ ...sizes, lineMax });
const unbounded = (): Protocol =>
  overloadControl({ ...sizes, lineMax: Infinity, longWait: Infinity });

/** Random arrivals. `load` is their rate as a multiple of the capacity. */
function run(protocol: Protocol, load: (at: number) => number, urgentPercent = 0): Operations {
  const events = Array.from({ length: until }, (_, at) => at).flatMap((at) => {
    const operation: Request = { body: `${at}`, urgent: murmur3(`${at}`, 2) % 100 < urgentPercent };
    const arrives = murmur3(`${at}`, 1) / 2 ** 32 < load(at) / workTicks;
    return arrives ? [{ at, event: { type: 'call', operation } } as const] : [];
  });
  return timedRun(protocol, { events, until: until + patienceTicks }).operations;
}

/** Leaves out the first requests, which find an empty service. */
const steady = (protocol: Protocol, load: number, urgentPercent = 0): Operations =>
  run(protocol, () => load, urgentPercent).filter(({ began }) => began >= warmTicks);

const ending = (operations: Operations, type: string): Operations =>
  operations.filter(({ outcome }) => outcome?.type === type);

const shareOf = (operations: Operations, type = 'ok'): number =>
  ending(operations, type).length / Math.max(1, operations.length);

function p95(operations: Operations): number {
  const admitted = operations.filter(({ outcome }) => outcome?.type !== 'fail');
  const latencies = admitted.map(({ began, ended = began }) => ended - began);
  return latencies.sort((one, other) => one - other)[Math.floor(0.95 * latencies.length)] ?? 0;
}

const loadSlider = { label: 'load / capacity', min: 0.5, max: 3.5, step: 0.25, initial: 3 };
const queueSlider = { label: 'capacity of the queue', min: 1, max: 40, step: 1, initial: 20 };

export const charts: readonly Chart[] = [
  {
    name: 'goodput',
    unit: 'goodput as a share of the capacity',
    parameters: { queue: queueSlider },
    compute({ queue }) {
      const services = Object.entries({ unbounded: unbounded(), bounded: bounded(queue) });
      const capacity = (until - warmTicks) / workTicks;
      const rows = services.flatMap(([name, protocol]) =>
        [0.5, 1, 1.5, 3].map((load) => [
          `${name}, load ${load}`,
          [ending(steady(protocol, load), 'ok').length / capacity],
        ]),
      );
      return Object.fromEntries(rows);
    },
  },
  {
    name: 'latency',
    unit: '95th percentile of latency, in ticks',
    parameters: { load: loadSlider, queue: queueSlider },
    compute: ({ load = 3, queue }) => ({
      unbounded: [p95(steady(unbounded(), load))],
      bounded: [p95(steady(bounded(queue), load))],
    }),
  },
  {
    name: 'priority',
    unit: 'share of requests that are served',
    parameters: {
      load: loadSlider,
      percent: { label: 'percent that are urgent', min: 5, max: 95, step: 5, initial: 25 },
    },
    compute({ load = 3, percent }) {
      const operations = steady(bounded(), load, percent);
      const served = (isUrgent: boolean) =>
        shareOf(operations.filter(({ operation }) => (operation as Request).urgent === isUrgent));
      return { urgent: [served(true)], others: [served(false)] };
    },
  },
  {
    name: 'burst',
    column: '50 ticks',
    unit: 'share of requests that are served in time',
    parameters: { load: { ...loadSlider, label: 'load of the burst / capacity' } },
    compute({ load = 3 }) {
      const overTime = (protocol: Protocol): readonly number[] => {
        const operations = run(protocol, (at) => (at >= 200 && at < 400 ? load : 0.75));
        return Array.from({ length: until / 50 }, (_, column) =>
          shareOf(operations.filter(({ began }) => Math.floor(began / 50) === column)),
        );
      };
      return { unbounded: overTime(unbounded()), bounded: overTime(bounded()) };
    },
  },
  {
    name: 'placement',
    unit: 'share of requests',
    parameters: { load: { ...loadSlider, initial: 1.5 } },
    compute({ load = 1.5 }) {
      const server = { name: 'server', workTicks: 1 };
      const stages = [{ name: 'gateway', workTicks }, server] as const;
      const early = steady(overloadControl({ ...sizes, stages }), load);
      const late = steady(shedsLate({ ...sizes, stages: [server] }, workTicks), load);
      return {
        'shed first: served': [shareOf(early)],
        'shed first: refused': [shareOf(early, 'fail')],
        'parse first: served': [shareOf(late)],
        'parse first: refused': [shareOf(late, 'fail')],
      };
    },
  },
];
