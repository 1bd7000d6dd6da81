/**
 * The soak of the write-ahead log: a small ring is reused many times, through crashes, torn writes
 * and failed syncs.
 */
import { defineSoak, nodeNames, withSetup } from 'lockstep/model';
import type { Store } from '../../impl/write-ahead-log/store.ts';
import { writeAheadLog } from '../../impl/write-ahead-log/write-ahead-log.ts';
import { defaultIdleTicks, retryTicks } from '../lib/idle-timeout.ts';

interface Setting {
  readonly pages: number;
  readonly segments: number;
  readonly spareFrames: number;
}

const clients = ['a', 'ac', 'c'];
/** The most pages in an operation of the load. The final reads have more. */
const pagesMax = 3;
const blockBytes = 128;
const pagesOf = ({ pages }: Setting): readonly string[] => nodeNames('p', pages);

/** The timers of the store, and the longest sync. */
const flushTicks = 12;
const checkpointTicks = 20;
const syncTicks = 1;

/**
 * A full log is truncated after its pages are flushed and a checkpoint is written. Then a client
 * repeats its request.
 */
const truncationTicks = ({ pages }: Setting): number =>
  pages * (flushTicks + syncTicks) + checkpointTicks + 2 * syncTicks + retryTicks;

const segmentFramesOf = ({ pages, segments, spareFrames }: Setting): number =>
  Math.ceil((2 * pages + spareFrames) / segments);

export const soak = defineSoak<Setting>({
  draw: (fc) =>
    fc.record({
      pages: fc.constantFrom(4, 10),
      segments: fc.constantFrom(1, 3),
      spareFrames: fc.constantFrom(8, 24),
    }),
  cluster(setting) {
    const { segments } = setting;
    const segmentFrames = segmentFramesOf(setting);
    const options = { pages: pagesOf(setting), clients, segments, segmentFrames, blockBytes };
    return withSetup(writeAheadLog(options), options);
  },
  options: { sectorBytes: blockBytes / 2 },
  load({ setting, random, sequence }) {
    const pages = Array.from({ length: 1 + random.below(pagesMax) }, () =>
      random.pick(pagesOf(setting)),
    );
    if (random.chance(0.3)) return { type: 'read', pages };
    const write = (page: string) => [page, random.chance(0.1) ? null : `v${sequence}`];
    return { type: 'write', values: Object.fromEntries(pages.map(write)) };
  },
  thinkTicks: [0, 4],
  // Under load only commits count: reads still succeed when the log is full.
  isSuccess: ({ type }, operation) =>
    type === 'ok' && (operation.type === 'write' || operation.pages.length > pagesMax),
  isError: (outcome) => outcome.type !== 'ok' && outcome.reason !== 'locked',
  finalReads: ({ setting }) => [{ type: 'read', pages: pagesOf(setting) }],
  faults: { diskFaultsMax: 2 },
  survives: [
    { name: 'a client is down', kind: 'node down', among: clients },
    { name: 'a client cannot receive', kind: 'inbound partition', among: clients },
  ],
  recoversFrom: ['all down', 'network outage'],
  ticks: 300,
  stress: { extended: true, build: writeAheadLog },
  growth: {
    clients: {
      // On so many pages, clients seldom meet a lock.
      setting: (drawn) => ({ ...drawn, pages: 160 }),
      ticks: 1,
      why: 'the clients share one log, and its pages are flushed one at a time',
    },
  },
  bounds: {
    // Recovery, or the abort of a restarted client's transaction, comes before a truncation of the
    // log.
    recoveryTicks: (setting) => retryTicks + 2 * truncationTicks(setting),
    // The failed client's transaction times out, and may have kept the log from being truncated
    // until then.
    failoverTicks: (setting) => defaultIdleTicks + truncationTicks(setting),
    starvationTicks: {
      waived: 'locks have no queue, so a client may find its page locked every time',
    },
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: { factor: 1.5, slackBytes: 1000 },
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'no transaction is left open',
      at: 'rest',
      holds: ({ state }) => state<Store>('store')?.st.size === 0,
    },
  ],
});
