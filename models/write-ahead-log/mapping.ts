/**
 * Maps the store to WriteAheadLog.tla. Variables of the process are
 * fields of its state. The disk is decoded place by place, three times: as it is read, as a power
 * failure would leave it at the worst, and at the best; what is read and could not be left at the
 * best was dropped by a failed sync.
 */

import {
  type Bytes,
  crashDisk,
  type Disk,
  defineMapping,
  type FileName,
  filesOf,
  keyOf,
  type Mapped,
  type MappingContext,
  type NodeWorld,
  stutter,
  unsynced,
  type World,
} from 'lockstep/model';
import { controlFile, controlFileSync, controlNameSync } from '../../impl/lib/control-file.ts';
import { timerParts } from '../../impl/lib/timer-name.ts';
import {
  capacity,
  frameIn,
  logSync,
  segmentFile,
  segmentNumbers,
  segmentSync,
} from '../../impl/write-ahead-log/log.ts';
import type { Message } from '../../impl/write-ahead-log/message.ts';
import {
  blank,
  type Control,
  decodeControl,
  decodeImage,
  type Image,
  type LogRecord,
  sessionOf,
  txOf,
  type Value,
} from '../../impl/write-ahead-log/record.ts';
import { formatSync } from '../../impl/write-ahead-log/recovery.ts';
import {
  pageFile,
  pageSync,
  type Store,
  type StoreOptions,
  toUndo,
  updatesOf,
} from '../../impl/write-ahead-log/store.ts';
import { type StoreInput, storeName } from '../../impl/write-ahead-log/store-program.ts';
import { cached } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { messageReaders } from '../lib/step-io.ts';
import { optionsOf, settingOf } from './scopes.ts';

export const mapping = defineMapping({
  module: 'WriteAheadLog',
  strict: true,

  abstraction: (world) => {
    const node = storeNode(world);
    const store = node.state as Store | undefined;
    const { pages, txs } = settingOf(world);
    const log = store?.log ?? { start: 1, entries: [], synced: 0, syncing: 0 };
    return {
      disk: diskOf(world, node.disk),
      mode: store?.mode ?? 'down',
      start: log.start,
      ended: endedIn(store?.ended ?? new Map()),
      log: [
        ...Array.from({ length: log.start - 1 }, () => ({ type: 'gone' })),
        ...log.entries.map((record, index) => frame(log.start + index, record)),
      ],
      synced: log.synced,
      syncing: log.syncing,
      mem: mapOf(pages, (page) => image(store?.mem.get(page) ?? blank)),
      home: mapOf(pages, (page) => store?.home.get(page) ?? 0),
      flushing: store?.flushing
        ? { page: store.flushing.page, image: image(store.flushing.image) }
        : 'None',
      cutting: store?.cutting
        ? { control: control(store.cutting.control), phase: store.cutting.phase }
        : 'None',
      st: mapOf(txs, (tx) => store?.st.get(tx) ?? 'idle'),
      crashes: node.crashes,
      failures: node.diskFaults ?? 0,
    };
  },

  actions: {
    deliver: (context) => served(context, context.event.message as Message),
    input: ({ event, node }) => (node === storeName ? decided(event.input as StoreInput) : stutter),
    timer: (context) => due(context, context.event.timer),
    sync: (context) =>
      context.event.outcome === undefined
        ? [actionOfSync[context.event.tag] as string]
        : ['SyncFails', beingSynced(context, context.event.tag)],
    crash: (context) => (context.node === storeName ? crashed(context) : stutter),
    restart: ({ node }) => (node === storeName ? ['Restart'] : stutter),
    // The specification has neither clients nor messages.
    call: stutter,
  },
});

const { sent } = messageReaders<Message>();

/** The answers to a request that is late, repeated or refused. */
const notExecuted: readonly string[] = ['committed', 'ended', 'gone', 'locked', 'refused'];

/**
 * A new number of a session aborts its previous transaction. The request itself is executed when it
 * is retransmitted.
 */
function served(context: MappingContext, message: Message): Mapped {
  const { before, after } = context;
  if (message.type === 'Reply' || message.type === 'Read') return stutter;
  if (sent(context, 'Reply').some(({ result }) => notExecuted.includes(result.type)))
    return stutter;
  const tx = txOf(message.source, message.number);
  const store = storeOf(before);
  const open = [...(store?.st.keys() ?? [])].filter((one) => sessionOf(one) === message.source);
  if (message.type === 'AbortOld') return open[0] === undefined ? stutter : ['Abort', open[0]];
  const older = open.find((other) => other !== tx);
  if (older !== undefined) return ['Abort', older];
  if (message.type !== 'Put') return [message.type, tx];
  const updates = store === undefined ? [] : updatesOf(store, tx);
  if (updates.some(([, { page }]) => page === message.page)) return stutter;
  // If the log has no room, the put is not executed either, and the transaction of the first record
  // is aborted.
  const first = store?.log.entries[0]?.tx ?? tx;
  const hasToGo =
    store?.st.get(first) === 'active' && storeOf(after)?.st.get(first) === 'rolling back';
  return hasToGo ? ['Abort', first] : ['Update', tx, message.page];
}

function decided(input: StoreInput): Mapped {
  if (input.type === 'update') return ['Update', input.tx, input.page];
  return [input.type === 'commit' ? 'Commit' : 'Abort', input.tx];
}

function due({ before }: MappingContext, timer: string): Mapped {
  const [what, name] = timerParts(timer);
  switch (what) {
    case 'sync':
      return ['BeginSync'];
    case 'flush':
      return ['Flush', name];
    case 'checkpoint':
      return ['Checkpoint'];
    case 'expire':
      return ['Abort', name];
    case 'undo': {
      const isDone = toUndo(storeOf(before) as Store, name).length === 0;
      return [isDone ? 'EndAbort' : 'Undo', name];
    }
    default:
      return stutter;
  }
}

const actionOfSync: Readonly<Record<string, string>> = {
  [formatSync]: 'Formatted',
  [logSync]: 'LogSynced',
  [pageSync]: 'PageSynced',
  [segmentSync]: 'SegmentSynced',
  [controlFileSync]: 'ControlWritten',
  [controlNameSync]: 'ControlSynced',
};

function segmentSlots(ring: StoreOptions['log'], segment: number): readonly Place[] {
  const first = (segment - 1) * ring.segmentFrames + 1;
  return Array.from({ length: ring.segmentFrames }, (_, i) => slot(first + i));
}

/** The places of the files that the sync is of, as far as it goes. */
function beingSynced({ before, after }: MappingContext, tag: string): ReadonlySet<Place> {
  const { log: ring, pages } = optionsOf(before);
  const { log } = storeOf(before) as Store;
  switch (tag) {
    case logSync: {
      const indices = Array.from(
        { length: log.syncing - log.synced },
        (_, i) => (log.synced + i) % capacity(ring),
      );
      const segment = Math.floor((indices[0] ?? 0) / ring.segmentFrames);
      const file = segmentSlots(ring, segment + 1);
      // Newer frames that have wrapped around to the same file are lost with it.
      const now = diskOf(after ?? before, storeNode(after ?? before).disk);
      const lost = file.filter((place) => now.get(place)?.dropped === true);
      return new Set([...indices.map((index) => slot(index + 1)), ...lost]);
    }
    case segmentSync:
      return new Set(segmentSlots(ring, log.syncing));
    case pageSync:
      return new Set(pages.map(home));
    case controlNameSync:
      return new Set([controlPlace]);
    default:
      return new Set();
  }
}

/**
 * The disk after a power failure shows which writes were kept or torn. If all were durable, a
 * process crash equals a power failure.
 */
function crashed({ event, before, after }: MappingContext): Mapped {
  const kept = event.type === 'crash' ? event.kept?.writes : undefined;
  const was = diskOf(before, storeNode(before).disk);
  const is = diskOf(after, storeNode(after).disk);
  if (kept === undefined) return ['PowerFails', new Set(), new Set()];
  if (kept === 'cache') {
    // The interrupted step may have written something.
    const isUnsynced = [...is.values()].some((at) => !isSame(at.cached, at.durable));
    return isUnsynced ? ['ProcessFails'] : ['PowerFails', new Set(), new Set()];
  }
  const changed = [...was.keys()].filter(
    (place) => !isSame(was.get(place)?.durable, is.get(place)?.durable),
  );
  const torn = changed.filter((place) => is.get(place)?.durable === 'Torn');
  return ['PowerFails', new Set(changed), new Set(torn)];
}

type Place = readonly ['log' | 'page' | 'control', unknown];

// Memoized by place, because the engine caches its conversions by identity.
const places = new Map<string, Place>();
function place(...name: Place): Place {
  const key = name.join(' ');
  const known = places.get(key) ?? name;
  places.set(key, known);
  return known;
}
const slot = (index: number): Place => place('log', index);
const home = (page: string): Place => place('page', page);
const controlPlace = place('control', 0);

interface Held {
  readonly durable: unknown;
  readonly cached: unknown;
  readonly dropped: boolean;
}
type AbstractDisk = ReadonlyMap<Place, Held>;

const decoderOf = cached((options: StoreOptions) =>
  cached((disk: Disk) => decodedDisk(options, disk)),
);

function diskOf(world: World, disk: Disk): AbstractDisk {
  return decoderOf(optionsOf(world))(disk);
}

function decodedDisk(options: StoreOptions, disk: Disk): AbstractDisk {
  const cached = filesOf(disk);
  const durable = filesOf(crashDisk(disk));
  const best = filesOf(crashDisk(disk, { writes: [...unsynced(disk).keys()] }));
  const [read, worst, atBest] = [cached, durable, best].map((files) => contents(options, files));
  return new Map(
    [...(read as Contents)].map(([at, content]) => {
      const lasting = worst?.get(at);
      const dropped = !isSame(content, lasting) && !isSame(content, atBest?.get(at));
      return [at, { durable: lasting, cached: content, dropped }];
    }),
  );
}

function isSame(one: unknown, other: unknown): boolean {
  return one === other || keyOf(one) === keyOf(other);
}

type Contents = ReadonlyMap<Place, unknown>;

function contents(options: StoreOptions, files: ReadonlyMap<FileName, Bytes>): Contents {
  const { log, pages, pageBytes } = options;
  const slots = segmentNumbers(log).flatMap((segment) => {
    const bytes = files.get(segmentFile(segment)) ?? '';
    return Array.from({ length: log.segmentFrames }, (_, index): [Place, unknown] => {
      const piece = bytes.slice(index * log.frameBytes, (index + 1) * log.frameBytes);
      return [slot((segment - 1) * log.segmentFrames + index + 1), readFrame(log, piece)];
    });
  });
  const bytes = files.get(pageFile) ?? '';
  const homes = pages.map((page, index): [Place, unknown] => {
    return [home(page), readImage(bytes.slice(index * pageBytes, (index + 1) * pageBytes))];
  });
  return new Map([...slots, ...homes, [controlPlace, readControl(files.get(controlFile))]]);
}

function readFrame(options: StoreOptions['log'], bytes: Bytes): unknown {
  return remembered(frames, bytes, () => {
    const found = frameIn(options, bytes);
    if (found === undefined) return 'None';
    return found === 'torn' ? 'Torn' : frame(found.lsn, found.entry);
  });
}

function readImage(bytes: Bytes): unknown {
  return remembered(images, bytes, () => {
    const found = decodeImage(bytes, bytes.length);
    return found === 'torn' ? 'Torn' : image(found);
  });
}

function readControl(bytes: Bytes | undefined): unknown {
  if (bytes === undefined) return 'None';
  return remembered(controls, bytes, () => {
    const found = decodeControl(bytes);
    if (found === undefined) return 'None';
    return found === 'torn' ? 'Torn' : control(found);
  });
}

/**
 * The same object for the same bytes: to check the sums of all sectors of every disk would take
 * most of the time.
 */
function remembered(known: Map<Bytes, unknown>, bytes: Bytes, read: () => unknown): unknown {
  let found = known.get(bytes);
  if (found === undefined) {
    found = read();
    if (known.size >= rememberedMax) known.clear();
    known.set(bytes, found);
  }
  return found;
}
const rememberedMax = 20_000;
const frames = new Map<Bytes, unknown>();
const images = new Map<Bytes, unknown>();
const controls = new Map<Bytes, unknown>();

function frame(lsn: number, { type, tx, ...content }: LogRecord): unknown {
  if (!('page' in content)) return { type, lsn, tx };
  if ('undoes' in content) {
    const { page, after, undoes } = content;
    return { type, lsn, tx, page, after: plain(after), undoes };
  }
  const { page, before, after } = content;
  return { type, lsn, tx, page, before: plain(before), after: plain(after) };
}

function image({ value, lsn }: Image): unknown {
  return { value: plain(value), lsn };
}

function control({ start, ended }: Control): unknown {
  return { start, ended: endedIn(ended) };
}

function endedIn(ended: Control['ended']): ReadonlySet<string> {
  return new Set([...ended].map(([session, number]) => txOf(session, number)));
}

function plain(value: Value): unknown {
  return value ?? 'None';
}

function storeNode({ nodes }: World): NodeWorld {
  return nodes.get(storeName) as NodeWorld;
}

function storeOf(world: World): Store | undefined {
  return storeNode(world).state as Store | undefined;
}
