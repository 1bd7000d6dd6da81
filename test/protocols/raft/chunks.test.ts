/**
 * The work of a snapshot transfer is linear in the snapshot, and a transfer ends whatever the terms
 * of the two servers.
 */
import { expect, test } from 'vitest';
import { sortedMap } from '../../../impl/lib/collections/sorted-map.ts';
import { react } from '../../../impl/raft/node/reaction.ts';
import { nodeOptions } from '../../../impl/raft/raft.ts';
import { follower, nothingDurable, type Server } from '../../../impl/raft/server.ts';
import { firstMachine } from '../../../impl/raft/sessions/machine.ts';
import { chunkAt } from '../../../impl/raft/snapshots/chunks.ts';
import { sent } from '../../../models/raft/steps.ts';

const keys = 300;

/** A machine that counts how often its values are read. */
function counting() {
  const counter = { reads: 0 };
  const value = {
    get text() {
      counter.reads += 1;
      return 'v'.repeat(20);
    },
  };
  const store = sortedMap(Array.from({ length: keys }, (_, n) => [`key ${n}`, value] as const));
  return { counter, machine: { ...firstMachine, store } };
}

test.each([
  ['small', 2 ** 20],
  ['large', 200],
])('a transfer reads each value of a %s store a few times', (_, pieceBytes) => {
  const { counter, machine } = counting();
  let chunks = 0;
  for (let offset = 0, isDone = false; !isDone; chunks++) {
    const { chunk, isLast } = chunkAt(machine, offset, { chunkBytes: 200, pieceBytes });
    offset += chunk.bytes.length + (chunk.pairs?.length ?? 0);
    isDone = isLast;
  }
  expect(chunks).toBeGreaterThan(40);
  expect(counter.reads).toBeLessThan(10 * keys);
});

test('a heartbeat reads nothing of the snapshot', () => {
  const { counter, machine } = counting();
  chunkAt(machine, 0, { chunkBytes: 0, pieceBytes: 2 ** 20 });
  expect(counter.reads).toBe(0);
});

test('a leader steps down when a server in a later term answers its chunk', () => {
  const servers = ['s1', 's2', 's3'];
  const options = nodeOptions({ servers, clients: [] });
  const inTerm = (self: string, currentTerm: number): Server =>
    follower({ self, servers }, { ...nothingDurable, currentTerm });
  const [answering] = react(options, inTerm('s2', 3), {
    type: 'SnapshotChunk',
    source: 's1',
    dest: 's2',
    term: 2,
    lastIncludedIndex: 9,
    lastIncludedTerm: 2,
    offset: 0,
    bytes: '',
  });
  const [answer] = sent(answering!, 'SnapshotChunkResponse');
  const steps = react(options, { ...inTerm('s1', 2), role: 'Leader' }, answer!);
  expect(steps.map(({ action }) => action)).toEqual([['StepDown', 's1']]);
});
