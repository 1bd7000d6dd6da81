/** The primary under a load that never pauses. */
import { expect, test } from 'vitest';
import { input, timedRun } from '../../../harness/model-api.ts';
import type { Message } from '../../../impl/primary-backup/message.ts';
import { primaryBackup } from '../../../impl/primary-backup/primary-backup.ts';
import { assign, put } from '../../../models/primary-backup/workload.ts';

const nodes = { replicas: ['n1', 'n2', 'n3'], standbys: ['n4'], clients: ['alice'] };
const writes = Array.from({ length: 50 }, (_, n) => ({
  at: 1 + 2 * n,
  event: put('alice', `${n}`),
}));
const giveUp = input('alice', { type: 'give up' });

test.each([
  ['joins the in-sync set', 'n4'],
  ['becomes a part of every quorum', 'n3'],
])('a distant replica %s', (_, distant) => {
  const clients = writes.map(({ at }) => `c${at}`);
  const load = writes.map(({ at }) => ({ at, event: put(`c${at}`, 'v') }));
  const { world } = timedRun(primaryBackup({ ...nodes, clients }), {
    events: [...load, { at: 15, event: assign('n1', distant) }],
    delay: ({ source, dest }) => (source === distant || dest === distant ? 3 : 0),
    until: 100,
  });
  expect(world.nodes.get('coordinator')).toHaveProperty('state.membership.inSync', ['n1', distant]);
});

test('the log of a blocked primary stops growing', () => {
  const { world } = timedRun(primaryBackup({ ...nodes, mode: 'synchronous', logMax: 10 }), {
    events: writes.flatMap((write) => [write, { at: write.at + 1, event: giveUp }]),
    delay: ({ dest }) => (dest === 'n3' ? 'lost' : 0),
    until: 100,
  });
  expect(world.nodes.get('n1')).toHaveProperty('state.log.entries.length', 10);
});

test('a burst behind a lost entry costs a few copies of each, and needs no heartbeat', () => {
  const clients = Array.from({ length: 20 }, (_, n) => `c${n}`);
  let entries = 0;
  const { world } = timedRun(primaryBackup({ ...nodes, clients, mode: 'synchronous' }), {
    events: clients.map((client) => ({ at: 12, event: put(client, 'v') })),
    delay(envelope) {
      const message = envelope as Message;
      if (message.type !== 'Append' || message.dest !== 'n2') return 1;
      const before = entries;
      entries += message.entries.length;
      return before === 0 && entries > 0 ? 'lost' : 1;
    },
    until: 19,
  });
  expect(world.history.filter(({ outcome }) => outcome?.type === 'ok')).toHaveLength(20);
  expect(entries).toBeLessThanOrEqual(3 * 20);
});
