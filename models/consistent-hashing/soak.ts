/** The soak: reads, writes and deletes, while an operator keeps adding and removing nodes. */
import { defineSoak, type Event, nodeNames, type SoakView, within } from 'lockstep/model';
import { consistentHashing } from '../../impl/consistent-hashing/consistent-hashing.ts';
import type { RingService } from '../../impl/consistent-hashing/ring-service.ts';
import type { Server } from '../../impl/consistent-hashing/store.ts';
import { isChanging } from '../../impl/consistent-hashing/view.ts';
import { clients, service } from './projection.ts';
import { entriesOf, owns, stepProperties } from './properties.ts';
import { join, leave } from './workload.ts';

interface Setting {
  readonly copies: number;
  readonly batch: number;
  readonly placesEach: number;
}

const servers = nodeNames('s', 6);
/**
 * `Aa` and `BB` share a piece of a server's map. `tua` is in its first piece, and `age` in its
 * last.
 */
const keys = ['Aa', 'BB', 'tua', 'age', '', ...nodeNames('k', 7)];

/** The retransmission intervals of clients, servers and the service. */
const retryTicks = 5;
const fetchTicks = 5;
const tellTicks = 10;
const roundTrip = 2;
const operatorTicks = 15;
/**
 * A pause and two phases. The start and the commit of a change can each cost a round trip to learn
 * the view, and a phase.
 */
const operationTicks = 2 + (2 + 2 * 2) * roundTrip;
/**
 * A client whose owners have all left or gone down learns the view from the service, at its retry.
 */
const waitTicks = operationTicks + retryTicks + roundTrip;

/** Mostly one change at a time. A node with a lasting fault is removed, as an operator would do. */
function operator({ isLoaded, state, random, faulty, setting }: SoakView): readonly Event[] {
  const view = state<RingService>(service)?.view;
  if (!isLoaded || view === undefined || (isChanging(view) && !random.chance(0.2))) return [];
  const absent = servers.filter((node) => !view.new.includes(node) && !faulty.includes(node));
  const mayLeave = view.new.length > setting.copies;
  if (absent.length > 0 && (!mayLeave || random.chance(0.5))) return [join(random.pick(absent))];
  const leaving = view.new.find((node) => faulty.includes(node)) ?? random.pick(view.new);
  return mayLeave ? [leave(leaving)] : [];
}

function isBalanced({ state }: SoakView): boolean | string {
  const { view } = state(service) as RingService;
  if (isChanging(view)) return 'the ring still changes';
  return servers.every((name) => {
    const server = state(name) as Server;
    return (
      server.view.version === view.version && entriesOf(server).every(([key]) => owns(server, key))
    );
  });
}

export const soak = defineSoak<Setting>({
  draw: (fc) =>
    fc.record({
      copies: fc.constantFrom(3, 4),
      batch: fc.constantFrom(1, 2, 100),
      placesEach: fc.constantFrom(1, 8),
    }),
  cluster: (setting) =>
    consistentHashing({ service, servers, clients, first: servers.slice(2), ...setting }),
  servers,
  load({ random, sequence }) {
    const key = keys[sequence] ?? random.pick(keys);
    if (sequence >= keys.length && random.chance(0.5)) return { type: 'get', key };
    return { type: 'put', key, value: random.chance(0.3) ? null : `v${sequence}` };
  },
  giveUpTicks: 3 * waitTicks,
  operator,
  operatorTicks,
  finalReads: () => keys.map((key) => ({ type: 'get', key })),
  survives: ['node down', 'outbound partition'],
  recoversFrom: [
    'all down',
    { name: 'service down', kind: 'node down', among: [service] },
    'packet loss',
  ],
  stepProperties,
  ticks: 80,
  runs: 6,
  timed: ({ batch }) => [
    within<RingService>('a view that changes the ring is committed or replaced in time', {
      appliesTo: (_, node) => node === service,
      pending: ({ view }) => isChanging(view) && view.version,
      // The view is sent again, the streams resume and run side by side, and Ready is reported.
      ticks: tellTicks + fetchTicks + (Math.ceil(keys.length / batch) + 2) * roundTrip,
      needsNetwork: true,
    }),
  ],
  stress: { extended: true, build: consistentHashing },
  bounds: {
    starvationTicks: waitTicks,
    failoverTicks: waitTicks + retryTicks,
    // The operation that the fault interrupted ends first.
    recoveryTicks: 2 * waitTicks + retryTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: {
      factor: 1.5,
      except: { setting: 'the ring is constant, and would hide growth' },
    },
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'every server has the last view, and only its own keys',
      at: 'rest',
      holds: isBalanced,
    },
  ],
});
