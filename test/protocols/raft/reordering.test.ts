/** A follower catches up over a link on which pipelined requests overtake each other. */
import { expect, test } from 'vitest';
import { timedRun } from '../../../harness/model-api.ts';
import type { AppendEntriesRequest } from '../../../impl/raft/message.ts';
import type { Node } from '../../../impl/raft/node/node-state.ts';
import { type RaftOptions, raft } from '../../../impl/raft/raft.ts';
import { stateOf } from '../../../models/lib/world.ts';
import { put, servers } from '../../../models/raft/moves.ts';

const clients = Array.from({ length: 40 }, (_, n) => `c${n}`);
const writesAt = 60;
const healedAt = 100;

/** s3 gets only the heartbeats at first. Later requests take less time than earlier ones. */
function catchUp(options: Partial<RaftOptions>) {
  const sent = { requests: 0, entries: 0 };
  const { world } = timedRun(raft({ servers, clients, batchMax: 1, ...options }), {
    events: clients.map((client) => ({ at: writesAt, event: put(client, 'v') })),
    link: () => ({ order: 'any', lossy: true, duplicating: false }),
    delay(message, now) {
      const { dest, entries = [] } = message as Partial<AppendEntriesRequest>;
      if (dest !== 's3' || entries.length === 0 || now < writesAt) return 1;
      if (now < healedAt) return 'lost';
      sent.entries += entries.length;
      return 8 - (sent.requests++ % 8);
    },
    until: healedAt + 400,
  });
  const [leader, , follower] = servers.map((node) => stateOf<Node>(world, node)?.server.applied);
  return { leader, follower, copies: sent.entries / clients.length };
}

test('each entry is sent a few times at most', () => {
  const { leader, follower, copies } = catchUp({ segmentFrames: 64, frameBytes: 256 });
  expect(leader).toBeGreaterThanOrEqual(clients.length);
  expect(follower).toBe(leader);
  expect(copies).toBeLessThan(5);
});

test('the early entries need not fit into the log on disk at once', () => {
  const { leader, follower } = catchUp({ segments: 2, segmentFrames: 3, frameBytes: 256 });
  expect(leader).toBeGreaterThan(8);
  expect(follower).toBe(leader);
});
