/** Scenarios of a store that is too large for one message or for the control file. They call the implementation directly. */
import { type Scenario, sameData, scenario } from 'lockstep/model';
import { encodeJson } from '../../impl/lib/codec/cbor.ts';
import { sortedMap } from '../../impl/lib/collections/sorted-map.ts';
import { controlFile } from '../../impl/lib/control-file.ts';
import {
  chunkAt,
  heldLength,
  machineOfChunks,
  nothingHeld,
  withChunk,
} from '../../impl/raft/chunks.ts';
import { dataOfEntry } from '../../impl/raft/codec.ts';
import type { Entry } from '../../impl/raft/command.ts';
import { appendRecord, recordsIn, spanningBytesMax } from '../../impl/raft/fragments.ts';
import { firstMachine, type Machine } from '../../impl/raft/machine.ts';
import { nodeOptions } from '../../impl/raft/raft.ts';
import { type Durable, nothingDurable } from '../../impl/raft/server.ts';
import { fileNames, plan, type Saved, writePiece } from '../../impl/raft/snapshot-files.ts';
import {
  encodeControl,
  lastState,
  logOptions,
  type Recovered,
  recover,
} from '../../impl/raft/storage.ts';
import {
  bytesPerWeight,
  entryWeight,
  firstWithin,
  pairWeight,
  weighsMore,
} from '../../impl/raft/weight.ts';

const readme = 'specs/raft/README.md: what a server keeps on disk';
/** Two pairs of `storeOf` weigh exactly this much. */
const pieceBytes = 40;

const storeOf = (keys: number, value = 'old value'): [string, unknown][] =>
  Array.from({ length: keys }, (_, key) => [`${100 + key}`, value]);
const machineOf = (pairs: readonly [string, unknown][]): Machine => ({
  ...firstMachine,
  store: sortedMap(pairs),
});
const put = (term: number, value: unknown): Entry => ({
  term,
  command: { client: 'c1', number: 1, opened: 0, operation: { type: 'put', key: 'x', value } },
});

function stateOf(
  pairs: readonly [string, unknown][],
  index = 5,
  log: readonly Entry[] = [],
): Durable {
  return {
    ...nothingDurable,
    currentTerm: 2,
    log,
    snapshot: { index, term: 1, machine: machineOf(pairs) },
  };
}

/** The number of pairs in each chunk that has any, and whether the follower gets the same machine. */
function transfer(machine: Machine, sizes = { chunkBytes: 16, pieceBytes }): string {
  let held = nothingHeld;
  for (let count = 0, isDone = false; !isDone && count < 50; count++) {
    const { chunk, isLast } = chunkAt(machine, heldLength(held), sizes);
    if (chunk.bytes.length > sizes.chunkBytes) return 'a chunk is too long';
    held = withChunk(held, chunk);
    isDone = isLast;
  }
  if (!sameData(machineOfChunks(held), machine)) return 'the machine differs';
  if (held.pages.length > 0 && held.bytes.includes('old value')) return 'values are sent twice';
  return `pairs: ${held.pages.map(({ length }) => length).join(' ') || 'none'}`;
}

/** How often a whole transfer reads a value of the store. */
function readsInTransfer(chunkBytes: number): number {
  let reads = 0;
  const value = Object.defineProperty({}, 'text', {
    enumerable: true,
    get() {
      reads += 1;
      return 'x';
    },
  });
  transfer(machineOf([['key', value]]), { chunkBytes, pieceBytes });
  return reads;
}

const options = logOptions({ segments: 2, segmentFrames: 2, frameBytes: 64 });
const ring = { segments: 2, segmentFrames: 2, frameBytes: 64, isComplete: true };

/** The files of a server that only takes checkpoints. */
class Folder {
  readonly files = new Map<string, string>(
    ['log.1', 'log.2'].map((file) => [file, '\0'.repeat(128)]),
  );
  saved: Saved | null = null;

  /** Returns the number of items that it wrote to the snapshot files. A restart must find the same state. */
  checkpoint(durable: Durable): number {
    let writing = plan(this.saved, durable, pieceBytes);
    for (
      let left = writing?.items.length ?? 0;
      writing && writing.written < writing.items.length && left > 0;
      left--
    ) {
      const step = writePiece(writing, pieceBytes);
      for (const effect of step.effects) {
        if (effect.kind === 'remove') this.files.delete(effect.file);
        if (effect.kind !== 'write') continue;
        const old = this.files.get(effect.file) ?? '';
        this.files.set(
          effect.file,
          old.slice(0, effect.offset) +
            effect.bytes +
            old.slice(effect.offset + effect.bytes.length),
        );
      }
      writing = step.writing;
    }
    this.files.set(controlFile, encodeControl({ start: 1, durable, ring }, writing?.manifest));
    this.saved = writing
      ? { manifest: writing.manifest, durable, storeWeight: writing.storeWeight }
      : null;
    const found = recover(options, this.files);
    const isSame =
      typeof found === 'object' && 'saved' in found && sameData(found.saved, this.saved);
    if (!isSame || !sameData(lastState(found), durable))
      throw new Error('a restart finds another state');
    return writing?.items.length ?? 0;
  }

  get names(): string {
    return fileNames(this.saved?.manifest).join(' ');
  }
}

function itemsWritten(...states: readonly Durable[]): string {
  const folder = new Folder();
  return states.map((state) => folder.checkpoint(state)).join(' ');
}

/** The files after each checkpoint that overwrites all of ten keys. */
function overwritten(): string {
  const folder = new Folder();
  const names = [...'abcdef'].map((letter) => {
    folder.checkpoint(stateOf(storeOf(10, letter.repeat(9))));
    return folder.names;
  });
  return names.join(', ');
}

function longestFile(): string | undefined {
  const folder = new Folder();
  folder.checkpoint(stateOf(storeOf(100)));
  const sizes = folder.saved?.manifest.files.map(([, bytes]) => bytes) ?? [];
  const isBounded = sizes.length > 1 && sizes.length < 10 && Math.max(...sizes) < 20 * pieceBytes;
  return isBounded ? undefined : `the files have ${sizes} bytes`;
}

/** Why a server refuses to start after `damage` has changed a file. Undefined removes the file. */
function refusal(file: string, damage: (bytes: string) => string | undefined): string {
  const folder = new Folder();
  folder.checkpoint(stateOf(storeOf(5), 5, [put(1, 'a')]));
  const bytes = damage(folder.files.get(file) ?? '');
  if (bytes === undefined) folder.files.delete(file);
  else folder.files.set(file, bytes);
  const found = recover(options, folder.files);
  return typeof found === 'object' && 'refused' in found
    ? found.refused.replace(/\d+ of \d+/, 'n of m')
    : 'starts';
}

function foreignControl(): string {
  const folder = new Folder();
  folder.checkpoint(stateOf(storeOf(5)));
  return encodeControl(
    { start: 1, durable: stateOf([], 5, [put(1, 'a'), put(1, 'b')]), ring },
    folder.saved?.manifest,
  );
}

/** A control file that counts only a part of the last piece. */
function shortManifest(): string {
  const folder = new Folder();
  const durable = stateOf(storeOf(5), 5, [put(1, 'a')]);
  folder.checkpoint(durable);
  const manifest = folder.saved?.manifest;
  const files = manifest?.files.map(([number, size]) => [number, size - 1] as const) ?? [];
  return encodeControl({ start: 1, durable, ring }, manifest && { ...manifest, files });
}

function emptyLog(geometry: Partial<typeof ring> = {}): Recovered {
  const folder = new Folder();
  folder.checkpoint(nothingDurable);
  return recover({ ...options, ...geometry }, folder.files) as Recovered;
}

/** The frames of a record that is `extra` bytes longer than the longest one allowed. */
function framesOf(extra: number): string {
  const record = 'r'.repeat(spanningBytesMax(options) + extra);
  const log = appendRecord(options, emptyLog().log, record)?.log;
  return log && `${recordsIn(log)}` === record
    ? `${log.entries.length} frames`
    : 'the record is lost';
}

const flipped = (bytes: string): string => bytes.replace('old', 'odd');
const startWith = (file: string): string => JSON.stringify(recover(options, new Map([[file, '']])));

/** Values whose encoding is long for their weight: multi-byte text, large numbers, and many small fields. */
const values: readonly unknown[] = [
  null,
  '',
  '€'.repeat(200),
  2 ** 53 - 1,
  Array(50).fill(0.1),
  Array(50).fill([[]]),
  { ['€'.repeat(99)]: { list: ['€'.repeat(99)] } },
  Object.fromEntries([...'abcdefghijklmnopqrstuvwxyz'].map((name) => [name, 0.1])),
];

function underweight(): string | undefined {
  const voters = Array.from({ length: 9 }, (_, index) => `server ${index}`);
  const configuration = { voters, learners: [], outgoing: voters, request: null };
  const noOp: Entry = { term: 2 ** 40, command: 'NoOp' };
  const command = { client: '€'.repeat(99), number: 2 ** 40, opened: 2 ** 40, operation: 1 };
  const entries = [
    noOp,
    { ...noOp, configuration },
    { ...noOp, command },
    ...values.map((value) => put(2 ** 40, value)),
  ];
  const items = [
    ...entries.map((entry) => [dataOfEntry(entry), entryWeight(entry)] as const),
    ...values.flatMap((value) =>
      ['', '€'.repeat(99)].map((key) => [[key, value], pairWeight([key, value])] as const),
    ),
  ];
  const light = items.find(
    ([data, weight]) => !(encodeJson(data as never).length <= bytesPerWeight * weight),
  );
  return light && `${JSON.stringify(light[0])} weighs only ${light[1]}`;
}

const itself = (weight: number): number => weight;
const [three, entries] = [storeOf(3), [put(1, 'a'), put(1, 'b')]];

export const largeStateScenarios: readonly Scenario[] = [
  scenario('a large snapshot travels as pairs, and a small one as bytes')
    .from('impl/raft/chunks.ts')
    .expect(() => transfer(machineOf(storeOf(5))), 'pairs: 2 2 1')
    .expect(
      () => {
        const machine = machineOf(storeOf(2));
        return `${transfer(machine)}; ${transfer(machine, { chunkBytes: 16, pieceBytes: pieceBytes - 1 })}`;
      },
      'pairs: none',
      'pairs: 1 1',
    ),
  scenario('a snapshot is encoded once, however many chunks it has')
    .from('the cost of a chunk must not depend on the size of the snapshot')
    .check(() => {
      const [inOne, inMany] = [readsInTransfer(1000), readsInTransfer(8)];
      return inOne === inMany
        ? undefined
        : `small chunks read a value ${inMany} times, not ${inOne}`;
    }),
  scenario('a state stays in the control file until it weighs more than a piece')
    .from(readme)
    .expect(() => itemsWritten(stateOf(storeOf(2)), stateOf(three)), '0 3')
    .expect(() => itemsWritten(stateOf(storeOf(1), 5, entries)), '3'),
  scenario('a state that shrinks stays in the snapshot files, so that no file number is reused')
    .from('impl/raft/codec.ts')
    .expect(() => itemsWritten(stateOf(three), stateOf(storeOf(1))), '3 2'),
  scenario('an older file with the name of a new snapshot file is removed first')
    .from('Rebello et al. 2020: after a failed sync, a name that is read need not be durable')
    .expect(() => {
      const writing = plan(null, stateOf(three), pieceBytes);
      return `${writing && writePiece(writing, pieceBytes).effects[0]?.kind}`;
    }, 'remove'),
  scenario('a checkpoint writes only the keys and the entries that have changed')
    .from(readme)
    .expect(
      () =>
        itemsWritten(
          stateOf(three),
          stateOf(storeOf(4)),
          stateOf(three),
          stateOf([...three, ['100', 'new']]),
        ),
      '3 1 1 1',
    )
    .expect(
      () => itemsWritten(...[1, 1, 2].map((field) => stateOf([...three, ['object', { field }]]))),
      '4 0 1',
    )
    .expect(
      () =>
        itemsWritten(
          stateOf(three, 5, entries),
          stateOf(three, 5, [put(1, 'a'), put(2, 'c')]),
          stateOf(three, 6, [put(2, 'c')]),
        ),
      '5 1 0',
    ),
  scenario('snapshot files are rewritten under a new number when two thirds of them are obsolete')
    .from(readme)
    .expect(
      overwritten,
      'snapshot.1, snapshot.1, snapshot.1, snapshot.1 snapshot.2, snapshot.3, snapshot.3',
    )
    .check(longestFile),
  scenario('a server with a damaged file refuses to start, and names the file')
    .from(readme)
    .expect(() => refusal('snapshot.1', (bytes) => `${bytes}left over from a crash`), 'starts')
    .expect(() => refusal('snapshot.1', () => undefined), 'snapshot.1 is missing')
    .expect(
      () => refusal('snapshot.1', (bytes) => bytes.slice(0, -1)),
      'snapshot.1 is too short: it has n of m bytes',
    )
    .expect(() => refusal('snapshot.1', flipped), 'snapshot.1 is corrupt in the piece at byte 0')
    .expect(() => refusal('log.2', () => undefined), 'log.2 is missing')
    .expect(
      () => refusal(controlFile, (bytes) => bytes.replace('term', 'tern')),
      'the control file is corrupt',
    )
    .expect(
      () => refusal(controlFile, foreignControl),
      'the snapshot files do not belong to the control file',
    )
    .expect(
      () => refusal(controlFile, shortManifest).replace(/\d+$/, 'n'),
      'snapshot.1 is corrupt in the piece at byte n',
    ),
  scenario('a server without a control file starts only if it has no log and no snapshot')
    .from(readme)
    .expect(
      () => startWith('log.1'),
      '{"refused":"the control file is missing, although log.1 exists"}',
    )
    .expect(
      () => startWith('snapshot.12'),
      '{"refused":"the control file is missing, although snapshot.12 exists"}',
    )
    .expect(() => startWith('notes.txt'), '"none"'),
  scenario('a weight bounds the encoding of its entry or pair')
    .from('impl/raft/weight.ts')
    .check(underweight),
  scenario('a batch is filled up to its weight, and a heavier item travels alone')
    .from('impl/raft/weight.ts')
    .expect(
      () => `${firstWithin([2, 3, 1], itself, 5)}; ${firstWithin([9, 1], itself, 5)}`,
      '2,3; 9',
    )
    .expect(
      () => `${weighsMore([2, 3], itself, 5)}; ${weighsMore([3, 3], itself, 5)}`,
      'false; true',
    ),
  scenario('the longest record takes half of the ring')
    .from('impl/raft/fragments.ts')
    .expect(() => `${framesOf(0)}; ${framesOf(1)}`, '2 frames; 3 frames'),
  scenario('a start notices any change of the geometry of the ring')
    .from('the documentation of the options')
    .expect(
      () =>
        `${[{}, { segments: 3 }, { segmentFrames: 3 }, { frameBytes: 128 }].map((one) => emptyLog(one).isSameRing)}`,
      'true,false,false,false',
    ),
  scenario('a log of version 0.1.0 has 64 frames in a segment, unless the options say otherwise')
    .from(readme)
    .expect(() => {
      const logs = [{}, { segmentFrames: 8 }].map(
        (given) => nodeOptions({ servers: ['s1'], clients: [], ...given }).log,
      );
      return `${logs.map(({ formerRing }) => formerRing.segmentFrames)}`;
    }, '64,8'),
];
