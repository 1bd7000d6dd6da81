/**
 * The options, and the limits of size: whatever a client may send fits into the log and into a
 * message.
 */
import { expect, test } from 'vitest';
import {
  createWorld,
  type Event,
  loseAll,
  type Move,
  timer,
  work,
} from '../../../harness/model-api.ts';
import { encodeJson } from '../../../impl/lib/codec/cbor.ts';
import { type RaftOptions, raft } from '../../../impl/raft/raft.ts';
import { dataOfEntry } from '../../../impl/raft/storage/codec.ts';
import { bytesPerWeight, entryWeight, pairWeight } from '../../../impl/raft/storage/weight.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { append, elect, put, servers, transfer } from '../../../models/raft/moves.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const clients = [...'abcdefghijklmnop'];
const create = (options: Partial<RaftOptions>) =>
  raft({ servers, clients, segmentFrames: 8, frameBytes: 256, ...options });
const all = work(...servers, ...clients);

function run(options: Partial<RaftOptions>, ...moves: readonly (Move | Event)[]) {
  return playedOrThrow(createWorld(create(options)), [all, ...elect('s1', 's2', 's3'), ...moves]);
}

test('options out of range are refused', () => {
  expectRefusedOptions(
    create,
    [
      [{ pieceBytes: 0 }, 'pieceBytes'],
      [{ pieceBytes: 2 ** 20 + 1 }, 'pieceBytes'],
      [{ batchMax: 0 }, 'batchMax'],
      [{ keptEntries: -1 }, 'keptEntries'],
      [{ heartbeatTicks: 20 }, 'heartbeatTicks'],
      [{ clients: ['s1'] }, 'one name'],
      [{ servers: [] }, 'no servers'],
      [{ voters: [] }, 'voters'],
      [{ voters: ['s1', 's1'] }, 'voters'],
      [{ voters: ['s4'] }, 'voters'],
      [{ segmentFrames: 1, frameBytes: 128 }, 'no entry fits'],
    ],
    [{ pieceBytes: 1 }, { pieceBytes: 2 ** 20 }, { voters: ['s1'] }, { servers: ['s1'] }],
  );
});

test('a transfer to the leader itself aborts the open one', () => {
  const aborted = [transfer('s1', 's3'), loseAll, transfer('s1', 's1')];
  const { history } = run({}, all, ...aborted, put('a', 'v'), work('s1', 's2', 'a')).world;
  expect(history.at(-1)?.outcome?.type).toBe('ok');
});

test('a repeated transfer does not postpone its deadline', () => {
  const { steps } = run({}, all, transfer('s1', 's3'), transfer('s1', 's3'));
  const sets = steps.map(({ effects }) => effects.some(({ kind }) => kind === 'setTimer'));
  expect(sets.slice(-2)).toEqual([true, false]);
});

test('the limit of an append counts the entries that are not applied yet', () => {
  const text = '€'.repeat(120);
  const { history } = run({}, put('a', text), append('b', text), all).world;
  expect(history.map(({ outcome }) => outcome?.type)).toEqual(['ok', 'fail']);
});

test('a follower catches up on more data than its log on disk holds', () => {
  const writes = clients.flatMap((name) => [
    put(name, '€'.repeat(120)),
    work('s1', 's2', name),
    loseAll,
  ]);
  const beats = clients.flatMap(() => [timer('s1', 'heartbeat'), work('s1', 's3', 'a')]);
  const { history } = run({ batchMax: 20 }, ...writes, put('a', 'last'), ...beats).world;
  expect(history.at(-1)?.outcome?.type).toBe('ok');
});

test('a large store is not written again at each checkpoint', () => {
  const writes = clients.flatMap((name) => [put(name, name.repeat(100), name), all]);
  const { steps } = run({ pieceBytes: 400, snapshotEntries: 1, keptEntries: 1 }, ...writes);
  const copies = steps
    .flatMap(({ node, effects }) => (node === 's1' ? effects : []))
    .filter((effect) => effect.kind === 'write' && effect.bytes.includes('e'.repeat(100)));
  expect(copies.length).toBeLessThan(6);
});

test.each([
  [null],
  ['€'.repeat(200)],
  [Array(50).fill(0.1)],
  [Array(50).fill([[]])],
  [{ ['€'.repeat(99)]: { list: ['€'.repeat(99)] } }],
])('a weight bounds the encoding of its entry or pair: %#', (operation) => {
  const client = '€'.repeat(99);
  const number = 2 ** 40;
  const entry = { term: number, command: { client, number, opened: number, operation } };
  const least = (data: unknown): number => encodeJson(data as never).length / bytesPerWeight;
  expect(entryWeight(entry)).toBeGreaterThanOrEqual(least(dataOfEntry(entry)));
  expect(pairWeight([client, operation])).toBeGreaterThanOrEqual(least([client, operation]));
});
