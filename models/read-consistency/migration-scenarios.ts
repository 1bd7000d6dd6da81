/** Scenarios that start replicas on the records of version 0.1.0. They run in worlds of their own, without the specification. */
import { reboot, type Scenario, scenario, type World } from 'lockstep/model';
import { encode } from '../../impl/lib/codec/cbor.ts';
import type { Entry } from '../../impl/raft/command.ts';
import type { Replica } from '../../impl/read-consistency/promises.ts';
import { revisionOf, valueIn } from '../../impl/read-consistency/store.ts';
import { after } from './moves.ts';
import {
  all,
  keptByR2,
  protocol,
  readsThenWrite,
  records,
  taken,
  upgraded,
  write,
} from './old-records.ts';
import { replicas } from './scopes.ts';
import { put, replicaIn } from './workload.ts';

const source = 'the README: data folders of version 0.1.0';

function startedOn(old: readonly unknown[]): Replica {
  const now = { monotonic: 0, wall: 0 };
  return protocol.program('r1').start('r1', old as never, new Map(), now).state as Replica;
}

function entryText({ term, command }: Entry): string {
  if (command === 'NoOp') return `NoOp in term ${term}`;
  const { value, revision } = command.operation;
  return `${JSON.stringify(value ?? null)} as revision ${revision} in term ${term}`;
}

/** The vote, the snapshot, its sessions, and the entries of the log that a replica makes of these records. */
function converted(...old: readonly unknown[]): string {
  const { currentTerm, votedFor, snapshot, log } = startedOn(old).raft.server;
  const { store, sessions } = snapshot.machine;
  const values = `x=${valueIn(store, 'x')} y=${valueIn(store, 'y')}`;
  return [
    `voted for ${votedFor} in term ${currentTerm}`,
    `index ${snapshot.index} of term ${snapshot.term} has ${values} at revision ${revisionOf(store)}`,
    ...[...sessions].map(([client, { number, answer }]) => `${client} ${number} got ${answer}`),
    ...log.map(entryText),
  ].join('; ');
}

/** A snapshot at index 7, whose last write is at index 6, and two more entries. */
const snapshotTaken = {
  type: 'taken',
  epoch: 5,
  commit: 7,
  piece: {
    from: 7,
    snapshot: {
      epoch: 4,
      machine: encode({
        store: new Map([['y', 'old']]),
        sessions: new Map([['alice', { number: 3, answer: null, used: 6 }]]),
        ended: 0,
      }),
    },
    entries: [{ epoch: 5, command: 'NoOp' }, write(5, 2, 'b')],
  },
};

const [a, b, c] = [write(1, 1, 'a'), write(1, 2, 'b', 'y'), write(1, 3, 'c')];

function outputsOf({ history }: World): string {
  return history
    .map(({ outcome }) => JSON.stringify(outcome?.type === 'ok' && outcome.output))
    .join(' ');
}

const rebootAll = replicas.flatMap(reboot);
const readsOfB = replicas.map(() => '{"at":4,"values":["b"]}').join(' ');

export const migrationScenarios: readonly Scenario[] = [
  scenario('an old epoch becomes a term, with a vote for its owner')
    .from(source)
    .expect(
      () =>
        converted(
          { type: 'joined', epoch: 2 },
          { type: 'joined', epoch: 3 },
          { type: 'joined', epoch: 5 },
        ),
      'voted for r2 in term 5',
      'index 1 of term 1 has x=null y=null at revision 1',
    ),
  scenario('old entries that are committed become the snapshot, and the others the log')
    .from(source)
    .expect(
      () => converted(taken(1, 1, 3, a, b, c)),
      'voted for r1 in term 1',
      'index 3 of term 1 has x=a y=b at revision 3',
      'bob 2 got 3',
      '"c" as revision 4 in term 1',
    ),
  scenario('old entries replace those from their index on, except the committed ones')
    .from(source)
    .expect(
      () => converted(taken(1, 1, 1, a, b, c), taken(3, 2, 1, write(3, 2, 'd'))),
      'voted for r3 in term 3',
      'index 1 of term 1 has x=null y=null at revision 1',
      '"a" as revision 2 in term 1',
      '"d" as revision 3 in term 3',
    )
    .expect(
      () => converted(taken(1, 1, 2, a, b, c), taken(2, 1, 2, a, write(2, 2, 'd'))),
      'voted for r2 in term 2',
      'index 2 of term 1 has x=a y=null at revision 2',
      'bob 1 got 2',
      '"d" as revision 3 in term 2',
    ),
  scenario('an old snapshot replaces the log, and its last write gives the revision')
    .from(source)
    .expect(
      () => converted(taken(1, 1, 1, a), snapshotTaken),
      'voted for r2 in term 5',
      'index 7 of term 4 has x=null y=old at revision 6',
      'alice 3 got 6',
      'NoOp in term 5',
      '"b" as revision 9 in term 5',
    ),
  scenario('an old value that no snapshot can hold becomes text, and other values stay')
    .from(source)
    .expect(
      () => converted(taken(1, 1, 1, write(1, 1, 0.5), write(1, 2, 7), write(1, 3, undefined))),
      'voted for r1 in term 1',
      'index 1 of term 1 has x=null y=null at revision 1',
      '"0.5" as revision 2 in term 1',
      '7 as revision 3 in term 1',
      'null as revision 4 in term 1',
    ),
  scenario('a migrated replica continues after the request numbers that it has reserved')
    .from('a late reply to an earlier request must not renew a bound')
    .expect(
      () => `${startedOn([taken(1, 1, 1, a), 'block of numbers', 'block of numbers']).host.number}`,
      '2000000',
    ),
  scenario('migrated replicas agree on the revisions, also if they restart before or after a sync')
    .from(source)
    .expect(
      () =>
        [[], rebootAll, [all, ...rebootAll]]
          .map((restarts) => outputsOf(after(upgraded(), ...restarts, ...readsThenWrite)))
          .join('; '),
      ...Array<string>(3).fill(`${readsOfB} {"at":5}`),
    ),
  scenario('a migrated replica keeps its later writes when it restarts')
    .from(source)
    .expect(() => {
      // So many writes that a checkpoint replaces the first control file.
      const writes = Array.from({ length: 25 }, (_, value) => put('alice', `${value}`));
      const world = after(
        upgraded(),
        ...readsThenWrite,
        ...writes.flatMap((call) => [call, all]),
        ...reboot('r2'),
      );
      const { log = [] } = replicaIn(world, 'r2')?.raft.server ?? {};
      return log
        .slice(-1)
        .map(({ command }) => command !== 'NoOp' && command.operation.value)
        .join();
    }, '24'),
  scenario("old records are dropped once Raft's files are durable, and no sooner")
    .from(source)
    .expect(
      () => {
        const early = after(upgraded(), ...reboot('r2'));
        const late = after(early, all, ...reboot('r2'), all, ...reboot('r2'));
        return `${keptByR2(early)?.length} records; ${keptByR2(late)}`;
      },
      `${records.get('r2')?.length} records`,
      'migrated to Raft',
    ),
];
