/** Dialogues with one client. The key d is in shard `a`, n in `b`, and u in `c`. */
import type { NodeId, Scenario } from 'lockstep/model';
import type { Access } from '../../impl/lib/transactions/message.ts';
import { sizeOf } from '../../impl/lib/validation/shape.ts';
import type { Body } from '../../impl/newsql/message.ts';
import type { NewSqlOptions } from '../../impl/newsql/options.ts';
import { append, read, write } from '../lib/transactions/moves.ts';
import { type Action, DrivenClient, dialogue } from './dialogue.ts';

type Act = Action<DrivenClient>;

const alice = (options?: Partial<NewSqlOptions>) => ({
  from: 'Corbett et al. 2012, section 4.2',
  node: () => new DrivenClient(options),
});

const call =
  (...accesses: readonly Access[]): Act =>
  (client) =>
    client.call({ accesses });
const from =
  (source: NodeId, body: Body): Act =>
  (client) =>
    client.receive(source, body);
const retry: Act = (client) => client.retry();
const giveUp: Act = (client) => client.giveUp();

const tx = 'alice#1';
const snapshot = (source: NodeId, isLeader: boolean) =>
  from(source, { type: 'SnapshotReply', tx, timestamp: 5, rows: [], isLeader });
const rows = (source: NodeId) => from(source, { type: 'ReadReply', tx, grant: '1.1', rows: [] });
const wounded = (source: NodeId, attempt = tx) =>
  from(source, { type: 'Refused', tx: attempt, reason: 'wounded' });

const committed = from('a1', { type: 'Outcome', tx, timestamp: 5 });

const work = { priority: 0, shards: [0], reads: [], writes: [['d', 'A']] };
const prepareBytes = sizeOf({ type: 'Prepare', tx, grant: null, work });

export const clientDialogues: readonly Scenario[] = [
  dialogue('a client reads all other shards at once, and remembers only leaders', alice(), [
    [call(read('d'), read('n'), read('u')), 'SnapshotRead a1 a2'],
    [snapshot('a1', true), 'SnapshotRead b1 b2 c1 c2'],
    [snapshot('b2', false)],
    [snapshot('c2', true), 'ok'],
    [call(append('n', 'A'), append('u', 'A')), 'Read b1 b2 c2'],
    [retry, 'Read b1 b2 c1 c2'],
  ]),
  dialogue(
    'a transaction that is too large for one shard fails at once',
    alice({ workBytesMax: 500 }),
    [[call(write('d', 'A'), write('n', 'A'.repeat(500))), 'Release a1 a2 b1 b2, fail (too large)']],
  ),
  dialogue('a client that gives up while it reads releases its locks', alice(), [
    [call(append('d', 'A'), append('n', 'A')), 'Read a1 a2 b1 b2'],
    [rows('a1')],
    [giveUp, 'Release a1 b1 b2, fail (given up)'],
    [giveUp],
  ]),
  dialogue('a client that gives up during the commit asks the coordinator to abort', alice(), [
    [call(write('u', 'A'), write('n', 'A')), 'Prepare b1 b2 c1 c2'],
    [giveUp, 'Abort b1 b2, info (no answer)'],
  ]),
  dialogue('after a refused Prepare, only the outcome ends the attempt', alice(), [
    [call(write('d', 'A'), write('n', 'A')), 'Prepare a1 a2 b1 b2'],
    [wounded('b1'), 'Abort a1 a2'],
    [wounded('b1')],
    [from('a2', { type: 'Outcome', tx, timestamp: null }), 'Prepare a2 b1 b2, Release a2 b1 b2'],
  ]),
  dialogue('a transaction fails after attemptsMax attempts', alice({ attemptsMax: 2 }), [
    [call(append('d', 'A')), 'Read a1 a2'],
    [wounded('a1'), 'Read a1 a2, Release a1 a2'],
    [wounded('a1')],
    [wounded('a1', 'alice#2'), 'Release a1 a2, fail (wounded)'],
  ]),
  dialogue('a write of exactly workBytesMax is prepared', alice({ workBytesMax: prepareBytes }), [
    [call(write('d', 'A')), 'Prepare a1 a2'],
    [committed, 'ok'],
    [committed],
  ]),
  dialogue('a read-only transaction has no locks to release', alice(), [
    [call(read('d')), 'SnapshotRead a1 a2'],
    [giveUp, 'fail (given up)'],
  ]),
  dialogue(
    'each shard gets only its own writes',
    alice({ workBytesMax: prepareBytes + sizeOf('A'.repeat(750)) }),
    [[call(write('d', 'A'.repeat(500)), write('n', 'A'.repeat(500))), 'Prepare a1 a2 b1 b2']],
  ),
];
