/** Dialogues with one server, as coordinator, participant and reader of snapshots. */
import type { Scenario } from 'lockstep/model';
import { sizeOf } from '../../impl/lib/validation/shape.ts';
import type { Tx, Work } from '../../impl/newsql/message.ts';
import type { NewSqlOptions } from '../../impl/newsql/options.ts';
import { DrivenServer, dialogue, type Turn } from './dialogue.ts';
import {
  abort,
  ack,
  alice,
  apply,
  bob,
  closed,
  commitWait,
  logged,
  outcome,
  prepare,
  read,
  reads,
  refuse,
  request,
  resend,
  snapshot,
  vote,
  wait,
  workOf,
  written,
} from './server-actions.ts';

const paper = 'Corbett et al. 2012, section';
const coordinator = { from: `${paper} 4.2.1`, node: () => new DrivenServer(0).lead() };
const participant = { from: `${paper} 4.2.1`, node: () => new DrivenServer(1).lead() };
const reader = { from: `${paper} 4.1.3`, node: () => new DrivenServer(0).lead() };
const follower = (options: Partial<NewSqlOptions>) => ({
  ...reader,
  node: () => new DrivenServer(0, options),
});

const voted = (tx: Tx, change?: Partial<Work>): readonly Turn<DrivenServer>[] => [
  [prepare(tx, change), 'propose prepare'],
  [apply, 'Vote a1 a2'],
];

/** Alice's transaction has the votes of three shards, and its commit is proposed. */
const decided: readonly Turn<DrivenServer>[] = [
  [prepare(alice, { shards: [0, 1, 2] }), 'propose prepare'],
  [apply],
  [vote('b1')],
  [vote('c1')],
  [wait(20)],
  [commitWait, 'propose commit'],
];
const committed: readonly Turn<DrivenServer>[] = [
  ...decided,
  [apply, 'Outcome (commit) alice b1 c1'],
];

const coordinatorDialogues: readonly Scenario[] = [
  dialogue('each entry of a batch is announced with the state after that entry', coordinator, [
    [prepare(alice, { shards: [0] }), 'propose prepare'],
    [apply],
    [wait(20)],
    [commitWait, 'propose commit'],
    [abort('alice#2'), 'propose abort'],
    [apply, 'Outcome (abort) alice, Outcome (commit) alice'],
  ]),
  dialogue(
    "voters learn of an abort that the end of the client's next attempt implies",
    coordinator,
    [
      [vote('b1')],
      [abort('alice#2'), 'propose abort'],
      [apply, 'Outcome (abort) alice'],
      [wait(200)],
      [resend, 'Outcome (abort) alice b1 b2'],
      [resend],
    ],
  ),
  dialogue('a commit is proposed once, and cannot be aborted any more', coordinator, [
    ...decided,
    [abort(alice)],
    [apply, 'Outcome (commit) alice b1 c1'],
    [(server) => server.apply([{ type: 'abort', tx: alice }])],
    [abort(alice), 'Outcome (commit) alice'],
    [prepare(alice), 'Outcome (commit) alice'],
    [vote('b2'), 'Outcome (commit) b2'],
  ]),
  dialogue('a commit is repeated until the last participant acknowledges it', coordinator, [
    ...committed,
    [ack('b1')],
    [read(bob), 'ReadReply bob'],
    [resend, 'Outcome (commit) c1 c2'],
    [resend, 'Outcome (commit) c1 c2'],
    [ack('c1'), 'propose forget'],
    [ack('c1')],
    [apply],
    [resend],
  ]),
  dialogue('a commit is forgotten even if Raft refuses that once', coordinator, [
    ...committed,
    [ack('b1')],
    [ack('c1'), 'propose forget'],
    [refuse],
    [resend, 'Outcome (commit) b1 b2 c1 c2'],
    [ack('c1')],
    [ack('b1'), 'propose forget'],
  ]),
  dialogue(
    'a transaction whose votes are overdue is aborted, and its voters are told',
    coordinator,
    [
      [vote('b1')],
      [wait(199)],
      [resend],
      [wait(1)],
      [resend, 'propose abort'],
      [resend],
      [apply, 'Outcome (abort) alice b1 b2'],
    ],
  ),
  dialogue('an abort that Raft refuses is proposed again', coordinator, [
    [abort(alice), 'propose abort'],
    [refuse],
    [abort(alice), 'propose abort'],
  ]),
  dialogue('a coordinator aborts a prepared transaction that blocks an older one', coordinator, [
    [prepare(bob), 'propose prepare'],
    [apply],
    [read(alice), 'propose abort'],
    [apply, 'Outcome (abort) b1 b2 bob, ReadReply alice'],
  ]),
  dialogue('a prepare record that comes after a later abort leaves no locks', coordinator, [
    [abort('alice#2'), 'propose abort'],
    [prepare(alice), 'propose prepare'],
    [apply, 'Outcome (abort) alice'],
    [read(bob), 'ReadReply bob'],
  ]),
];

const participantDialogues: readonly Scenario[] = [
  dialogue(
    'a new leader votes at once, and holds the read locks of a prepared transaction',
    { ...participant, node: () => new DrivenServer(1) },
    [
      [logged(alice, { reads, writes: [] })],
      [(server) => server.elect(), 'TimeRequest t1, Vote a1 a2'],
      [prepare(bob)],
    ],
  ),
  dialogue('the timeout of a transaction runs from its first request', participant, [
    [read(bob), 'ReadReply bob'],
    [wait(100)],
    [read(alice), 'ReadReply alice'],
    [prepare(bob)],
    [wait(100)],
    [resend, 'Refused (timed out) bob'],
  ]),
  dialogue('a participant proposes and acknowledges a commit once for each request', participant, [
    ...voted(alice),
    [prepare(alice)],
    [read(alice)],
    [outcome(alice, 110), 'propose commit'],
    [outcome(alice, 110)],
    [apply, 'Ack a2'],
    [outcome(alice, 110), 'Ack a2'],
    [(server) => server.apply([{ type: 'commit', tx: alice, timestamp: 110 }])],
    [prepare(alice)],
    [resend],
  ]),
  dialogue(
    'an abort is not acknowledged',
    { ...participant, from: 'Mohan, Lindsay and Obermarck 1986: presumed abort' },
    [...voted(alice), [outcome(alice, null), 'propose abort'], [apply], [outcome(alice, null)]],
  ),
  dialogue(
    "a commit is not acknowledged early because the client's next attempt has ended",
    participant,
    [
      ...voted(alice),
      ...voted('alice#2', { writes: [['y', '2']] }),
      [outcome('alice#2', null), 'propose abort'],
      [apply],
      [outcome(alice, 110), 'propose commit'],
      [outcome(alice, 110)],
    ],
  ),
  dialogue('a participant proposes again what Raft has refused', participant, [
    [prepare(alice), 'propose prepare'],
    [refuse],
    ...voted(alice),
    [outcome(alice, 110), 'propose commit'],
    [refuse],
    [resend, 'Vote a1 a2'],
    [outcome(alice, 110), 'propose commit'],
  ]),
  dialogue(
    'a participant asks the coordinator to abort a prepared transaction that blocks an older one',
    participant,
    [...voted(bob), [read(alice), 'Abort a1 a2']],
  ),
  dialogue('a repeated read is answered again, but not after its release', participant, [
    [read(alice), 'ReadReply alice'],
    [read(alice), 'ReadReply alice'],
    [prepare(bob)],
    [request({ type: 'Release', tx: alice }), 'propose prepare'],
    [read(alice)],
  ]),
  dialogue('a late release of an earlier attempt does not revive a later one', participant, [
    [request({ type: 'Release', tx: 'alice#2' })],
    [request({ type: 'Release', tx: alice })],
    [read('alice#2')],
    [read('alice#3'), 'ReadReply alice'],
  ]),
  dialogue(
    'a transaction that waits for its read locks again cannot prepare with the old ones',
    participant,
    [
      ...voted(alice),
      [read(bob)],
      [
        request({ type: 'Prepare', tx: bob, grant: 'lost', work: workOf(bob) }),
        'Refused (locks lost) bob',
      ],
    ],
  ),
  dialogue('a transaction that has not prepared after timeoutTicks loses its locks', participant, [
    [read(alice), 'ReadReply alice'],
    [prepare(bob, { writes: [['y', '1']] }), 'propose prepare'],
    [wait(199)],
    [resend],
    [wait(1)],
    [resend, 'Refused (timed out) alice'],
  ]),
];

const rowBytes = sizeOf(['x', '10']);

const snapshotDialogues: readonly Scenario[] = [
  dialogue(
    'a snapshot waits only for prepared transactions that write into its range',
    follower({}),
    [
      [logged(bob, { writes: [['y', '1']] })],
      [closed(10)],
      [snapshot(alice, 10), 'SnapshotReply (follower) alice'],
      [
        logged('carol#1', {
          writes: [
            ['w', '1'],
            ['x', '1'],
          ],
        }),
      ],
      [closed(20)],
      [snapshot(alice, 20)],
      [
        request({
          type: 'SnapshotRead',
          tx: alice,
          reads: [...reads, { from: 'z', to: 'zz' }],
          timestamp: 20,
          staleTicks: 0,
        }),
      ],
    ],
  ),
  dialogue("a client's next read replaces the one that waits", reader, [
    [snapshot(alice, 50), 'propose close'],
    [snapshot('alice#2', 60), 'propose close'],
  ]),
  dialogue(
    'a follower serves a snapshot up to its safe time',
    follower({ rowsBytesMax: rowBytes }),
    [
      [written(10)],
      [snapshot(alice, 10), 'SnapshotReply (follower) alice'],
      [snapshot(alice, 11)],
      [snapshot(alice, null)],
      [read(alice)],
    ],
  ),
  dialogue('rows beyond rowsBytesMax are refused', follower({ rowsBytesMax: rowBytes - 1 }), [
    [written(10)],
    [snapshot(alice, 10), 'Refused (too large) alice'],
  ]),
  dialogue(
    'the last versionsMax versions can be read, and no older one',
    follower({ versionsMax: 3 }),
    [
      ...[10, 20, 30].map((timestamp) => [written(timestamp)] as const),
      [snapshot(alice, 9), 'SnapshotReply (follower) alice'],
      [written(40)],
      [snapshot(alice, 20), 'SnapshotReply (follower) alice'],
      [snapshot(alice, 19), 'Refused (too old) alice'],
    ],
  ),
  dialogue('waiting reads keep their timestamp, and share one log entry', reader, [
    [snapshot(alice, null), 'propose close'],
    [snapshot(bob, null)],
    [wait(20)],
    [snapshot(alice, null)],
    [apply, 'SnapshotReply (leader) alice bob'],
    [closed(200)],
  ]),
  dialogue('a repeated read closes its timestamp if Raft has refused that', reader, [
    [snapshot(alice, 50), 'propose close'],
    [refuse],
    [snapshot(alice, 50), 'propose close'],
    [apply, 'SnapshotReply (leader) alice'],
  ]),
];

export const serverDialogues: readonly Scenario[] = [
  ...coordinatorDialogues,
  ...participantDialogues,
  ...snapshotDialogues,
];
