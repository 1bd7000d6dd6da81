/**
 * The soak of the load balancer: a rolling restart of the backends that never ends, while backends
 * and balancers fail.
 */
import {
  defineSoak,
  type Event,
  type LastingFault,
  type NodeId,
  nodeNames,
  type SoakView,
  withSetup,
} from 'lockstep/model';
import type { Backend, Health } from '../../impl/load-balancer/backend.ts';
import type { Balancer } from '../../impl/load-balancer/balancer.ts';
import { loadBalancer } from '../../impl/load-balancer/load-balancer.ts';
import { leaves, type Request, ticks } from '../../impl/load-balancer/message.ts';
import { comeBack, deregister, fails, leave } from './workload.ts';

const clients = ['alice', 'bob', 'carol'];
const balancers = ['l1', 'l2'];
const limits = { checkTicks: 50, tellTicks: 20, missesMax: 1, ejectedMax: 1, triesMax: 2 };

interface Setting {
  readonly backends: number;
  readonly errorsMax: number;
  readonly coldMax: number;
  readonly choices: number;
}

interface Memory {
  /** A balancer that was declared dead. Clients no longer use it. */
  dead: NodeId | undefined;
  /** The last time at which no removal was pending, or a fault excused it. */
  removedAt: number;
}

type View = SoakView<Setting, Memory>;

const backendsOf = ({ setting }: View): readonly NodeId[] => nodeNames('b', setting.backends);

const isDraining = ({ state }: View, node: NodeId): boolean => {
  const backend = state<Backend>(node);
  return backend !== undefined && leaves(backend.change) && !backend.gone;
};

const isBackendFaulty = ({ faulty }: View): boolean =>
  faulty.some((node) => !balancers.includes(node));

/** One backend at a time leaves and returns. The rollout pauses while a backend is faulty. */
function rollingRestart(view: View): readonly Event[] {
  const { state, random, isLoaded } = view;
  const backends = backendsOf(view);
  const gone = backends.filter((node) => state<Backend>(node)?.gone);
  if (gone.length > 0) return gone.map(comeBack);
  const isBusy = backends.some((node) => isDraining(view, node) || state(node) === undefined);
  if (isBusy || !isLoaded || isBackendFaulty(view) || random.chance(0.9)) return [];
  return [leave(random.pick(backends))];
}

const failing = (what: Health['fails']): LastingFault<Setting, Memory> => ({
  name: `a backend fails ${what}`,
  begin: (backend) => [fails(backend, what)],
  end: (backend) => [fails(backend, 'nothing')],
});

const deadBalancer: LastingFault<Setting, Memory> = {
  kind: 'node down',
  name: 'a balancer is dead',
  among: balancers,
  begin(balancer, view) {
    view.memory.dead = balancer;
    return backendsOf(view).map((node) => deregister(node, balancer));
  },
};

const ejectionsMax = 3;
const optionsOf = (drawn: Setting) => ({
  ...limits,
  queueMax: 2 * clients.length,
  ...drawn,
  clients,
  balancers,
  backends: nodeNames('b', drawn.backends),
  ejectionsMax,
  seed: 'soak',
});

const operatorTicks = 5;
/** Two hops there and back, a queue with one request of each client, and the client's pause. */
const callTicks = 4 + clients.length * ticks.work + 2;
/** One repetition of the announcement, its round trip, and the work in the queue. */
const removalTicks = limits.tellTicks + callTicks + operatorTicks;

export const soak = defineSoak<Setting, Memory>({
  draw: (fc) =>
    fc.record({
      backends: fc.constantFrom(3, 4),
      errorsMax: fc.constantFrom(1, 2),
      coldMax: fc.constantFrom(0, 2),
      choices: fc.constantFrom(1, 2),
    }),
  memory: () => ({ dead: undefined, removedAt: 0 }),
  cluster: (drawn) =>
    withSetup(loadBalancer(optionsOf(drawn)), { setting: optionsOf(drawn), requests: [] }),
  servers: ({ backends }) => nodeNames('b', backends),
  load(view): Request {
    const { random, sequence, memory } = view;
    const alive = balancers.filter((node) => node !== memory.dead);
    // Each balancer ejects on its own, so `errorRateWithFault` is stated for one.
    const via = random.pick(isBackendFaulty(view) ? alive.slice(0, 1) : alive);
    return { via, body: `${sequence}`, retry: random.chance(0.2) };
  },
  operator: rollingRestart,
  operatorTicks,
  survives: [
    {
      name: 'a backend hangs, and passes its checks',
      blocks: ({ type, dest }, backend) => type === 'Request' && dest === backend,
      ticks: 4 * (ticks.ejection + ticks.attempt),
    },
    deadBalancer,
    'node down',
    failing('requests'),
    failing('checks'),
  ],
  recoversFrom: ['network outage'],
  runs: 7,
  settleTicks: ejectionsMax * ticks.ejection,
  checks: [
    {
      name: 'a removal ends, also while a deregistered balancer is down',
      at: 'always',
      holds(view) {
        const { now, phase, memory, faulty } = view;
        const draining = backendsOf(view).find((node) => isDraining(view, node));
        const isDue = phase === 'calm' || faulty.some((node) => node === memory.dead);
        if (draining === undefined || !isDue) memory.removedAt = now;
        return now - memory.removedAt <= removalTicks || `${draining} is still draining`;
      },
    },
    {
      name: 'every backend is used again, and no request is remembered',
      at: 'rest',
      holds: ({ state, memory }) =>
        balancers.every((node) => {
          const { views, open } = state<Balancer>(node) as Balancer;
          const isUsed = [...views.values()].every(
            ({ change, ejected, misses }) => !leaves(change) && !ejected && misses <= 1,
          );
          return open.size === 0 && (isUsed || node === memory.dead);
        }),
    },
  ],
  stress: { extended: true, build: loadBalancer },
  growth: {
    clients: {
      ticks: 1,
      why: 'the clients share the capacity of the same backends',
      setting: (drawn) => ({ ...drawn, queueMax: 100 }),
    },
  },
  bounds: {
    // The open call times out at the client.
    recoveryTicks: ticks.client + 2 * callTicks,
    // The same, or the client has each of the requests that time out until the backend is ejected.
    failoverTicks: ({ errorsMax }) =>
      Math.max(ticks.client, (errorsMax + 1) * ticks.attempt) + 2 * callTicks,
    starvationTicks: callTicks,
    errorRate: 0,
    // Each readmission costs `errorsMax` requests and those in flight. The factor allows for a part
    // of one more period.
    errorRateWithFault({ errorsMax }) {
      const lost = errorsMax + clients.length - 1;
      return (
        (1.5 * lost) / (lost + (clients.length * (ticks.ejection - ticks.attempt)) / callTicks)
      );
    },
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
