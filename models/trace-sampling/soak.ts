/**
 * The soak: requests never end, and collectors join and leave all the time. Each client reads its
 * older traces back. Without a fault, the store must have exactly the traces that the policies ask
 * for, and each of them whole.
 */
import { defineSoak, nodeNames, type SoakClientView, withSetup } from 'lockstep/model';
import {
  brokerNode,
  type Operation,
  type Served,
  storeNode,
  type Trace,
} from '../../impl/trace-sampling/message.ts';
import { defaultLimits, traceSampling } from '../../impl/trace-sampling/trace-sampling.ts';
import { allOf, isInShare, traceIdFor, trees, workOf } from './requests.ts';
import { clusterOf, fixed, type Setting } from './settings.ts';
import { headersFor, members } from './workload.ts';

/** A message takes at most a tick, and a request goes down and up three hops. */
const requestTicks = 6;
const thinkTicks = 2;

/** The durations are the shipped ones, and the tables are full within the first phase. */
const limits = {
  ...defaultLimits,
  cacheMax: 12,
  tracesMax: 24,
};

/** After this time a trace is in the store, or the queues that a fault has left are empty. */
const storedTicks = limits.waitTicks + 2 * requestTicks;
const drainTicks = 2 * storedTicks;

interface Expected {
  readonly traceId: string;
  readonly at: number;
  readonly isKept: boolean;
  /** A service was down, so spans are missing. */
  readonly isPartial: boolean;
}

interface Memory {
  /** The last time at which a fault was active or its recovery ran. */
  disturbed: number;
  readonly unread: Expected[];
  readonly reading: Map<string, Expected>;
  readonly calledAt: Map<string, number>;
  readonly problems: string[];
}

/** Notes what the client's last call returned. */
function learn({
  client,
  last,
  memory,
  now,
  setting,
  faulty,
}: SoakClientView<Setting, Memory>): void {
  const expected = memory.reading.get(client);
  memory.reading.delete(client);
  if (last?.outcome?.type !== 'ok') return;
  const operation = last.operation as Operation;
  if (operation.type === 'request') {
    const { traceId, isSampled } = last.outcome.output as Served;
    const isWanted =
      allOf(operation.work).some(({ fails }) => fails) ||
      isInShare('tail', traceId, setting.tailPercent);
    const isSlow = now - (memory.calledAt.get(client) ?? now) >= setting.callTicks;
    const isPartial = faulty.length > 0;
    if (isSlow || !isPartial)
      memory.unread.push({
        traceId,
        at: now,
        isKept: isSampled && (isWanted || isSlow),
        isPartial,
      });
  } else if (expected !== undefined && expected.at > memory.disturbed + drainTicks) {
    const trace = last.outcome.output as Trace | null;
    const isStored = trace !== null && (trace.isComplete || expected.isPartial);
    if (expected.isKept ? !isStored : trace !== null)
      memory.problems.push(
        `trace ${expected.traceId} is ${trace === null ? 'missing' : 'incomplete or unwanted'}`,
      );
  }
}

function load(view: SoakClientView<Setting, Memory>): Operation {
  const { client, memory, now, random, sequence, setting, phase, faulty } = view;
  const services = nodeNames('s', setting.services);
  const isServiceDown = faulty.length === 1 && services.includes(faulty[0] as string);
  if (phase !== 'calm' && !isServiceDown) memory.disturbed = now;
  learn(view);
  memory.calledAt.set(client, now);
  const due =
    (memory.unread[0]?.at ?? now) + storedTicks <= now ? memory.unread.shift() : undefined;
  if (due !== undefined) {
    memory.reading.set(client, due);
    return { type: 'trace', traceId: due.traceId };
  }
  const tree = random.pick(trees);
  const work = workOf({
    tree,
    serviceOf: () => random.pick(services),
    failing: random.pick([0, 0, ...tree]),
  });
  return { type: 'request', headers: headersFor(traceIdFor(sequence), random.below(7)), work };
}

export const soak = defineSoak({
  draw: (fc) =>
    fc
      .record({
        collectors: fc.constantFrom(2, 3),
        batchMax: fc.constantFrom(2, 32),
        tailPercent: fc.constantFrom(25, 50),
      })
      .map((own): Setting => ({ ...fixed, ...limits, ...own })),
  memory: (): Memory => ({
    disturbed: 0,
    unread: [],
    reading: new Map(),
    calledAt: new Map(),
    problems: [],
  }),
  cluster: clusterOf,
  // These need the clocks and timers of a simulated world, and replay checks them.
  stepProperties: [],
  condition: true,
  load,
  thinkTicks: [1, thinkTicks],
  operator({ random, setting, isLoaded, state }) {
    const ring = nodeNames('c', setting.collectors).filter(() => random.chance(0.6));
    return isLoaded && ring.length > 0 && state('gateway') !== undefined ? [members(...ring)] : [];
  },
  // Tracing never stops the application.
  survives: [
    { kind: 'node down', among: ['c1', 'c2'] },
    { kind: 'node isolated', among: [brokerNode] },
  ],
  recoversFrom: [
    'all down',
    { kind: 'node down', among: [storeNode], name: 'store down' },
    { kind: 'node down', among: ['s2'], name: 'service down', ticks: 1000 },
  ],
  ticks: 2 * drainTicks,
  runs: 6,
  stress: {
    extended: true,
    build: (options, setting) => withSetup(traceSampling(options), setting),
    waived: {
      'odd names': 'a collector whose name does not fit into tracestate is refused at the start',
    },
  },
  // The outboxes grow until they are full.
  growth: { 'outage length': { setting: (drawn) => ({ ...drawn, outboxMax: 8 }) } },
  bounds: {
    starvationTicks: requestTicks + thinkTicks,
    failoverTicks: requestTicks + thinkTicks,
    recoveryTicks: 2 * limits.callTicks + requestTicks + 2 * thinkTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'while tracing has no fault, the store has exactly the wanted traces',
      at: 'end of load',
      holds: ({ memory }) => memory.problems[0] ?? true,
    },
  ],
});
