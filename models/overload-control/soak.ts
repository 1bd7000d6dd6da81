/** The soak of overload control: up to several times as many clients as the stages can serve. */
import { defineSoak, type NodeId, nodeNames } from 'lockstep/model';
import type { Request } from '../../impl/overload-control/message.ts';
import { clusterOf, type Setup, stagesWith } from './scopes.ts';

const beatTicks = 5;
const renewTicks = 40;
const longWait = 4;
const limitMax = 4;
/** The work at the slower stage. */
const workTicks = 4;
/**
 * The longest stay in the queue and at both stages, where a request may wait for lost credits to be
 * renewed.
 */
const patienceTicks = longWait * beatTicks + 2 * renewTicks + 2 * limitMax * (workTicks + 2);
/** With a single credit, the slower stage is idle while the credit and the next request travel. */
const periodTicks = workTicks + 2;
const windowTicks = 100;
/** The extra delay of the messages of a slow node. It lengthens the period by at most that much. */
const delayTicks = 5;

interface Drawn extends Pick<Setup, 'lineMax' | 'shortWait' | 'limit'> {
  readonly clients: number;
  readonly isLearning: boolean;
  readonly isFirstSlower: boolean;
}

function setupFor({ clients, isLearning, isFirstSlower, ...limits }: Drawn): Setup {
  return {
    ...limits,
    ...(isLearning && { learning: { targetBeats: 2, limitMax } }),
    clients: nodeNames('c', clients),
    door: 'door',
    stages: stagesWith(isFirstSlower ? [workTicks, 1] : [1, workTicks]),
    longWait,
    beatTicks,
    renewTicks,
    patienceTicks,
    requests: [],
  };
}

export const soak = defineSoak({
  draw: (fc) =>
    fc.record<Drawn>({
      clients: fc.constantFrom(5, 16),
      lineMax: fc.constantFrom(1, 2, 20),
      shortWait: fc.constantFrom(1, 2),
      limit: fc.constantFrom(1, 2, limitMax),
      isLearning: fc.boolean(),
      isFirstSlower: fc.boolean(),
    }),
  memory: () => ({
    window: { from: 0, work: 0 },
    calledInCalm: new Set<NodeId>(),
    timedOut: new Set<NodeId>(),
  }),
  cluster: (drawn) => clusterOf(setupFor(drawn)),
  load({ client, last, memory, phase, random, sequence }): Request {
    if (last?.outcome?.type === 'info' && phase === 'calm' && memory.calledInCalm.has(client))
      memory.timedOut.add(client);
    if (phase === 'calm') memory.calledInCalm.add(client);
    else memory.calledInCalm.delete(client);
    return { body: `${sequence}`, urgent: random.chance(0.2) };
  },
  thinkTicks: ({ last }) => (last?.outcome?.type === 'fail' ? [beatTicks, 2 * beatTicks] : [0, 2]),
  // Refusals are the purpose. A check bounds the goodput.
  isError: ({ type }) => type === 'info',
  // No node may stay down, since every request passes the load shedder and both stages.
  survives: [{ kind: 'slow node', delayTicks }],
  recoversFrom: [
    {
      name: 'a connection breaks, and loses a request',
      among: ['s1', 's2'],
      blocks: ({ type, dest }, stage) => type === 'Work' && dest === stage,
      // Shorter than a renewal, but long enough that requests which are already inside do not
      // dominate the message rate.
      ticks: 3 * periodTicks,
    },
    'node down',
    'network outage',
    'hung node',
  ],
  // A recovery lasts a quarter of a phase, and must outlast the clients' timeouts from before it.
  ticks: 4 * patienceTicks,
  runs: 6,
  checks: [
    {
      name: 'without faults every request is served or refused before its client times out',
      at: 'always',
      holds: ({ memory: { timedOut } }) => timedOut.size === 0 || `${[...timedOut]} timed out`,
    },
    {
      name: 'goodput does not collapse under overload',
      at: 'always',
      holds({ memory, now, phase, sent }) {
        const { from, work } = memory.window;
        if (phase === 'calm' && now - from < windowTicks) return true;
        memory.window = { from: now, work: sent('Work') };
        // Each request is sent to two stages. Those inside at the ends of the window count in part.
        const done = (sent('Work') - work) / 2;
        const isEnough = done >= windowTicks / periodTicks - limitMax;
        return phase !== 'calm' || isEnough || `${done} requests in ${now - from} ticks`;
      },
    },
  ],
  stress: {
    extended: true,
    build: (options, drawn) => clusterOf({ ...setupFor(drawn), ...options }),
  },
  growth: {
    clients: { waived: 'further clients exceed the capacity of the server, which sheds them' },
  },
  bounds: {
    // The open calls time out, and by then the credits have been renewed.
    recoveryTicks: 2 * patienceTicks,
    starvationTicks: {
      waived: 'a load shedder is not fair: it may refuse the same client every time',
    },
    // A slow period; then the queue may be empty until a client has got its refusal and has waited;
    // and a slow reply.
    failoverTicks: periodTicks + 3 * delayTicks + 2 * beatTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: { factor: 1.5, slackBytes: 500 },
    diskGrowth: 1.5,
  },
});
