/**
 * The soak of metrics and alerts: a service that alternates between good periods and outages, and
 * engineers who take its pages.
 */
import { defineSoak, nodeNames, type SoakClientView, type SoakView } from 'lockstep/model';
import type { Rule } from '../../impl/slo-alerting/burn-rate.ts';
import type { Collector } from '../../impl/slo-alerting/collector.ts';
import type { Engineer } from '../../impl/slo-alerting/engineer.ts';
import type { Ask, Count, Flush, Take } from '../../impl/slo-alerting/message.ts';
import { sloAlerting } from '../../impl/slo-alerting/slo-alerting.ts';
import { crashLoop } from '../lib/high-epochs.ts';
import { type Cluster, fixed, objective, protocolFor } from './scopes.ts';

const engineers = ['alice', 'bob'];
const beatTicks = 20;
const [fastBurn, slowBurn] = objective.rules as readonly [Rule, Rule];
/** The service changes between good and failing after this time. */
const periodTicks = 170;
const operatorTicks = 5;
const thinkTicksMax = 12;
/** The time allowed for the retry of a query. */
const retryTicks = 10;

interface Setting {
  readonly hosts: number;
  readonly pushTicks: number;
}

interface Memory {
  /** The last time at which a fault or its recovery was in progress. */
  disturbedAt: number;
}

const isFailing = (now: number): boolean => Math.floor(now / periodTicks) % 2 === 1;

function operationFor({ client, calls, now, random }: SoakClientView): Count | Flush | Ask | Take {
  const service = random.pick(['shop', 'shop.cart']);
  if (engineers.includes(client))
    return calls % 4 === 3
      ? { type: 'take', service: 'shop' }
      : { type: 'ask', service, share: random.pick([0, 0.5, 0.99, 1]) };
  if (calls % 6 === 5) return { type: 'flush' };
  return {
    type: 'count',
    service: calls % 3 === 1 ? 'shop.cart' : 'shop',
    requests: 1 + random.below(2),
    time: random.pick([0, 7, 120, 9000]),
    bad: isFailing(now),
  };
}

/**
 * Once a window holds only requests of the current period, the alert must agree with that period.
 */
function alertFollowsService(view: SoakView<Setting, Memory>): boolean | string {
  const { now, phase, memory, setting, state } = view;
  if (phase !== 'calm') memory.disturbedAt = now;
  const steadyTicks = Math.min(now % periodTicks, now - memory.disturbedAt);
  const beats = isFailing(now) ? fastBurn.long : slowBurn.short;
  if (steadyTicks <= setting.pushTicks + (beats + 1) * beatTicks + 2) return true;
  const page = state<Collector>('collector')?.watches.get('shop')?.page;
  if (!isFailing(now)) return page === 'quiet' || `an alert after ${steadyTicks} good ticks`;
  return page !== 'quiet' || `no alert after ${steadyTicks} ticks of outage`;
}

function clusterFor({ hosts, pushTicks }: Setting): Cluster {
  const services = [
    ['shop', objective],
    ['shop.cart', null],
  ] as const;
  return { ...fixed, hosts: nodeNames('h', hosts), engineers, services, pushTicks, beatTicks };
}

export const soak = defineSoak<Setting, Memory>({
  draw: (fc) => fc.record({ hosts: fc.constantFrom(2, 3), pushTicks: fc.constantFrom(3, 10) }),
  memory: () => ({ disturbedAt: 0 }),
  cluster: (setting) => protocolFor(clusterFor(setting)),
  load: operationFor,
  thinkTicks: [0, thinkTicksMax],
  // There may be no page to take.
  isSuccess: (outcome, { type }) => outcome.type === 'ok' || type === 'take',
  finalReads: ({ client }) =>
    engineers.includes(client)
      ? [{ type: 'ask', service: 'shop', share: 0.5 }]
      : [{ type: 'flush' }],
  survives: [{ kind: 'node down', among: ['h1', 'h2'] }],
  recoversFrom: ['node down', 'network outage', 'packet loss'],
  ticks: 2 * periodTicks,
  runs: 5,
  operator: (view) => (view.setting.hosts > 2 ? crashLoop(view, 'h3') : []),
  operatorTicks,
  condition: true,
  checks: [
    {
      name: 'an outage raises an alert within the long window, and the alert ends within the short one',
      at: 'always',
      holds: alertFollowsService,
    },
    {
      name: 'an alert that has not been acknowledged reaches every engineer within one evaluation interval',
      withinTicks: beatTicks + 1 + operatorTicks,
      holds({ state }) {
        const { page, incident } = state<Collector>('collector')?.watches.get('shop') ?? {};
        const isPaged = (node: string) =>
          state<Engineer>(node)?.pages.get('shop')?.incident === incident;
        return page !== 'rings' || engineers.every(isPaged);
      },
    },
  ],
  stress: { extended: true, build: sloAlerting },
  bounds: {
    // One retransmission, and the round trips of two deltas for a flush.
    recoveryTicks: ({ pushTicks }) => Math.max(pushTicks, retryTicks) + 4 + thinkTicksMax,
    failoverTicks: 4 + thinkTicksMax,
    starvationTicks: 4 + thinkTicksMax,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
