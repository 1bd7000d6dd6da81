/** The scopes of the model, fixed and drawn, with the names of their transactions. */
import {
  defineSettings,
  type Protocol,
  setupOf,
  similarNames,
  type World,
  withSetup,
} from 'lockstep/model';
import type { Tx } from '../../impl/write-ahead-log/record.ts';
import type { StoreOptions } from '../../impl/write-ahead-log/store.ts';
import {
  storeOptions,
  type WalOptions,
  writeAheadLog,
} from '../../impl/write-ahead-log/write-ahead-log.ts';
import { cached } from '../lib/cached.ts';
import { sessionOrder, txsOf } from '../lib/transactions/names.ts';
import { embedded, operationsMax, rollbacksEnd } from './embedded.ts';

/** Frames, pages and control files take one sector each. */
export const sectorBytes = 64;

interface Setting extends WalOptions {
  readonly txs: readonly Tx[];
}

const sessions = ['a', 'b', 'c'];

/** Clients with sessions, which skip no number in a crash; a ring that is soon used again. */
export const replayedWal: Setting = {
  pages: ['p', 'q', 'r'],
  clients: sessions,
  segments: 2,
  segmentFrames: 6,
  blockBytes: sectorBytes,
  numbersAtOnce: 1,
  txs: txsOf(sessions, operationsMax),
};

/** The store without remote clients, and two transactions. */
const pairWal: Setting = {
  pages: ['p'],
  clients: [],
  segments: 1,
  segmentFrames: 3,
  blockBytes: sectorBytes,
  lsnMax: 3,
  txs: ['a1', 'b1'],
};
const protocolFor = (setting: Setting): Protocol => withSetup(writeAheadLog(setting), setting);

export const replayed = protocolFor(replayedWal);
export const refined = protocolFor({ ...pairWal, txs: ['a1'] });
export const refinedRing = protocolFor({ ...pairWal, txs: ['a1'], segments: 2, segmentFrames: 2 });
export const refinedPair = protocolFor(pairWal);
export const refinedUpdates = (lsnMax: number) =>
  protocolFor({ ...pairWal, txs: ['a1'], pages: ['p', 'q'], segmentFrames: 5, lsnMax });

const similarSessions = ['a', 'ac', 'c'];
const similarTxs = txsOf(similarSessions, operationsMax);
const similar = { clients: similarSessions, blockBytes: sectorBytes, txs: similarTxs };

const noClients = { clients: [] };

/**
 * Rings from the smallest that three pages allow, similar names, histories on a clock, and the
 * store as an embedded library.
 */
export const settings = defineSettings({
  draw: (fc) =>
    fc
      .record({
        ring: fc.constantFrom([1, 7], [3, 3], [8, 1], [2, 5]),
        pages: similarNames(fc, 3, { stem: 'p', separators: ' .' }),
        numbersAtOnce: fc.constantFrom(1, 2),
        idleTicks: fc.constantFrom(45, 70),
        isEmbedded: fc.constantFrom(false, false, false, true),
        // Stored settings may lack this field.
        backlogMax: fc.constantFrom(undefined, 1),
      })
      .map(({ ring: [segments, segmentFrames], backlogMax, ...rest }) => ({
        segments,
        segmentFrames,
        ...rest,
        ...(backlogMax && { backlogMax }),
      })),
  scope(setting) {
    const protocol = protocolFor({ ...setting, ...similar, ...(setting.isEmbedded && noClients) });
    const load = setting.isEmbedded
      ? { workload: embedded(similarSessions, setting.pages), survives: [], settled: rollbacksEnd }
      : { survives: [['a'], ['ac', 'c']] };
    return {
      protocol,
      ...load,
      crashable: protocol.nodes,
      clock: { share: 0.5 },
      constants: {
        Tx: new Set(similarTxs),
        Older: sessionOrder(similarSessions, operationsMax),
        Page: new Set(setting.pages),
        Segments: setting.segments,
        SegmentFrames: setting.segmentFrames,
      },
    };
  },
  histories: 20,
});

export const settingOf = setupOf<Setting>;

const storeOptionsOf = cached((setting: Setting) => storeOptions(setting));
export const optionsOf = (world: World): StoreOptions => storeOptionsOf(settingOf(world));
