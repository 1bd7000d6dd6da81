/** Scenarios for options that the replay scope does not use. Each runs in a world of its own. */
import {
  createWorld,
  filesOf,
  loseAll,
  type Scenario,
  scenario,
  timer,
  type World,
  work,
} from 'lockstep/model';
import {
  type ReadConsistencyOptions,
  readConsistency,
} from '../../impl/read-consistency/read-consistency.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { after, all, done, type Script, started } from './moves.ts';
import { clients, replicas, smallRaft } from './scopes.ts';
import { put, replicaIn } from './workload.ts';

type Options = Partial<ReadConsistencyOptions>;

const source = 'the documentation of the options';
const create = (options: Options) =>
  readConsistency({ replicas, clients, raft: smallRaft, ...options });

/** r1 is elected, and then the moves are played. */
function runWith(options: Options, ...moves: Script): World {
  return after(createWorld(create(options), { strict: true }), ...started, ...moves);
}

/** The duration of the promise that a follower gives when it restarts. */
function promiseWith(leaseTicks: number): string {
  const world = runWith({ leaseTicks });
  const disk = world.nodes.get('r2')?.disk;
  const files = disk === undefined ? new Map() : filesOf(disk);
  const { effects } = world.protocol
    .program('r2')
    .start('r2', [], files, { monotonic: 0, wall: 0 });
  const set = effects.find((effect) => effect.kind === 'setTimer' && effect.timer === 'promise');
  return set?.kind === 'setTimer' ? `${set.ticks}` : 'none';
}

/** How many of the applied entries are not in the leader's snapshot, at the least and at the most, during eight writes. */
function entriesKeptWith(keptMax: number): string {
  let world = runWith({ keptMax });
  const counts = [...'abcdefgh'].map((value) => {
    world = after(world, ...done(put('alice', value)));
    return replicaIn(world, 'r1')?.raft.server.log.length ?? 0;
  });
  return `${Math.min(...counts.slice(3))} to ${Math.max(...counts)}`;
}

/** How many entries the leader sends to a follower that acknowledges none, when three clients write. */
function entriesInFlightWith(inFlightMax: number): number {
  const writes = clients.flatMap((client) => [put(client, 'a'), work('r1', client)]);
  const world = runWith({ inFlightMax }, ...writes);
  const { nextIndex = {}, matchIndex = {} } = replicaIn(world, 'r1')?.raft.server ?? {};
  return (nextIndex.r2 ?? 0) - 1 - (matchIndex.r2 ?? 0);
}

/** Both followers time out, and r2 campaigns. */
function termAfterTimeoutWith(epochMax: number): number | undefined {
  const timeouts = [timer('r3', 'election'), loseAll, timer('r2', 'election'), all];
  return replicaIn(runWith({ epochMax, leaseTicks: 0 }, ...timeouts), 'r2')?.raft.server
    .currentTerm;
}

const fromZero = ['leaseTicks', 'keptMax'];
const fromOne = ['boundTicks', 'readsMax', 'sessionsMax', 'inFlightMax'];

export const optionScenarios: readonly Scenario[] = [
  refusedOptions<Options>(
    create,
    [
      [{ replicas: [] }, 'there must be a replica'],
      [{ clients: ['r1'] }, 'two nodes have one name'],
      ...fromZero.map((name) => [{ [name]: -1 }, `${name} must be`] as const),
      ...fromOne.map((name) => [{ [name]: 0 }, `${name} must be`] as const),
      [{ readsMax: 1.5 }, 'readsMax must be a whole number'],
    ],
    [...fromZero.map((name) => ({ [name]: 0 })), ...fromOne.map((name) => ({ [name]: 1 }))],
  ),
  scenario(
    'a promise outlasts a lease by a third, rounded up, and one tick; without leases there is none',
  )
    .from('the README: why a lease is safe')
    .expect(() => [0, 1, 10].map(promiseWith).join('; '), 'none', '3', '15'),
  scenario('a replica keeps at least keptMax entries, and fewer than twice as many')
    .from(source)
    .expect(() => [0, 2].map(entriesKeptWith).join('; '), '1 to 1', '2 to 3'),
  scenario('a follower is sent at most inFlightMax entries that it has not acknowledged')
    .from(source)
    .expect(() => [1, 2].map(entriesInFlightWith).join('; '), '1', '2'),
  scenario('no timeout starts an election in a term after epochMax')
    .from(source)
    .expect(() => [1, 2].map(termAfterTimeoutWith).join('; '), '1', '2'),
];
