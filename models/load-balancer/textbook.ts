/** The model of the textbook version. Its variables are mapped by name. */
import {
  brokenSpec,
  call,
  defineModel,
  type Event,
  type FinishedRun,
  freeClients,
  inferred,
  input,
  type Mutant,
  mapByName,
  openOperations,
  orStutter,
  patch,
  stutter,
  type World,
} from 'lockstep/model';
import {
  type Backend,
  type Balancer,
  isEjected,
  missesMax,
  textbookLoadBalancer,
} from '../../impl/load-balancer/textbook.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

const clients = ['alice', 'bob', 'carol'];
const backends = ['b1', 'b2', 'b3'];

const isWorking = (world: World, backend: string): boolean =>
  recoveredState<Backend>(world, backend).isWorking;

/** Any two backends may be drawn. Now and then a backend breaks, or is repaired. */
function workload(world: World): readonly Event[] {
  const calls = freeClients(world).flatMap((client) =>
    backends.map((_, first) => call(client, { type: 'request', draws: [first, world.time] })),
  );
  const changed = world.time % 5 === 0 ? backends : [];
  return [...calls, ...changed.map((name) => input(name, { isWorking: !isWorking(world, name) }))];
}

/**
 * A check may pass or be missed at any time. Without these rules, a request to an ejected backend
 * would be explained by a return, the request, and a new ejection.
 */
const mapping = mapByName({
  actions: {
    timer: ({ event }) => orStutter(['MissCheck', event.timer]),
    deliver({ event: { message } }) {
      if (message.type === 'Call') return ['Route', message.source, inferred];
      if (message.type === 'Response') return ['Finish', inferred, message.source];
      return message.type === 'Healthy' ? orStutter(['PassCheck', message.source]) : stutter;
    },
  },
});

const condition = {
  name: 'a call returns the response of a backend that got its request',
  judge({ world }: FinishedRun): true | string {
    const wasSent = (fields: object): boolean =>
      world.network.everSent.some((sent) =>
        Object.entries(fields).every(([name, value]) => Reflect.get(sent, name) === value),
      );
    for (const { process: client, outcome } of world.history) {
      if (outcome === undefined) continue;
      const isOk = outcome.type === 'ok';
      const backend = isOk ? outcome.output : outcome.reason;
      if (!wasSent({ type: 'Request', dest: backend, client }))
        return `${backend} got no request of ${client}`;
      if (!wasSent({ type: 'Response', source: backend, client, isOk }))
        return `${backend} has not ${isOk ? 'served' : 'failed'} a request of ${client}`;
    }
    return true;
  },
};

/** In the end every call is answered, and exactly the broken backends are ejected. */
function settled(world: World): true | string {
  if (openOperations(world).length > 0) return 'a client still waits';
  const balancer = recoveredState<Balancer>(world, 'balancer');
  const wrong = backends.find((name) => isEjected(balancer, name) === isWorking(world, name));
  if (wrong === undefined) return true;
  return isWorking(world, wrong) ? `${wrong} never returns` : `${wrong} is never ejected`;
}

const file = 'impl/load-balancer/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'the balancer draws only one backend',
    source: 'the naive design: one random choice, which Mitzenmacher 2001 compares with two',
    harm: 'Requests queue at one backend while the others are idle.',
    code: [patch(file, 'betterOfTwo', 'load(second) < load(first)', 'false')],
    spec: brokenSpec('MCTextbookLoadBalancerBrokenOneChoice.cfg', 'NeverBusiestProp'),
    demonstration: 'three requests draw the same backend first',
  },
  {
    name: 'an ejected backend does not return',
    source: 'Yanacek, Implementing health checks',
    harm: 'Every short failure shrinks the pool for good.',
    code: [
      patch(
        file,
        'passCheck',
        '(backend, 0)',
        '(backend, isEjected(balancer, backend) ? missesMax : 0)',
      ),
    ],
    spec: brokenSpec('MCTextbookLoadBalancerBrokenNoReturn.cfg', 'ReturnsProp'),
  },
  {
    name: 'the balancer routes to ejected backends',
    source: 'Yanacek, Implementing health checks: a server that fails fast attracts requests',
    harm: 'A broken backend attracts requests, and fails them all.',
    code: [patch(file, 'candidates', 'pool.length > 0 ? pool : all', 'all')],
  },
  {
    name: 'the balancer does not fail open',
    source: 'Yanacek, Implementing health checks',
    harm: 'A fault of the checks stops the whole service.',
    spec: brokenSpec('MCTextbookLoadBalancerBrokenFailClosed.cfg', 'RoutableInv'),
  },
];

export const model = defineModel({
  name: 'load-balancer/textbook',
  mapping,
  replay: {
    config: 'MCTextbookLoadBalancer.cfg',
    constants: { Dead: new Set(), MissesMax: missesMax },
    protocol: textbookLoadBalancer(clients, backends),
    // Requests travel over connections, and checks as datagrams.
    options: {
      link(_source, _dest, type) {
        const isCheck = type === 'Check' || type === 'Healthy';
        return { order: 'any', lossy: isCheck, duplicating: isCheck };
      },
    },
    workload,
    faults: ['loss', 'duplication', 'reordering'],
    histories: 80,
    eventsMax: 120,
    settled,
  },
  fairness: { waived: { PassCheck: 'the backends of a run break and recover, and none is Dead' } },
  condition,
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
