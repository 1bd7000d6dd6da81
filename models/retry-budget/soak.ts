/** The soak of retries: one or two layers, servers that fail calls, and with many clients an overload that never ends. */
import {
  type Condition,
  defineSoak,
  type NodeId,
  nodeInvariant,
  nodeNames,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { FrontState } from '../../impl/retry-budget/front.ts';
import type { Call } from '../../impl/retry-budget/message.ts';
import { retryBudget } from '../../impl/retry-budget/retry-budget.ts';
import type { Server } from '../../impl/retry-budget/server.ts';
import { fail } from './workload.ts';

const servers = ['s1', 's2'];
const [workTicks, deadlineTicks, pauseTicks, budgetMax] = [5, 100, 20, 10];
const fewClients = 3;
const callsMax = 12;
/** Three hops there and back, and a queue with one call of each client. */
const callTicks = 6 + fewClients * workTicks;

const isFront = (_state: unknown, node: NodeId): boolean => node === 'front' || node === 'edge';

/** A front sends a first attempt when a call arrives, and a retry when a timer fires. */
function withinBudget(retryCost: number): TimedProperty {
  return {
    name: 'retries stay within each server’s budget, and only the last layer retries',
    observe() {
      const budgets = new Map<NodeId, number>();
      return {
        advance: () => undefined,
        step({ node, event, effects }) {
          const sent = effects.flatMap((one) => (one.kind === 'send' ? [one.message] : []));
          const dest = sent.find(({ type }) => type === 'Request')?.dest;
          if (dest === undefined) return undefined;
          const isRetry = event.type === 'timer';
          if (node !== 'front') return isRetry ? `${node} retries` : undefined;
          const budget = Math.min((budgets.get(dest) ?? 0) + (isRetry ? -retryCost : 1), budgetMax);
          budgets.set(dest, budget);
          return budget < 0 ? 'the calls before this retry have not paid for it' : undefined;
        },
      };
    },
  };
}

const distinctReceipts: Condition = {
  name: 'a receipt of its own for each call',
  judge({ world: { history } }) {
    const receipts = history.flatMap(({ operation, outcome }) =>
      outcome?.type === 'ok' ? [`${outcome.output} of ${(operation as Call).to}`] : [],
    );
    if (new Set(receipts).size === receipts.length) return { verdict: 'ok' };
    const repeated = receipts.find((receipt, at) => receipts.indexOf(receipt) < at);
    return {
      verdict: 'violation',
      broken: 'distinct receipts',
      words: `two calls got ${repeated}`,
    };
  },
};

const unlessOverloaded =
  (bound: number) =>
  ({ clients }: Setting) =>
    clients === fewClients ? bound : { waived: 'under overload any call may be refused' };

interface Setting {
  readonly clients: number;
  readonly queueMax: number;
  readonly retryCost: number;
  readonly hasEdge: boolean;
}

export const soak = defineSoak<Setting>({
  draw: (fc) =>
    fc.record({
      clients: fc.constantFrom(fewClients, 16),
      queueMax: fc.constantFrom(fewClients, 50),
      retryCost: fc.constantFrom(1, 2, budgetMax),
      hasEdge: fc.boolean(),
    }),
  cluster({ clients, queueMax, retryCost, hasEdge }) {
    const policy = {
      tryTicks: 30,
      wayTicks: 2,
      pauseTicks: 4,
      pauseTicksMax: 16,
      retryCost,
      budgetMax,
    };
    const front = { node: 'front', policy };
    const edge = { node: 'edge', policy: { ...policy, tryTicks: Number.POSITIVE_INFINITY } };
    return retryBudget({
      clients: nodeNames('c', clients),
      fronts: hasEdge ? [edge, front] : [front],
      servers,
      workTicks,
      queueMax,
      callsMax,
      seed: 7,
    });
  },
  servers,
  load({ calls, random, sequence }): Call {
    const left = random.pick([40, deadlineTicks]);
    const to = servers[calls % servers.length] as NodeId;
    return { to, body: `${left} ${sequence}`, again: random.chance(0.5), left };
  },
  thinkTicks: ({ last }) =>
    last?.outcome?.type === 'fail' ? [pauseTicks / 2, pauseTicks] : [0, 2],
  operator: ({ phase, random }) =>
    phase === 'transient faults' ? [fail(random.pick(servers))] : [],
  survives: ['node down', 'inbound partition', { kind: 'slow node', delayTicks: 40 }],
  recoversFrom: [{ kind: 'node down', among: ['front'] }, 'all down', 'network outage'],
  // A recovery lasts a quarter of a phase, and must outlast the deadlines from before it.
  ticks: 4 * deadlineTicks,
  runs: 7,
  condition: distinctReceipts,
  invariants: ({ queueMax }) => [
    nodeInvariant<FrontState>(
      'open calls are bounded',
      isFront,
      ({ calls }) => calls.size <= callsMax,
    ),
    nodeInvariant<Server>(
      'the queue is bounded',
      (_, node) => servers.includes(node),
      ({ queue }) => queue.length <= queueMax,
    ),
  ],
  timed: ({ retryCost }) => [
    withinBudget(retryCost),
    // The body of a call starts with its deadline.
    within<FrontState>('a front ends a call by its deadline', {
      appliesTo: isFront,
      pending: ({ calls }) => [...calls.values()].map(({ body }) => body),
      ticks: (_, body) => Number.parseInt(body, 10),
    }),
  ],
  bounds: {
    // The open call ends by its deadline, and the next one succeeds.
    recoveryTicks: deadlineTicks + pauseTicks + callTicks,
    // Clients alternate between the servers, so every second call succeeds.
    failoverTicks: deadlineTicks + pauseTicks + 2 * callTicks,
    starvationTicks: unlessOverloaded(callTicks),
    errorRate: unlessOverloaded(0),
    // A request and a response on each of three hops, and the calls that are open at the end of the phase.
    messagesPerOperation: unlessOverloaded(6.5),
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: { factor: 1.5, slackBytes: 500 },
    diskGrowth: 1.5,
  },
});
