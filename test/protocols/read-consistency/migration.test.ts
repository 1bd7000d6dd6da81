/**
 * Records of version 0.1.0 become Raft's log, also where the replicas had committed different parts
 * of it.
 */
import { expect, test } from 'vitest';
import {
  crash,
  createWorld,
  type Event,
  type Move,
  reboot,
  restart,
  timer,
  type World,
  work,
} from '../../../harness/model-api.ts';
import { encode } from '../../../impl/lib/codec/cbor.ts';
import type { Replica } from '../../../impl/read-consistency/promises.ts';
import { readConsistency } from '../../../impl/read-consistency/read-consistency.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { replicas, smallRaft } from '../../../models/read-consistency/scopes.ts';
import { elect, put, read } from '../../../models/read-consistency/workload.ts';

const after = (world: World, ...moves: (Move | Event)[]): World =>
  playedOrThrow(world, moves).world;
const protocol = readConsistency({ replicas, clients: ['alice', 'bob'], raft: smallRaft });
const all = work(...protocol.nodes);

function write(epoch: number, number: number, value: unknown): object {
  const operation = { type: 'put', key: 'x', value };
  return { epoch, command: { client: 'bob', number, operation, opened: 0 } };
}

/** The record of entries that replace those after the first `from`. */
function taken(epoch: number, from: number, commit: number, ...entries: object[]): object {
  return { type: 'taken', epoch, piece: { from, entries }, commit };
}

const first = taken(1, 1, 1, write(1, 1, 'a'));
const second = taken(2, 2, 2, { epoch: 2, command: 'NoOp' }, write(2, 2, 'b'));

/** r1 has a write that epoch 2 replaced. Only r2 knows that `b` is committed. */
const records = new Map<string, readonly object[]>([
  ['r1', [first, taken(1, 2, 2, write(1, 2, 'lost'))]],
  ['r2', [first, { type: 'joined', epoch: 2 }, second, taken(2, 4, 4)]],
  ['r3', [first, { type: 'joined', epoch: 2 }, second]],
]);

/** The replicas have just started on these records. */
function upgraded(old = records): World {
  const down = after(createWorld(protocol, { strict: true }), ...replicas.map((it) => crash(it)));
  const nodes = new Map(
    [...down.nodes].map(([name, node]) => [name, { ...node, records: old.get(name) ?? [] }]),
  );
  return after({ ...down, nodes }, ...replicas.map(restart));
}

/** r3 is elected, Alice reads at each replica, and then she writes. */
const readsThenWrite = [
  all,
  ...replicas.map((node) => timer(node, 'promise')),
  ...['r1', 'r3'].flatMap((node) => [elect(node), all]),
  ...replicas.flatMap((at) => [read('alice', 'any', at), all]),
  put('alice', 'c', 'x', 'r3'),
  all,
];

/** The records that r2 keeps after compaction. */
function keptByR2({ nodes }: World): readonly unknown[] | undefined {
  return protocol.program('r2').compacted?.('r2', (nodes.get('r2')?.records ?? []) as never);
}

test.each([0, 1, 2])('all replicas show the committed writes alike, after %i restarts', (count) => {
  // The first restart comes before the first sync.
  const restarts = [replicas.flatMap(reboot), [all, ...replicas.flatMap(reboot)]].slice(0, count);
  const { history } = after(upgraded(), ...restarts.flat(), ...readsThenWrite);
  expect(history.map(({ outcome }) => outcome?.type === 'ok' && outcome.output)).toEqual([
    ...replicas.map(() => ({ at: 4, values: ['b'] })),
    { at: 5 },
  ]);
});

test("the old records are dropped only once Raft's files are durable", () => {
  expect(keptByR2(after(upgraded(), ...reboot('r2')))).toEqual(records.get('r2'));
  expect(keptByR2(after(upgraded(), all, ...reboot('r2')))).toEqual(['migrated to Raft']);
});

const sessions = new Map([['bob', { number: 3, answer: null, used: 6 }]]);
const snapshot = {
  epoch: 4,
  machine: encode({ store: new Map([['x', 'old']]), sessions, ended: 0 }),
};

test.each([
  ['a snapshot', { ...taken(5, 7, 7), piece: { from: 7, snapshot, entries: [] } }, 6, 'old'],
  ['a value that no snapshot can hold', taken(1, 2, 2, write(1, 2, 0.5)), 3, '0.5'],
  ['a missing value', taken(1, 2, 2, write(1, 2, undefined)), 3, null],
])('%s is converted', (_, record, at, value) => {
  const world = upgraded(new Map(replicas.map((name) => [name, [first, record]])));
  expect(after(world, ...readsThenWrite).history[0]?.outcome).toEqual({
    type: 'ok',
    output: { at, values: [value] },
  });
});

test('an epoch becomes a term with a vote for its owner, and reserved numbers stay used', () => {
  const old = [{ type: 'joined', epoch: 5 }, 'block of numbers'] as object[];
  const state = upgraded(new Map([['r1', old]])).nodes.get('r1')?.state as Replica;
  expect(state.raft.server).toMatchObject({ currentTerm: 5, votedFor: 'r2' });
  expect(state.host.number).toBe(1_000_000);
});

test('later writes survive a checkpoint and a restart', () => {
  const writes = Array.from({ length: 25 }, (_, value) => [put('alice', `${value}`), all]).flat();
  const { history } = after(
    upgraded(),
    ...readsThenWrite,
    ...writes,
    ...replicas.flatMap(reboot),
    ...readsThenWrite,
  );
  expect(history.at(-2)?.outcome).toMatchObject({ output: { values: ['24'] } });
});
