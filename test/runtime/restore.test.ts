/** Peers refuse a folder that has gone back in time, and never one that has only crashed. */
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { messageBroker } from '../../impl/message-broker/message-broker.ts';
import type { Protocol } from '../../impl/protocol.ts';
import { raft } from '../../impl/raft/raft.ts';
import type { NodeOptions } from '../../impl/runtime/node.ts';
import { PeerPositions } from '../../impl/runtime/peer-positions.ts';
import { hasReached, type Position, withNewStart } from '../../impl/runtime/timeline.ts';
import { keeper } from './keeper.ts';
import { type Nodes, nodesOf } from './nodes.ts';
import { markAsOpenedByOlderVersion } from './older-version.ts';
import { copyFolder, temporaryFolder } from './temporary-folder.ts';

const soon = (check: () => void) => vi.waitFor(check, { timeout: 30_000, interval: 5 });
const put = (value: string) => ({ type: 'put', key: 'x', value });
const olderCopy = /^this node has lost its data: .* is an older copy of the folder that \w+ knows/;

/** Copies a node's folder, and returns the function that stops the node and restores the copy. */
function backUp(nodes: Nodes, self: string): () => void {
  const copy = temporaryFolder();
  copyFolder(nodes.folder(self), copy);
  return () => {
    nodes.stop(self);
    rmSync(nodes.folder(self), { recursive: true });
    copyFolder(copy, nodes.folder(self));
  };
}

async function expectHeard(nodes: Nodes, note: string): Promise<void> {
  await nodes.at('a').node.call(note);
  await soon(() => expect(nodes.at('b').node.state).toContain(note));
}

const expectRefused = (nodes: Nodes, self: string) =>
  soon(() => expect(nodes.at(self).halts).toEqual([expect.stringMatching(olderCopy)]));

/**
 * Both nodes have stopped. The folder of `a` is a copy that was taken while it ran, and lacks one
 * record.
 */
async function restored(protocol: Protocol = keeper, options: Partial<NodeOptions> = {}) {
  const nodes = await nodesOf(protocol, options);
  await expectHeard(nodes, 'kept');
  const restore = backUp(nodes, 'a');
  await expectHeard(nodes, 'lost');
  nodes.stop('b');
  restore();
  return nodes;
}

describe('a copy that lacks one record', () => {
  test.each<[string, Partial<NodeOptions>]>([
    ['by default', {}],
    ['even if an empty disk would be admitted', { mayLoseDisk: () => true }],
  ])('is refused %s, and then does not open again', async (_, options) => {
    const nodes = await restored(keeper, options);
    await nodes.start(['a', 'b']);
    await nodes.at('a').node.call('unheard');
    await expectRefused(nodes, 'a');
    const { node, halts, warnings } = nodes.at('b');
    expect([node.state, halts]).toEqual([[], []]);
    expect(warnings).toEqual([expect.stringMatching(/^refuses a, .* an older copy/)]);
    await expect(nodes.start(['a'])).rejects.toThrow(olderCopy);
  });

  test('is refused after it has started and written more often than the original', async () => {
    const nodes = await restored();
    for (const note of ['one', 'two', 'three']) {
      await nodes.start(['a']);
      await nodes.at('a').node.call(note);
    }
    await nodes.start(['b']);
    await expectRefused(nodes, 'a');
  });

  test('is admitted once the file "peers" is emptied on all nodes, with a warning', async () => {
    const nodes = await restored();
    await nodes.start(['a', 'b']);
    await expectRefused(nodes, 'a');
    nodes.stop('b');
    for (const self of keeper.nodes) writeFileSync(join(nodes.folder(self), 'peers'), '');
    await nodes.start(['a', 'b']);
    await expectHeard(nodes, 'again');
    expect(nodes.at('b').warnings).toEqual([expect.stringContaining('peers is empty')]);
  });

  test('is admitted if the protocol tolerates old backups', async () => {
    const nodes = await restored({ ...keeper, toleratesOldBackups: true });
    await nodes.start(['a', 'b']);
    await expectHeard(nodes, 'again');
  });
});

test('a copy that lacks nothing is admitted, also after a compaction and without unsynced files', async () => {
  const program: Protocol['program'] = (self) => ({ ...keeper.program(self), compacted: () => [] });
  const nodes = await nodesOf({ ...keeper, program });
  for (const note of ['small', 'large'.repeat(2 ** 18), 'last']) await expectHeard(nodes, note);
  backUp(nodes, 'a')();
  for (const name of ['records.count', 'peers']) writeFileSync(join(nodes.folder('a'), name), '');
  await nodes.start(['a']);
  expect(nodes.at('a').node.state).toEqual(['last']);
  await expectHeard(nodes, 'again');
});

test('a start of a copy is not taken for the start of the original with the same number', () => {
  const copied = withNewStart([], 5);
  const original = withNewStart(copied, 5);
  const copy = withNewStart(copied, 5);
  const seen = original.at(-1) as Position;
  expect([original, copy].map((timeline) => hasReached(timeline, seen))).toEqual([true, false]);
});

test('a timeline is bounded, and admits a node whose peer has missed all its recent starts', () => {
  let timeline = withNewStart([], 5);
  const seen = timeline[0] as Position;
  for (let count = 0; count < 200; count++) timeline = withNewStart(timeline, 5);
  expect(timeline).toHaveLength(64);
  expect([5, 6].map((writes) => hasReached(timeline, { ...seen, writes }))).toEqual([true, false]);
});

test('what an older version has written in between is not taken for damage or a copy', async () => {
  const nodes = await nodesOf(raft({ servers: ['s1'], clients: ['app'], attemptsMax: 1e9 }));
  await nodes.at('app').node.call(put('first'));
  const [path, outdated] = [nodes.folder('s1'), temporaryFolder()].map((one) =>
    join(one, 'checksums'),
  );
  cpSync(path as string, outdated as string);
  await nodes.start(['s1']);
  await nodes.at('app').node.call(put('second'));
  nodes.stop('s1', 'app');
  cpSync(outdated as string, path as string);
  for (const self of ['s1', 'app']) markAsOpenedByOlderVersion(nodes.folder(self));
  await nodes.start(['s1', 'app']);
  expect(await nodes.at('app').node.call({ type: 'get', key: 'x' })).toMatchObject({
    output: 'second',
  });
});

const consumers = new Map();

test.each<[string, Protocol, unknown]>([
  ['Raft client', raft({ servers: ['s1'], clients: ['app'], attemptsMax: 1e9 }), put('1')],
  [
    'producer',
    messageBroker({ broker: 'broker', producers: ['app'], consumers, receivesMax: 3, quota: 9 }),
    { type: 'send', queue: 'q', tenant: 't', group: 'g', body: 'b' },
  ],
])('a restored %s gets no confirmation', async (_, protocol, operation) => {
  const nodes = await nodesOf(protocol);
  await nodes.at('app').node.call(operation);
  nodes.stop('app');
  const restore = backUp(nodes, 'app');
  await nodes.start(['app']);
  await nodes.at('app').node.call(operation);
  restore();
  await nodes.start(['app']);
  expect(await nodes.at('app').node.call(operation)).toMatchObject({ type: 'info' });
  await expectRefused(nodes, 'app');
});

test('a Raft server that was copied while it ran is refused', async () => {
  const nodes = await nodesOf(raft({ servers: ['s1', 's2'], clients: ['app'], attemptsMax: 1e9 }));
  await nodes.at('app').node.call(put('kept'));
  const restore = backUp(nodes, 's2');
  await nodes.at('app').node.call(put('lost'));
  restore();
  await nodes.start(['s2']);
  await expectRefused(nodes, 's2');
});

test('a peer that is sent no message learns of a write too', async () => {
  const nodes = await nodesOf({ ...keeper, clients: ['b'] });
  const advance = vi.spyOn(PeerPositions.prototype, 'advance');
  const learns = (writes: number) =>
    soon(() => expect(advance).toHaveBeenCalledWith('b', expect.objectContaining({ writes })));
  await learns(0);
  await nodes.at('b').node.call('silent');
  await learns(1).finally(() => advance.mockRestore());
});
