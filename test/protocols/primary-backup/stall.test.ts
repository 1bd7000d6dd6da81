/**
 * A primary that reaches the coordinator is replaced only if it is stalled, and a failover can
 * help.
 */
import { expect, test } from 'vitest';
import { timedRun } from '../../../harness/model-api.ts';
import { primaryBackup } from '../../../impl/primary-backup/primary-backup.ts';
import { put } from '../../../models/primary-backup/workload.ts';

const nodes = { replicas: ['n1', 'n2', 'n3'], clients: ['alice'] };
const stall = { cut: /n1 n[23]/, ticks: 60, writes: true, options: {} };

test.each([
  [1, 'a write waits, and both backups are silent', {}],
  [1, 'the in-sync set cannot shrink enough', { options: { mode: 'synchronous', minInSync: 2 } }],
  [0, 'no request waits', { writes: false }],
  [0, 'one backup is silent', { cut: /n1 n2/ }],
  [0, 'only one heartbeat is lost', { ticks: 10 }],
  [0, 'the coordinator reaches too few backups', { cut: /n1 n2|n3/ }],
  [0, 'any primary would need every replica', { options: { mode: 'synchronous' } }],
  [0, 'checksQuorum is off', { options: { checksQuorum: false } }],
] as const)('%i failovers if %s', (failovers, _, changes) => {
  const { cut, ticks, writes, options } = { ...stall, ...changes };
  const { world } = timedRun(primaryBackup({ ...nodes, ...options }), {
    events: writes ? [{ at: 50, event: put('alice', 'new') }] : [],
    delay: ({ source, dest }, now) =>
      now >= 50 && now < 50 + ticks && cut.test(`${source} ${dest}`) ? 'lost' : 1,
    until: 110,
  });
  expect(world.nodes.get('coordinator')?.state).toMatchObject({ epoch: 1 + failovers });
});
