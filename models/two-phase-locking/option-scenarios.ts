/** Scenarios that drive the store and the lock table directly: wound-wait, read committed, and compaction. */
import { type Scenario, scenario } from 'lockstep/model';
import { type Access, type Request, storeName } from '../../impl/lib/transactions/message.ts';
import type { Tx } from '../../impl/lib/transactions/names.ts';
import { type Lock, noLocks, only } from '../../impl/two-phase-locking/locks.ts';
import type { LogRecord } from '../../impl/two-phase-locking/store.ts';
import {
  type TwoPhaseLockingOptions,
  twoPhaseLocking,
} from '../../impl/two-phase-locking/two-phase-locking.ts';
import {
  acquire,
  type Granted,
  prepare,
  release,
} from '../../impl/two-phase-locking/wound-wait.ts';
import { DrivenNode, resultsOf } from '../lib/transactions/driven-node.ts';
import { read, scan, write } from '../lib/transactions/moves.ts';
import { incarnationScenarios, keyScenarios } from '../lib/transactions/scenarios.ts';

type Options = Partial<TwoPhaseLockingOptions>;
type Turn = readonly [client: string, request: Access | 'commit'];

const clients = ['a', 'b', 'c'];
const create = (options: Options) => twoPhaseLocking({ clients, attemptsMax: 2, ...options });

/** Each client begins a transaction, `a` first. */
function served(options: Options, turns: readonly Turn[]) {
  const store = new DrivenNode(create(options));
  const envelope = (source: string) => ({ source, dest: storeName, number: 1 });
  const requestOf = ([client, access]: Turn, index: number): Request =>
    access === 'commit'
      ? { type: 'Commit', ...envelope(client) }
      : {
          type: 'Access',
          ...envelope(client),
          step: turns.slice(0, index).filter(([one]) => one === client).length,
          access,
        };
  store.receive(clients.map((client) => ({ type: 'Begin', ...envelope(client), readOnly: false })));
  return {
    store,
    replies: turns.map((turn, index) => resultsOf(store.receive([requestOf(turn, index)]))),
  };
}

const replies =
  (options: Options, ...turns: readonly Turn[]) =>
  (): string =>
    served(options, turns).replies.join('; ');

function compactedWrites(): string {
  const turns = clients.flatMap((one): Turn[] => [
    [one, write(one, '1')],
    [one, 'commit'],
  ]);
  const { store } = served({ checksIncarnation: false }, turns);
  store.compact();
  return `${(store.records as LogRecord[]).flatMap(({ writes }) => [...writes.keys()]).sort()}`;
}

/** Oldest first. Two timestamps are equal, and the others disagree with the order of the names. */
const timestamps = new Map<Tx, number>([
  ['e', 9],
  ['d', 9.5],
  ['b', 10],
  ['c', 10],
  ['a', 11],
]);

/** Applies commands such as `a read` to a lock table with one key, and describes the result of each. */
const table =
  (...commands: readonly string[]) =>
  (): string => {
    let locks = noLocks;
    const grants = (result: Granted): string => {
      locks = result.locks;
      return `grants ${result.granted.map(({ tx }) => tx).join('') || 'none'}`;
    };
    const apply = (command: string): string => {
      const [tx, verb] = command.split(' ') as [Tx, Lock['mode'] | 'prepare' | 'release'];
      if (verb === 'release') return grants(release(locks, tx));
      if (verb === 'prepare') {
        const after = prepare(locks, tx);
        locks = after ?? locks;
        return after === undefined ? 'refused' : 'prepared';
      }
      const result = acquire(
        locks,
        { tx, mode: verb, range: only('x') },
        timestamps.get(tx) as number,
      );
      const wounds = result.wounded.map((victim) => `wounds ${victim}`);
      return [...wounds, ...result.spared.map((one) => `spares ${one}`), grants(result)].join(', ');
    };
    return commands.map(apply).join('; ');
  };

const woundWait = 'Rosenkrantz, Stearns and Lewis 1978';

const lockTable: readonly Scenario[] = [
  scenario('wound-wait: the smaller timestamp wins, and names break a tie')
    .from(woundWait)
    .expect(
      table('a write', 'c write', 'b write', 'd write', 'e write'),
      'grants a; wounds a, grants c; wounds c, grants b; wounds b, grants d; wounds d, grants e',
    )
    .expect(table('d write', 'b write'), 'grants d; grants none')
    .expect(table('b write', 'c write', 'a write'), 'grants b; grants none; grants none'),
  scenario('wound-wait: a prepared holder is spared, and a waiting transaction cannot prepare')
    .from('Corbett et al. 2012 (Spanner): wound-wait with two-phase commit')
    .expect(
      table(
        'a read',
        'b read',
        'a prepare',
        'e write',
        'e prepare',
        'd write',
        'e prepare',
        'a release',
      ),
      'grants a; grants b; prepared; wounds b, spares a, grants none; refused',
      'spares a, grants none; refused; grants e',
    )
    .expect(table('e write', 'a write', 'e prepare'), 'grants e; grants none; prepared'),
  scenario('wound-wait: waiting requests are granted once each, oldest first')
    .from(woundWait)
    .expect(
      table('e write', 'd read', 'a read', 'b read', 'b read', 'e release', 'd release'),
      'grants e; grants none; grants none; grants none; grants none; grants dba; grants none',
    ),
  scenario('wound-wait: a reader passes a younger waiting writer, but not an older one')
    .from(woundWait)
    .expect(
      table('e read', 'b write', 'a read', 'd read'),
      'grants e; grants none; grants none; grants d',
    ),
];

export const optionScenarios: readonly Scenario[] = [
  ...incarnationScenarios(create),
  ...keyScenarios,
  ...lockTable,
  scenario('wound-wait: the store aborts a younger holder, and makes a younger request wait')
    .from(woundWait)
    .expect(
      replies(
        { deadlocks: 'wound-wait' },
        ['b', write('x', 'b')],
        ['a', write('x', 'a')],
        ['c', read('x')],
      ),
      'b done; a done, b rejected; no reply',
    ),
  scenario('wound-wait: an upgrade does not pass an older request')
    .from(woundWait)
    .expect(
      replies(
        { deadlocks: 'wound-wait' },
        ['a', write('y', 'a')],
        ['b', scan('x', 'z')],
        ['c', read('x')],
        ['c', write('x', 'c')],
      ),
      'a done; no reply; c done; no reply',
    ),
  scenario('read committed: a read does not block a write, but a write blocks a read')
    .from('Gray et al. 1976: degree 2')
    .expect(
      replies(
        { isolation: 'read committed' },
        ['a', read('x')],
        ['b', write('x', 'b')],
        ['c', read('x')],
      ),
      'a done; b done; no reply',
    ),
  scenario('a scan does not wait for a write to the key at which its range ends')
    .from('impl/lib/transactions/keys.ts: a range excludes its upper bound')
    .expect(replies({}, ['a', write('z', 'a')], ['b', scan('x', 'z')]), 'a done; b done'),
  scenario('the compacted log holds each key once')
    .from('a log that would grow with the product of sessions and keys')
    .expect(compactedWrites, 'a,b,c'),
];
