/**
 * The soak. Each client is a tenant. Alice and Mallory share cell a, Bob is in cell b, and Carol
 * migrates back and forth while workers are replaced. The lasting faults must stay within their
 * bulkheads.
 */
import {
  crash,
  defineSoak,
  type Event,
  reboot,
  restart,
  type SoakView,
  withSetup,
} from 'lockstep/model';
import { faultIsolation } from '../../impl/fault-isolation/fault-isolation.ts';
import { type Cluster, fixed, protocolFor, workersOf } from './cluster.ts';
import { contentOf, directoryIn } from './views.ts';
import { place, replace, unfinishedWork } from './workload.ts';

type Setting = Pick<Cluster, 'shardSize' | 'batchMax' | 'retryTicks' | 'resendTicks'>;

const homes = new Map([
  ['alice', 'a'],
  ['bob', 'b'],
  ['carol', 'b'],
  ['mallory', 'a'],
]);
const clients = [...homes.keys()];
const keys = ['x', 'y', 'z'];

const operatorTicks = 5;
const phaseTicks = 200;
/** The interval of the migrations, and of the replacements. */
const changeTicks = 50;

const clusterFor = (setting: Setting): Cluster => ({
  ...fixed,
  ...setting,
  clients,
  tenants: clients,
  poolSize: 4,
  overlapMax: setting.shardSize - 1,
  capacity: 3,
  attemptsMax: 12,
});

const workersIn = (cell: string): readonly string[] => workersOf({ ...fixed, poolSize: 4 }, cell);

/** A pause and four messages. */
const operationTicks = 4 + 4;

/**
 * After the fence: a round trip for each row and one more, the report to the controller, and the
 * new route.
 */
const downtimeTicks = 2 * (keys.length + 2) + 2;

/** The retry that follows the downtime. */
const starvationTicks = ({ retryTicks }: Setting): number =>
  downtimeTicks + retryTicks + operationTicks;

/** The whole shard behind a router that is down, and all but one worker behind the next. */
const failoverTicks = (setting: Setting): number =>
  starvationTicks(setting) + (2 * setting.shardSize - 1) * setting.retryTicks;

function operator({ world, now, isLoaded, random, state }: SoakView): readonly Event[] {
  if (!isLoaded || state('controller') === undefined) return [];
  const { routes, pools } = directoryIn(world);
  const table = contentOf(routes);
  const arrivals = [...homes]
    .filter(([tenant]) => !table.has(tenant))
    .map(([tenant, cell]) => place(tenant, cell));
  if (arrivals.length > 0 || now % changeTicks >= operatorTicks) return arrivals;
  const [cell, { workers }] = random.pick([...pools]);
  const spare = workersIn(cell).find((worker) => !workers.includes(worker)) as string;
  return [place('carol'), replace(random.pick(workers), spare)];
}

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      shardSize: fc.constantFrom(2, 3),
      batchMax: fc.constantFrom(1, 8),
      retryTicks: fc.constantFrom(6, 9),
      resendTicks: fc.constantFrom(11, 20),
    }),
  cluster: (setting) => protocolFor(clusterFor(setting)),
  thinkTicks: [1, 4],
  load({ client, faulty, random, sequence }) {
    // The further clients of the growth check belong to Alice's tenant.
    const tenant = homes.has(client) ? client : 'alice';
    if (faulty.includes('mallory') && tenant === 'mallory')
      return { type: 'get', tenant, key: 'x', isPoison: true };
    const key = random.pick(keys);
    const value = `v${sequence}`.padEnd(6, '.');
    return random.pick([
      { type: 'get', tenant, key },
      { type: 'put', tenant, key, value },
      { type: 'put', tenant, key, value: null },
      { type: 'cas', tenant, key, from: null, to: value },
    ]);
  },
  operator,
  operatorTicks,
  finalReads: ({ client: tenant }) => keys.map((key) => ({ type: 'get', tenant, key })),
  survives: [
    {
      name: 'poison tenant',
      among: ['mallory'],
      begin: () => [crash('mallory'), restart('mallory')],
    },
    { kind: 'node down', name: 'worker down', among: [...workersIn('a'), ...workersIn('b')] },
    { kind: 'node down', name: 'router down', among: ['r1', 'r2'] },
    { kind: 'inbound partition', name: 'router cut off', among: ['r1', 'r2'] },
    {
      kind: 'node down',
      name: 'control plane down',
      among: ['controller'],
      begin: () => [...reboot('r1'), ...reboot('r2')],
      // A tenant between its fence and its switch waits for the controller.
      serves: (client) => client !== 'carol',
    },
    {
      kind: 'node down',
      name: 'cell down',
      among: ['a'],
      begin: () => workersIn('a').map((worker) => crash(worker)),
      end: () => workersIn('a').map((worker) => restart(worker)),
      serves: (client) => client === 'bob',
      failoverTicks: operationTicks,
    },
  ],
  recoversFrom: ['network outage'],
  runs: 8,
  ticks: phaseTicks,
  stress: {
    extended: true,
    build: (options, setting) => withSetup(faultIsolation(options), clusterFor(setting)),
  },
  bounds: {
    starvationTicks,
    failoverTicks,
    // An open call may time out first, and a migration may need a resend for each of its three
    // stages.
    recoveryTicks: (setting) => 3 * setting.resendTicks + failoverTicks(setting),
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'routers, shards and stores agree with the route table',
      at: 'rest',
      holds: ({ world }) => unfinishedWork(world) ?? true,
    },
  ],
});
