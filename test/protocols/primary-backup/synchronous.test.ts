/** The synchronous mode, with clients that ask all replicas at once. */

import { expect, test } from 'vitest';
import { crash, played, restart, work } from '../../../harness/conformance/moves.ts';
import { replay } from '../../../harness/conformance/replay/replay.ts';
import { locateConfig } from '../../../harness/files.ts';

import { createWorld } from '../../../harness/simulation/start.ts';
import { primaryBackup } from '../../../impl/primary-backup/primary-backup.ts';
import { model } from '../../../models/primary-backup/model.ts';
import { suspect } from '../../../models/primary-backup/moves.ts';
import { get, put } from '../../../models/primary-backup/workload.ts';
import { loadSpecFile } from '../../../scripts/engine/engine.ts';
import { rootModule, specFolder } from '../../../scripts/repository.ts';
import { cases } from '../../effort.ts';

const replicas = ['n1', 'n2', 'n3'];
const protocol = primaryBackup({
  replicas,
  clients: ['alice', 'bob', 'carol'],
  mode: 'synchronous',
  numbersAtOnce: 3,
  epochMax: 8,
  asks: 'everybody',
});

test('random histories are steps of the specification, and linearizable', async () => {
  const config = 'MCPrimaryBackupReplaySynchronous.cfg';
  const path = locateConfig(`${specFolder(model.name)}/${config}`);
  const spec = await loadSpecFile(rootModule(path), path);
  const { settings: _settings, ...fixed } = model.replay;
  const scope = { ...fixed, config, protocol };
  const result = replay({ ...model, scenarios: [], replay: scope }, spec, {
    histories: cases(model.replay.histories, 8),
    buildsReport: false,
  });
  expect(result.failure?.summary).toBeUndefined();
  expect(result.operations).toBeGreaterThan(cases(50, 10));
});

test('one replica that survives is enough, and the next primary waits for the others', () => {
  const all = [...replicas, 'coordinator', 'alice', 'bob'];
  const moves = [
    put('alice', 'new'),
    work(...all),
    crash('n1'),
    crash('n2'),
    suspect,
    work('coordinator', 'n3'),
    get('bob'),
    work('bob', 'n3'),
  ];
  const alone = played(createWorld(protocol, { network: 'copies' }), moves);
  if (typeof alone === 'string') throw new Error(alone);
  expect(alone.world.history.at(-1)?.outcome).toBeUndefined();
  const together = played(alone.world, [restart('n1'), restart('n2'), work(...all)]);
  if (typeof together === 'string') throw new Error(together);
  expect(together.world.history.at(-1)?.outcome).toMatchObject({ output: { value: 'new' } });
});
