/**
 * The soak: clients read their clocks without end. A reading counts as service only if its interval
 * is narrow.
 */
import { defineSoak } from 'lockstep/model';
import type { Output } from '../../impl/clock-sync/client.ts';
import { clockSync } from '../../impl/clock-sync/clock-sync.ts';
import { clients, drawSettings, settingsFor } from './scopes.ts';
import { timedOf } from './timed.ts';
import { calibrate } from './workload.ts';

const roundTripTicks = 2;
const thinkTicks = 6;

/** Of all drawn settings: the largest error, and the largest drift in the longest period. */
const worst = { errorTicks: 3, driftTicks: Math.ceil((30 + roundTripTicks + 1) / (4 - 1)) };

/**
 * The result lies within the intervals of correct servers, which share a point. Each of them is at
 * most one period old.
 */
const widthMax = 4 * (worst.errorTicks + roundTripTicks / 2 + 1 + worst.driftTicks);

export const soak = defineSoak({
  draw: (fc) =>
    drawSettings(fc)
      .filter(({ servers: [, faulty] }) => faulty > 0)
      .map(settingsFor),
  cluster: (setting) => clockSync({ ...setting, clients }),
  timed: (setting) => timedOf(setting, Number.POSITIVE_INFINITY),
  // These need the wall clock of a simulated world.
  stepProperties: [],
  condition: true,
  thinkTicks: [2, thinkTicks],
  load: () => ({ type: 'now' }),
  isSuccess(outcome) {
    if (outcome.type !== 'ok') return false;
    const { earliest, latest } = outcome.output as Output;
    return latest - earliest <= widthMax;
  },
  survives: [
    'node down',
    'node isolated',
    'slow node',
    {
      name: 'falseticker',
      begin: (target) => [calibrate(target, 500)],
      end: (target) => [calibrate(target, 0)],
    },
  ],
  recoversFrom: ['all down'],
  runs: 6,
  stress: {
    extended: true,
    uncheckedOptions: { errorTicks: 'a larger error makes every interval too wide to count' },
    build: (options) => clockSync({ ...options, clients }),
  },
  bounds: {
    recoveryTicks: ({ pollTicks }) => pollTicks + roundTripTicks + thinkTicks,
    failoverTicks: ({ pollTicks }) => pollTicks + roundTripTicks + thinkTicks,
    starvationTicks: thinkTicks + 1,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
