/** Data folders of version 0.1.0, for the scenarios and the tests of the migration. */
import { crash, createWorld, restart, type World, work } from 'lockstep/model';
import { readConsistency } from '../../impl/read-consistency/read-consistency.ts';
import { after, timeIsOver } from './moves.ts';
import { replicas, smallRaft } from './scopes.ts';
import { elect, put, read } from './workload.ts';

export const protocol = readConsistency({ replicas, clients: ['alice', 'bob'], raft: smallRaft });
export const all = work(...protocol.nodes);

export function write(epoch: number, number: number, value: unknown, key = 'x'): object {
  const operation = { type: 'put', key, value };
  return { epoch, command: { client: 'bob', number, operation, opened: 0 } };
}

/** The record of entries that replace those after the first `from`. */
export function taken(epoch: number, from: number, commit: number, ...entries: object[]): object {
  return { type: 'taken', epoch, piece: { from, entries }, commit };
}

const first = taken(1, 1, 1, write(1, 1, 'a'));
const second = taken(2, 2, 2, { epoch: 2, command: 'NoOp' }, write(2, 2, 'b'));

/** r1 has a write that epoch 2 replaced. Only r2 knows that `b` is committed. */
export const records = new Map<string, readonly object[]>([
  ['r1', [first, taken(1, 2, 2, write(1, 2, 'lost'))]],
  ['r2', [first, { type: 'joined', epoch: 2 }, second, taken(2, 4, 4)]],
  ['r3', [first, { type: 'joined', epoch: 2 }, second]],
]);

/** The replicas have just started on `records`. */
export function upgraded(): World {
  const down = after(createWorld(protocol, { strict: true }), ...replicas.map((it) => crash(it)));
  const nodes = new Map(
    [...down.nodes].map(([name, node]) => [name, { ...node, records: records.get(name) ?? [] }]),
  );
  return after({ ...down, nodes }, ...replicas.map(restart));
}

/** r3 is elected, Alice reads at each replica, and then she writes. */
export const readsThenWrite = [
  all,
  timeIsOver('promise', ...replicas),
  ...['r1', 'r3'].flatMap((node) => [elect(node), all]),
  ...replicas.flatMap((at) => [read('alice', 'any', at), all]),
  put('alice', 'c', 'x', 'r3'),
  all,
];

/** The records that r2 keeps after compaction. */
export function keptByR2({ nodes }: World): readonly unknown[] | undefined {
  return protocol.program('r2').compacted?.('r2', (nodes.get('r2')?.records ?? []) as never);
}
