/** The asynchronous mode is not linearizable: a failover loses an acknowledged write. */

import { expect, test } from 'vitest';
import { loseAll, timer, work } from '../../../harness/conformance/model/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { primaryBackup } from '../../../impl/primary-backup/primary-backup.ts';
import type { Mode } from '../../../impl/primary-backup/setting.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { get, put } from '../../../models/primary-backup/workload.ts';

const storeOf = (mode: Mode) =>
  primaryBackup({
    replicas: ['n1', 'n2', 'n3'],
    clients: ['alice', 'bob', 'carol'],
    numbersAtOnce: 3,
    mode,
    lagMax: 2,
    epochMax: 8,
    asks: 'everybody',
    registersDisks: false,
  });

test.each([
  ['asynchronous', { value: null, lag: 2 }],
  ['semi-synchronous', undefined],
] as const)('%s: a write that a failover loses has the reply %j', (mode, reply) => {
  const { world } = playedOrThrow(createWorld(storeOf(mode)), [
    put('alice', 'new'),
    work('alice', 'n1'),
    loseAll,
    timer('coordinator', 'watch'),
    work('coordinator', 'n2', 'n3'),
    get('bob'),
    work('bob', 'n2', 'n3'),
  ]);
  const [write, read] = world.history.map(({ outcome }) => outcome);
  expect(write).toEqual(reply && { type: 'ok', output: reply });
  expect(read).toMatchObject({ output: { value: null } });
});
