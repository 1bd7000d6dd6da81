/** The store on Raft: a failover, a deposed leader, and the records of a store that was one node. */
import { expect, test } from 'vitest';
import {
  crash,
  cut,
  loseAll,
  played,
  restart,
  timer,
  work,
} from '../../../harness/conformance/moves.ts';
import type { Move } from '../../../harness/conformance/scenario.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { leaderLease } from '../../../impl/leader-lease/leader-lease.ts';
import { sessionOf } from '../../../models/leader-lease/mapping.ts';
import { clients, nodes, replicas, smallRaft } from '../../../models/leader-lease/settings.ts';
import { acquire, release } from '../../../models/leader-lease/workload.ts';

const protocol = leaderLease({ ...nodes, clients, replicas, raft: smallRaft });
const all = work(...protocol.nodes);
const started = [all, timer('store', 'election'), all];
const failover = [timer('store3', 'election'), loseAll, timer('store2', 'election'), all];

function after(world: World, ...moves: readonly (Event | Move)[]): World {
  const run = played(world, moves);
  if (typeof run === 'string') throw new Error(run);
  return run.world;
}

const fresh = (): World => createWorld(protocol, { strict: true });
const outputs = ({ history }: World) =>
  history.map(({ outcome }) => (outcome?.type === 'ok' ? outcome.output : 'open'));
const aliceLeads = (): World => after(fresh(), ...started, acquire('alice'), all);
const renewal = [timer('alice', 'beat jobs'), all];

test('a lease survives a failover, and the next one has the next token', () => {
  const world = after(aliceLeads(), crash('store'), ...failover, ...renewal, acquire('bob'), all);
  expect(sessionOf(world, 'alice')?.ackedBeat).toBe(1);
  const later = after(world, timer('store2', 'lease jobs'), all, acquire('bob'), all);
  expect(outputs(later)).toEqual([1, null, 2]);
});

test('a leader that is cut off from its followers renews nothing', () => {
  const world = after(aliceLeads(), cut(['store'], replicas), ...renewal);
  expect(sessionOf(world, 'alice')?.ackedBeat).toBe(0);
});

test('replicas that are added to a store continue from its last token', () => {
  const single = createWorld(leaderLease({ ...nodes, clients }), { strict: true });
  const { records = [] } =
    after(single, acquire('alice'), all, release('alice', 1), all).nodes.get('store') ?? {};
  const down = after(fresh(), crash('store'));
  const withRecords = new Map(
    [...down.nodes].map(([name, node]) => [name, name === 'store' ? { ...node, records } : node]),
  );
  // The empty replicas must not elect one of their own meanwhile.
  const waiting = after({ ...down, nodes: withRecords }, all, ...failover, acquire('bob'), all);
  expect(outputs(waiting)).toEqual(['open']);
  const world = after(waiting, restart('store'), ...started, timer('bob', 'retry'), all);
  expect(outputs(world)).toEqual([2]);
  const later = after(world, timer('store', 'heartbeat'), all, crash('store'), ...failover);
  expect(outputs(after(later, release('bob', 2), all, acquire('carol'), all))).toEqual([
    2,
    true,
    3,
  ]);
});

test('a store that has been replicated does not start alone', () => {
  const alone = leaderLease({ ...nodes, clients }).program('store');
  const { effects } = alone.start('store', [], new Map([['control', '']]));
  expect(effects).toMatchObject([{ kind: 'halt' }]);
});
