/**
 * Users choose their keys. Names of JavaScript's own members, spaces, digits and the empty text are
 * names like any other.
 */
import { expect, test } from 'vitest';
import { applyDetailed } from '../../harness/simulation/apply.ts';
import { settle } from '../../harness/simulation/settle.ts';
import { createWorld } from '../../harness/simulation/start.ts';
import type { World } from '../../harness/simulation/world.ts';
import { crdts } from '../../impl/crdts/crdts.ts';
import type { Protocol } from '../../impl/protocol.ts';
import { raft } from '../../impl/raft/raft.ts';
import { writeAheadLog } from '../../impl/write-ahead-log/write-ahead-log.ts';
import { append, call, read, scan, write } from '../../models/lib/transactions/moves.ts';
import { configure } from '../../models/snapshot-isolation/moves.ts';
import { cases } from '../effort.ts';
import { Stage as IsolationStage } from '../protocols/snapshot-isolation/stage.ts';

const oddNames = ['constructor', '__proto__', 'valueOf', 'hasOwnProperty', 'a b', '', '10', '€'];

test.each(oddNames)('snapshot isolation reads, writes and scans the key %j', (key) => {
  for (const mode of ['OCC', 'SI', 'SSI'] as const) {
    const stage = new IsolationStage().play(configure(mode), call('a', read(key), write(key, 'v')));
    stage.settle().play(call('b', read(key), append(`${key}s`, 'w'), scan(key, `${key}~`)));
    expect(stage.settle().world.history.map(({ outcome }) => outcome)).toEqual([
      { type: 'ok', output: [null, null] },
      {
        type: 'ok',
        output: [
          'v',
          null,
          Object.fromEntries([
            [key, 'v'],
            [`${key}s`, ['w']],
          ]),
        ],
      },
    ]);
  }
});

/** What a client is told of its operations, one after another, in a world without faults. */
function outcomes(protocol: Protocol, operations: readonly unknown[]): readonly unknown[] {
  const [node = ''] = protocol.clients;
  const world = operations.reduce<World>(
    (before, operation) => {
      const called = applyDetailed(before, { type: 'call', node, operation });
      return settle(called?.after as World, { eventsMax: 200 }).world;
    },
    settle(createWorld(protocol, { strict: true }), { eventsMax: 200 }).world,
  );
  return world.history.map(({ outcome }) => outcome);
}

const put = (page: string, value: string) => ({
  type: 'write',
  values: Object.fromEntries([[page, value]]),
});

test.each(oddNames)('the write-ahead log writes and reads the page %j', (page) => {
  const ring = { segments: 2, segmentFrames: 8 };
  const protocol = writeAheadLog({ pages: [page, 'other'], clients: ['a'], ...ring });
  const long = 'value '.repeat(30);
  const read = { type: 'read', pages: [page] };
  const operations = [put(page, '\ud83d€'), read, put(page, long), put(page, long), read];
  const ok = (output: unknown) => ({ type: 'ok', output });
  const values = ['\ud83d€', long].map((value) => ok(Object.fromEntries([[page, value]])));
  expect(outcomes(protocol, operations)).toEqual([
    ok(null),
    values[0],
    ok(null),
    ok(null),
    values[1],
  ]);
});

test('the write-ahead log says what it will never write', () => {
  const protocol = writeAheadLog({ pages: ['p'], clients: ['a'], segments: 2, segmentFrames: 8 });
  expect(outcomes(protocol, [put('constructor', 'x'), put('p', 'x'.repeat(300))])).toEqual([
    { type: 'fail', reason: 'there is no page constructor' },
    { type: 'fail', reason: 'a value has at most 233 bytes' },
  ]);
});

test.each(oddNames.slice(0, cases(8, 1)))('Raft stores the key %j, in snapshots too', (key) => {
  const clients = [key || 'c1', 'c2'];
  const servers = ['s1', 's2', 's3'];
  const protocol = raft({ servers, clients, snapshotEntries: 2, heartbeatTicks: 10 });
  const operations = [
    { type: 'get', key },
    ...['1', '2', '3', '4'].map((value) => ({ type: 'append', key, value })),
    { type: 'get', key },
  ];
  const found = outcomes(protocol, operations);
  expect([found[0], found.at(-1)]).toEqual(
    [null, '1234'].map((output) => ({ type: 'ok', output })),
  );
});

test('a replica says of which objects it knows nothing', () => {
  const protocol = crdts({ cart: 'OrSet' }, ['r1', 'r2']);
  const reason = 'there is no object constructor';
  expect(outcomes(protocol, [{ type: 'read', object: 'constructor' }])).toEqual([
    { type: 'fail', reason },
  ]);
});
