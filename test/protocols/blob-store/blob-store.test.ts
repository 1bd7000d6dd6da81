/** The manager's state machine, the options, and the store with its real sizes on Raft. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { crash, work } from '../../../harness/conformance/model/moves.ts';
import {
  arrive,
  filesOf,
  loseAll,
  type NodeWorld,
  reboot,
  restart,
  sync,
  timer,
} from '../../../harness/model-api.ts';
import { apply } from '../../../harness/simulation/apply.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { commit, list } from '../../../impl/blob-store/blob-index.ts';
import { blobStore } from '../../../impl/blob-store/blob-store.ts';
import { defaultLimits } from '../../../impl/blob-store/limits.ts';
import {
  allocate,
  type Change,
  extentAt,
  pageFrom,
  withChange,
} from '../../../impl/blob-store/stream-manager.ts';
import type { Store } from '../../../impl/raft/state-machine.ts';
import { blobMap } from '../../../models/blob-store/blob-map.ts';
import { fixed, protocolFor } from '../../../models/blob-store/cluster.ts';
import { close, get, put, scan } from '../../../models/blob-store/workload.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';

const nodes = {
  managers: ['m1'],
  extentNodes: ['e1', 'e2', 'e3', 'e4'],
  custodians: ['custodian'],
  clients: ['alice'],
};
const config = { ...defaultLimits, ...nodes };

function withExtents(count: number): Store {
  let store: Store = new Map();
  for (let made = 0; made < count; made++)
    store = allocate(store, { writer: 'alice', suspects: [] }, config).state;
  return store;
}

test.each([
  [{ copies: 5 }, 'fewer extent nodes than copies'],
  [{ custodians: [] }, 'the number of custodians must be'],
  [{ clients: ['e1'] }, 'have one name'],
  [{ blockBytes: 0 }, 'blockBytes must be a whole number'],
  [{ blockBytes: Infinity }, 'blockBytes must be finite'],
])('the options %j are refused', (options, message) => {
  expect(() => blobStore({ ...nodes, ...options })).toThrow(message);
});

test('a listing has the first keys with the prefix behind `after`', () => {
  const key = fc.string({ unit: fc.constantFrom('a', 'b', ' '), maxLength: 3 });
  const request = fc.record(
    { prefix: key, after: key, limit: fc.integer({ min: 1, max: 4 }) },
    { requiredKeys: ['prefix', 'limit'] },
  );
  const property = fc.property(
    fc.array(key, { maxLength: 50, size: 'max' }),
    request,
    (keys, given) => {
      const store = keys.reduce(
        (state, name) => commit(state, { key: name, etag: '', blocks: [] }).state,
        withExtents(1),
      );
      const operation = { type: 'list', ...given } as const;
      expect(list(store, operation)).toEqual(
        blobMap.apply(new Map(keys.map((name) => [name, ''])), operation)[0]?.output,
      );
    },
  );
  fc.assert(property, { seed: 1, numRuns: 200 });
});

test('pages list every extent once, also beyond one digit, and their ranges leave no gap', () => {
  const store = withExtents(11);
  const pages = [1, 5, 9].map((from) => pageFrom(store, from, 4));
  expect(pages.map(({ to, next }) => [to, next])).toEqual([
    [5, 5],
    [9, 9],
    [12, 1],
  ]);
  expect(pages.flatMap(({ extents }) => extents.map(({ id }) => id)).join()).toBe(
    '1,2,3,4,5,6,7,8,9,10,11',
  );
});

test('the changes of a second custodian with a stale view have no effect', () => {
  const changes: readonly Change[] = [
    { type: 'seal', id: 1, length: 2, sealedBy: ['e1'] },
    { type: 'seal', id: 1, length: 1, sealedBy: ['e2'] },
    { type: 'close', id: 1 },
    { type: 'replace', id: 1, from: 'e1', to: 'e4' },
    { type: 'replace', id: 1, from: 'e2', to: 'e4' },
  ];
  expect(extentAt(changes.reduce(withChange, withExtents(2)), 1)).toMatchObject({
    status: 'sealed',
    length: 2,
    replicas: ['e4', 'e2', 'e3'],
  });
});

test('a blob of several real blocks survives the loss of a manager and of an extent node', () => {
  const protocol = protocolFor({ ...fixed, ...defaultLimits, scanTicks: Infinity, raftServers: 3 });
  const value = 'é'.repeat(70_000);
  const down = ['m1', 'e1'];
  const isDone = ({ history }: World): boolean =>
    history.every(({ outcome }) => outcome !== undefined);
  let { world } = settle(apply(createWorld(protocol, {}), put('alice', value)) as World, {
    until: isDone,
  });
  for (const event of [...down.map((node) => crash(node)), get('bob')])
    world = apply(world, event) as World;
  const { outcome } = settle(world, { down, until: isDone }).world.history.at(-1) ?? {};
  expect(outcome).toMatchObject({ type: 'ok', output: { value } });
});

test('a blob has at most 1,024 blocks', () => {
  const protocol = blobStore({ ...nodes, blockBytes: 1 });
  const refusal = (bytes: number) =>
    protocol.validateOperation?.({ type: 'put', key: 'photo', value: 'x'.repeat(bytes) }, 'alice');
  expect([1024, 1025].map(refusal)).toEqual([undefined, expect.any(String)]);
});

test('a new extent avoids suspected nodes', () => {
  const { state } = allocate(new Map(), { writer: 'alice', suspects: ['e2'] }, config);
  expect(extentAt(state, 1)?.replicas).not.toContain('e2');
});

const withoutE1 = [work('alice', 'custodian', 'manager', 'e2', 'e3'), loseAll];
const sealed = [...withoutE1, close(1), ...withoutE1, scan, work('custodian', 'manager')];

test.each([
  ['an append', arrive('Append e1'), [timer('alice', 'storage')]],
  [
    'a copy',
    [...sealed, ...arrive('Survey e1', 'Read e1 e2', 'Block e2 e1')],
    arrive('Read e1 e3', 'Block e3 e1'),
  ],
])('%s is durable although an earlier sync of its directory has failed', (_, first, second) => {
  const { world } = playedOrThrow(createWorld(protocolFor(fixed), {}), [
    put('alice', 'cat'),
    work('alice', 'manager'),
    ...first,
    sync('e1', '1'),
    sync('e1', '1', 'io error'),
    restart('e1'),
    ...second,
    work('alice', 'e1'),
    ...reboot('e1'),
  ]);
  expect([...filesOf((world.nodes.get('e1') as NodeWorld).disk).keys()]).toEqual(['extent-1']);
});
