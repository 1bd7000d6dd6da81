/** What the model does not reach: options, odd names, and replicas that are added to a store. */
import { expect, test } from 'vitest';
import { withInitialRecords } from '../../../harness/conformance/model/wrappers/initial-records.ts';
import {
  arrive,
  copy,
  crash,
  createWorld,
  type Event,
  loseAll,
  type Move,
  overtake,
  type Protocol,
  reboot,
  restart,
  timer,
  work,
} from '../../../harness/model-api.ts';
import { type LeaderLeaseOptions, leaderLease } from '../../../impl/leader-lease/leader-lease.ts';
import { clients, nodes, replicas, smallRaft } from '../../../models/leader-lease/settings.ts';
import { acquire, read, release, write } from '../../../models/leader-lease/workload.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const create = (options: Partial<LeaderLeaseOptions> = {}) =>
  leaderLease({ ...nodes, clients, ...options });
const servers = ['store', ...replicas];
const all = work(...servers, 'storage', ...clients);
const done = (...events: readonly Event[]) => events.flatMap((event) => [event, all]);
const started = [all, ...done(timer('store', 'election'))];

function outputs(protocol: Protocol, ...moves: readonly (readonly (Move | Event)[])[]): unknown[] {
  const { history } = playedOrThrow(createWorld(protocol, { strict: true }), moves.flat()).world;
  return history.map(({ outcome }) => (outcome?.type === 'ok' ? outcome.output : outcome));
}

test('invalid options are refused', () => {
  expectRefusedOptions(
    create,
    [
      [{ storage: 'alice' }, 'two nodes have one name'],
      [{ replicas: ['store2', 'storage'] }, 'two nodes have one name'],
      [{ beats: 0 }, 'beats must be'],
      [{ beats: 1.5 }, 'beats must be'],
    ],
    [{ beats: 1 }],
  );
});

test.each(['', ' ', 'retry', '__proto__', 'Schloß\n'])('%j may name a lock', (lock) => {
  const calls = done(acquire('alice', lock), write('alice', 1, lock, lock), read('bob', lock));
  expect(outputs(create(), calls)).toEqual([1, true, lock]);
});

test('a late copy of a write does not undo a later write of the same leader', () => {
  const first = [write('alice', 1, 'old'), ...copy('Write'), ...arrive('Write', 'Written')];
  const second = [write('alice', 1, 'new'), overtake('Write'), all];
  expect(outputs(create(), done(acquire('alice')), first, second, done(read('bob'))).at(-1)).toBe(
    'new',
  );
});

test('a lease still ends after Raft had no room for its expiry', () => {
  const protocol = create({ replicas, raft: { ...smallRaft, waitingMax: 1 } });
  const claim = [
    acquire('alice'),
    ...arrive('Look store'),
    work(...servers),
    ...arrive('Free', 'Claim store'),
  ];
  const attempt = done(timer('store', 'lease jobs'), acquire('bob'));
  expect(outputs(protocol, started, claim, attempt, attempt)).toEqual([1, null, 2]);
});

const oldRecords = [
  { type: 'granted', lock: 'jobs', client: 'alice', number: 1, token: 1 },
  { type: 'over', lock: 'jobs', token: 1 },
  { type: 'granted', lock: 'other', client: 'carol', number: 1, token: 1 },
];
const migrated = withInitialRecords(
  create({ replicas, raft: smallRaft }),
  new Map([['store', oldRecords]]),
);

test('added replicas wait for the store that has the records, and continue from them', () => {
  const failover = [
    crash('store'),
    all,
    timer('store3', 'election'),
    loseAll,
    ...done(timer('store2', 'election')),
  ];
  const back = [
    restart('store'),
    ...started,
    ...done(timer('bob', 'retry'), timer('store', 'heartbeat')),
  ];
  expect(
    outputs(
      migrated,
      failover,
      done(acquire('bob')),
      back,
      failover,
      done(acquire('alice', 'other')),
    ),
  ).toEqual([2, null]);
});

test('a store imports its old records only once', () => {
  const turns = Array.from({ length: 20 }, (_, turn) =>
    done(acquire('bob'), release('bob', turn + 2)),
  );
  const moves = [started, ...turns, ...servers.map(reboot), started, done(acquire('alice'))];
  expect(outputs(migrated, ...moves).at(-1)).toBe(22);
});

test('a store that has been replicated does not start alone', () => {
  const { effects } = create()
    .program('store')
    .start('store', [], new Map([['control', '']]));
  expect(effects).toMatchObject([{ kind: 'halt' }]);
});
