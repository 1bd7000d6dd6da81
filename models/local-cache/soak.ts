/**
 * The soak: all operations without end, on a few popular keys and on many rare ones, while the
 * database comes and goes.
 */
import { defineSoak, type SoakClientView } from 'lockstep/model';
import type { Operation } from '../../impl/local-cache/message.ts';
import type { CacheSettings } from '../../impl/local-cache/options.ts';
import { freshReads } from './condition.ts';
import { cluster, database, drawTuning, replayed } from './scopes.ts';

const keys = ['a', 'a b', 'ab', ''];
const clients = ['alice', 'bob', 'carol', 'dave', 'erin', 'frank'];
const thinkTicks = 8;

function load({ random, sequence }: SoakClientView): Operation {
  const key = random.pick(keys);
  // Keys that are never read again must not pile up.
  if (random.chance(0.1)) return { type: 'get', key: `rare ${sequence}` };
  if (random.chance(0.7)) return { type: 'get', key };
  if (random.chance(0.6)) return { type: 'put', key, value: `v${sequence}` };
  return random.pick<Operation>([
    { type: 'delete', key },
    { type: 'invalidate', key },
    { type: 'flush' },
  ]);
}

/**
 * Half of the time all clients call at once, so that a process has more loads in flight than a
 * small cache has entries.
 */
function pause({ now }: SoakClientView): number | readonly [number, number] {
  const isBurst = Math.floor(now / 40) % 2 === 1;
  return isBurst ? thinkTicks - (now % thinkTicks) : [0, thinkTicks];
}

/**
 * The way to the process and back, and two round trips to the database: for the batch in flight,
 * and for the next one.
 */
const callTicks = 6;

/**
 * A call that was lost times out. The next one may meet a lost load, and then its cached failure.
 */
const recoveryTicks = (own: CacheSettings): number =>
  own.callTicks + own.loadTicks + own.errorTicks + 2 * (thinkTicks + callTicks);

export const soak = defineSoak<CacheSettings>({
  draw: (fc) =>
    fc.tuple(drawTuning(fc), fc.constantFrom(1, 1, 3, 5)).map(([tuning, capacity]) => ({
      ...replayed.settings,
      ...tuning,
      clients,
      capacity,
      // A full buffer refuses writes, and so a smaller one would cause errors without any fault.
      dirtyMax: keys.length,
    })),
  cluster: (settings) => cluster({ settings, keys }),
  load,
  thinkTicks: pause,
  finalReads: () => keys.map((key) => ({ type: 'get', key })),
  survives: [
    {
      name: 'invalidations lost',
      among: replayed.settings.processes,
      blocks: ({ type }) => type === 'Invalidate',
    },
  ],
  recoversFrom: [{ kind: 'node down', among: [database] }, 'all down', 'packet loss'],
  runs: 8,
  ticks: 150,
  condition: freshReads,
  stress: { extended: true, build: (settings) => cluster({ settings, keys }) },
  bounds: {
    recoveryTicks,
    failoverTicks: recoveryTicks,
    starvationTicks: thinkTicks + callTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
