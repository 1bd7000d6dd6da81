/**
 * The soak: clients connect without end, while an operator takes one endpoint after another out of
 * service.
 */
import { defineSoak } from 'lockstep/model';
import type { Settings } from '../../impl/dns-load-balancing/options.ts';
import { build, drawSetting, settingsFor } from './cluster.ts';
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

/**
 * The failure is detected; one poll applies the plan if its first change is refused, and the next
 * one cleans up.
 */
const convergenceTicks = ({ missesMax, checkTicks, pollTicks }: Settings): number =>
  (missesMax + 1) * checkTicks + 2 * pollTicks + 3 * roundTripTicks + operatorTicks;

/** A query, and an attempt at every address. */
const callTicks = ({ endpoints, attemptTicks }: Settings): number =>
  thinkTicks + 2 * roundTripTicks + (endpoints.size - 1) * attemptTicks;

export const soak = defineSoak({
  draw: (fc) => drawSetting(fc).filter(({ enactors, endpoints }) => enactors > 1 && endpoints > 2),
  cluster: of(build),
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
  stress: { extended: true, build },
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
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
