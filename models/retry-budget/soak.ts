/**
 * The soak of retries: one or two layers, servers that fail calls, and with many clients an
 * overload that never ends.
 */
import { type Condition, defineSoak, type NodeId, nodeNames } from 'lockstep/model';
import type { Call, Output } from '../../impl/retry-budget/message.ts';
import { receiptOf } from './condition.ts';
import { clusterOf, frontsWith, policy, type Setup } from './scopes.ts';
import { fail } from './workload.ts';

const servers = ['s1', 's2'];
const workTicks = 5;
const deadlineTicks = 100;
const pauseTicks = 20;
const budgetMax = 10;
const fewClients = 3;
/** Three hops there and back, and a queue with one call of each client. */
const callTicks = 6 + fewClients * workTicks;

function setupFor({ clients, queueMax, retryCost, hasEdge, isHedged }: Setting): Setup {
  return {
    clients: nodeNames('c', clients),
    fronts: frontsWith({ ...policy, wayTicks: 2, retryCost, budgetMax }, hasEdge),
    servers,
    workTicks,
    queueMax,
    callsMax: 12,
    seed: 7,
    // Without overload or faults, no attempt takes this long.
    ...(isHedged && { hedging: { delayTicks: callTicks - 3, replicaGroups: [servers] } }),
    calls: [],
  };
}

const distinctReceipts: Condition = {
  name: 'a receipt of its own for each call',
  judge({ world: { history } }) {
    const receipts = history.flatMap(({ operation, outcome }) => {
      if (outcome?.type !== 'ok') return [];
      const { receipt, replica = (operation as Call).to } = receiptOf(outcome.output as Output);
      return [`${receipt} of ${replica}`];
    });
    if (new Set(receipts).size === receipts.length) return { verdict: 'ok' };
    const repeated = receipts.find((receipt, at) => receipts.indexOf(receipt) < at);
    return {
      verdict: 'violation',
      broken: 'distinct receipts',
      words: `two calls got ${repeated}`,
    };
  },
};

const unfair = { waived: 'under overload the same client may be refused every time' };

interface Setting {
  readonly clients: number;
  readonly queueMax: number;
  readonly retryCost: number;
  readonly hasEdge: boolean;
  readonly isHedged: boolean;
}

export const soak = defineSoak<Setting>({
  draw: (fc) =>
    fc.record({
      clients: fc.constantFrom(fewClients, 16),
      queueMax: fc.constantFrom(fewClients, 50),
      retryCost: fc.constantFrom(1, 2, budgetMax),
      hasEdge: fc.boolean(),
      isHedged: fc.boolean(),
    }),
  cluster: (drawn) => clusterOf(setupFor(drawn)),
  servers,
  load({ calls, random, sequence }): Call {
    const left = random.pick([40, deadlineTicks]);
    const to = servers[calls % servers.length] as NodeId;
    return { to, body: `${left} ${sequence}`, again: random.chance(0.5), left };
  },
  thinkTicks: ({ last }) =>
    last?.outcome?.type === 'fail' ? [pauseTicks / 2, pauseTicks] : [0, 2],
  // Under overload a call may be refused, but must not time out.
  isError: ({ type }, _, { setting }) => type === 'info' || setting.clients <= fewClients,
  operator: ({ phase, random }) =>
    phase === 'transient faults' ? [fail(random.pick(servers))] : [],
  survives: ['node down', 'inbound partition', { kind: 'slow node', delayTicks: 40 }],
  recoversFrom: [{ kind: 'node down', among: ['front'] }, 'all down', 'network outage'],
  // A recovery lasts a quarter of a phase, and must outlast the deadlines from before it.
  ticks: 4 * deadlineTicks,
  runs: 7,
  condition: distinctReceipts,
  stress: {
    extended: true,
    build: (options, drawn) => clusterOf({ ...setupFor(drawn), ...options }),
  },
  growth: { clients: { waived: 'further clients exceed the capacity of the servers' } },
  bounds: {
    // The open call ends by its deadline, and the next one succeeds.
    recoveryTicks: deadlineTicks + pauseTicks + callTicks,
    // Clients alternate between the servers, so every second call succeeds.
    failoverTicks: deadlineTicks + pauseTicks + 2 * callTicks,
    starvationTicks: ({ clients }) => (clients > fewClients ? unfair : callTicks),
    errorRate: 0,
    // Every second call, and the calls at the ends of the phase.
    errorRateWithFault: 0.5 + 0.15,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: { factor: 1.5, slackBytes: 500 },
    diskGrowth: 1.5,
  },
});
