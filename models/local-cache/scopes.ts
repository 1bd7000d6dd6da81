/** The clusters in which the cache is checked, and the settings that random histories draw. */
import {
  defineSettings,
  type FastCheck,
  type LinkAssumption,
  type NodeId,
  type Protocol,
  similarNames,
  withSetup,
} from 'lockstep/model';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import { localCache } from '../../impl/local-cache/local-cache.ts';
import type { Message } from '../../impl/local-cache/message.ts';
import { type CacheSettings, policies, type Tuning } from '../../impl/local-cache/options.ts';
import type { Process } from '../../impl/local-cache/process-state.ts';
import { withProgram } from '../lib/programs.ts';

export const database = 'db';

/** The process that the specification describes. */
export const watched = 'p1';

export interface Setup {
  readonly settings: CacheSettings;
  /** In ascending order. The specification knows a key by its position. */
  readonly keys: readonly string[];
}

export const replayed: Setup = {
  settings: {
    database,
    processes: [watched, 'p2'],
    clients: ['alice', 'bob', 'carol'],
    policy: 'write-through',
    capacity: 2,
    ttlTicks: 40,
    jitterTicks: 0,
    refreshTicks: 12,
    negativeTicks: 15,
    errorTicks: 6,
    loadTicks: 11,
    dirtyMax: 2,
    flushTicks: 9,
    retryTicks: 7,
    callTicks: 25,
  },
  keys: ['', 'constructor', 'x'],
};

/** Clients use connections, so their messages are not duplicated. */
export const link = (_source: NodeId, _dest: NodeId, type: string): LinkAssumption => ({
  order: 'any',
  lossy: true,
  duplicating: type !== 'Request' && type !== 'Reply',
});

/** The mapping, the workload and the checks find the setup of a run on its protocol. */
export function cluster(setup: Setup): Protocol {
  return withSetup(localCache(setup.settings), setup);
}

/** A process with the history variable `notices` of the specification. */
export type Counted = Process & { readonly notices?: number };

function noticesIn(message: Message): number {
  if (message.type === 'Invalidate') return message.keys.length;
  return Number(message.type === 'Request' && message.operation.type === 'invalidate');
}

/**
 * The protocol of random histories, in which the watched process counts the invalidations that
 * reach it.
 */
export function counting(setup: Setup): Protocol {
  const protocol = cluster(setup);
  const program = protocol.program(watched);
  const own: typeof program = {
    ...program,
    receive(before: Counted, message: Message, now) {
      const step = program.receive(before, message, now);
      if (noticesIn(message) === 0) return step;
      const notices = (before.notices ?? 0) + noticesIn(message);
      return { state: { ...(step?.state ?? before), notices }, effects: step?.effects ?? [] };
    },
  };
  return withProgram(protocol, watched, own);
}

export const drawTuning = (fc: FastCheck) =>
  fc.record<Tuning>({
    policy: fc.constantFrom('write-back', ...policies),
    capacity: fc.constantFrom(2, 1, 64),
    ttlTicks: fc.constantFrom(40, 19, 120),
    jitterTicks: fc.constantFrom(5, 0, 1),
    refreshTicks: fc.constantFrom(12, 0, 17),
    negativeTicks: fc.constantFrom(15, 3),
    errorTicks: fc.constantFrom(6, 2),
    loadTicks: fc.constantFrom(11, 8),
    dirtyMax: fc.constantFrom(2, 1, 128),
    flushTicks: fc.constantFrom(9, 14),
    retryTicks: fc.constantFrom(7, 4),
    callTicks: fc.constantFrom(25, 18),
  });

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      tuning: drawTuning(fc),
      processes: fc.constantFrom([watched, 'p2'], [watched], [watched, 'p2', 'p3']),
      keys: fc.constantFrom(3, 1, 2, 4).chain((count) => similarNames(fc, count)),
    }),
  scope({ tuning, processes, keys: drawn }) {
    const own = { ...replayed.settings, ...tuning, processes };
    const keys = drawn.toSorted();
    return {
      protocol: counting({ settings: own, keys }),
      survives: processes.map((node) => [node]),
      constants: {
        Key: new Set(keys.map((_, at) => at + 1)),
        Policy: own.policy,
        Capacity: own.capacity,
        DirtyMax: own.dirtyMax,
        Ttl: own.ttlTicks,
        NegativeTtl: own.negativeTicks,
        ErrorTtl: own.errorTicks,
        Refresh: own.refreshTicks,
        Jitter: keys.map((key) => murmur3(key, murmur3(watched)) % (own.jitterTicks + 1)),
      },
    };
  },
  histories: 70,
});
