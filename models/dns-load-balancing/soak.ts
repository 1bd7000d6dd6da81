/** The soak: clients connect without end, while an operator takes one endpoint after another out of service. */
import { defineSoak } from 'lockstep/model';
import type { Settings } from '../../impl/dns-load-balancing/options.ts';
import { drawSetting, registered, settingsFor } from './cluster.ts';
import { timedOf } from './timed.ts';
import { setServing, unconverged } from './workload.ts';

const roundTripTicks = 2;
const thinkTicks = 6;
const operatorTicks = 5;
/** Longer than `convergenceTicks` of every setting. */
const maintenanceTicks = 120;

type Drawn = Parameters<typeof settingsFor>[0];
const of =
  <T>(compute: (settings: Settings) => T) =>
  (drawn: Drawn): T =>
    compute(settingsFor(drawn));

/** The failure is detected; one poll applies the plan if its first change is refused, and the next one cleans up. */
const convergenceTicks = ({ missesMax, checkTicks, pollTicks }: Settings): number =>
  (missesMax + 1) * checkTicks + 2 * pollTicks + 3 * roundTripTicks + operatorTicks;

/** A query, and an attempt at every address. */
const callTicks = ({ endpoints, attemptTicks }: Settings): number =>
  thinkTicks + 2 * roundTripTicks + (endpoints.size - 1) * attemptTicks;

/** Health checks with replies, plans, and for each name a read, a report and a change or deletion. */
const controlRate = ({ endpoints, enactors, names, checkTicks, pollTicks }: Settings): number =>
  (2 * endpoints.size + enactors.length) / checkTicks +
  3 * enactors.length * names.length * (1 / pollTicks + 1 / maintenanceTicks);

const messagesPerOperation = of(
  (own) => 3 + own.endpoints.size + (controlRate(own) * callTicks(own)) / own.clients.length,
);
/** No message has more than one record for each endpoint. */
const bytesPerOperation = (drawn: Drawn): number =>
  messagesPerOperation(drawn) * (100 + 100 * drawn.endpoints);

export const soak = defineSoak({
  draw: (fc) => drawSetting(fc).filter(({ enactors, endpoints }) => enactors > 1 && endpoints > 2),
  cluster: of(registered),
  timed: of(timedOf),
  condition: true,
  ticks: 2 * maintenanceTicks,
  thinkTicks: [2, thinkTicks],
  operatorTicks,
  load: ({ setting, random }) => ({
    type: random.chance(0.8) ? 'connect' : 'resolve',
    name: random.pick(setting.names),
  }),
  finalReads: ({ setting }) => setting.names.map((name) => ({ type: 'resolve', name })),
  operator({ now, isLoaded }) {
    if (!isLoaded || now % maintenanceTicks !== 0) return [];
    return [setServing('web2', (now / maintenanceTicks) % 2 === 0)];
  },
  survives: [
    { name: 'endpoint down', kind: 'node down', among: ['web1'] },
    { name: 'enactor hangs', kind: 'hung node', among: ['e1'] },
    { name: 'planner down', kind: 'node down', among: ['planner'] },
    {
      name: 'no health check is answered',
      among: ['planner'],
      blocks: ({ type }) => type === 'Healthy',
    },
  ],
  recoversFrom: ['all down'],
  runs: 6,
  checks: [
    {
      name: 'the names resolve to the serving endpoints, and old plans are deleted',
      withinTicks: of(convergenceTicks),
      holds: ({ setting, state }) => unconverged(settingsFor(setting), state) ?? true,
    },
  ],
  stress: { build: (options) => registered(options) },
  bounds: {
    recoveryTicks: of(
      (own) =>
        convergenceTicks(own) +
        own.ttlSeconds * own.secondTicks +
        own.deadlineTicks +
        callTicks(own),
    ),
    failoverTicks: of(callTicks),
    starvationTicks: of(callTicks),
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerOperation,
    messagesPerOperationWithFault: messagesPerOperation,
    bytesPerOperation,
    bytesPerOperationWithFault: bytesPerOperation,
    // An operation makes one attempt more than fit into its deadline.
    messagesPerTickInOutage: of(
      ({ clients, attemptTicks, deadlineTicks }) =>
        clients.length * (1 / attemptTicks + 1 / deadlineTicks),
    ),
    messagesPerTickAtRest: of(controlRate),
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
