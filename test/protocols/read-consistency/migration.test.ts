/** Records of version 0.1.0 become Raft's log, also where the replicas had committed different parts of it. */
import { expect, test } from 'vitest';
import { crash, played, reboot, restart, work } from '../../../harness/conformance/moves.ts';
import type { Move } from '../../../harness/conformance/scenario.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { readConsistency } from '../../../impl/read-consistency/read-consistency.ts';
import { timeIsOver } from '../../../models/read-consistency/moves.ts';
import { replicas, smallRaft } from '../../../models/read-consistency/scopes.ts';
import { elect, put, read } from '../../../models/read-consistency/workload.ts';

const protocol = readConsistency({ replicas, clients: ['alice', 'bob'], raft: smallRaft });
const all = work(...protocol.nodes);

const write = (epoch: number, number: number, value: string) => {
  const operation = { type: 'put', key: 'x', value };
  return { epoch, command: { client: 'bob', number, operation, opened: 0 } };
};
const taken = (epoch: number, from: number, commit: number, ...entries: object[]) => ({
  type: 'taken',
  epoch,
  piece: { from, entries },
  commit,
});
const first = taken(1, 1, 1, write(1, 1, 'a'));
const second = taken(2, 2, 2, { epoch: 2, command: 'NoOp' }, write(2, 2, 'b'));

/** r1 has a write that epoch 2 replaced. Only r2 knows that `b` is committed. */
const records = new Map<string, readonly object[]>([
  ['r1', [first, taken(1, 2, 2, write(1, 2, 'lost'))]],
  ['r2', [first, { type: 'joined', epoch: 2 }, second, taken(2, 4, 4)]],
  ['r3', [first, { type: 'joined', epoch: 2 }, second]],
]);

function after(world: World, ...moves: readonly (Event | Move)[]): World {
  const run = played(world, moves);
  if (typeof run === 'string') throw new Error(run);
  return run.world;
}

function upgraded(): World {
  const down = after(createWorld(protocol, { strict: true }), ...replicas.map((it) => crash(it)));
  const nodes = new Map(
    [...down.nodes].map(([name, node]) => [name, { ...node, records: records.get(name) ?? [] }]),
  );
  return after({ ...down, nodes }, ...replicas.map(restart));
}

const promisesEnd = timeIsOver('promise', ...replicas);

test.each([0, 1, 2])('all replicas show the committed writes alike, after %i restarts', (count) => {
  // The first restart comes before the first sync.
  const restarts = [replicas.flatMap(reboot), [all, ...replicas.flatMap(reboot)]].slice(0, count);
  const reads = replicas.flatMap((at) => [read('alice', 'any', at), all]);
  const elections = [elect('r1'), all, elect('r3'), all];
  const calls = [...reads, put('alice', 'c', 'x', 'r3'), all];
  const { history } = after(
    upgraded(),
    ...restarts.flat(),
    all,
    promisesEnd,
    ...elections,
    ...calls,
  );
  expect(history.map(({ outcome }) => outcome?.type === 'ok' && outcome.output)).toEqual([
    ...replicas.map(() => ({ at: 4, values: ['b'] })),
    { at: 5 },
  ]);
});

test("the old records are dropped only once Raft's files are durable", () => {
  const kept = (world: World) =>
    protocol.program('r2').compacted?.('r2', (world.nodes.get('r2')?.records ?? []) as never);
  expect(kept(after(upgraded(), ...reboot('r2')))).toEqual(records.get('r2'));
  expect(kept(after(upgraded(), all, ...reboot('r2')))).toEqual(['migrated to Raft']);
});
