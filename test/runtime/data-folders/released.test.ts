/**
 * Data folders that the releases wrote, one for each format and each protocol that accepted
 * `--data`, open whole and give the answers that the release gave. A protocol that changes its
 * records must still read these: the fixtures are never recorded again.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systemCalls } from '../../../impl/runtime/file-calls.ts';
import { readIdentity } from '../../../impl/runtime/identity.ts';
import { openNode } from '../../../impl/runtime/node.ts';
import { folderOf } from '../../../scripts/cluster/cluster.ts';
import { askControl } from '../../../scripts/cluster/control.ts';
import { type ClusterFile, readClusterFile } from '../../../scripts/cluster/data-folder.ts';
import { protocolToRun } from '../../../scripts/cluster/run-scope.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { runHere, startRun, timeoutMillis } from '../../cli/cluster/started.ts';
import { lockstep } from '../../cli/command.ts';
import { isWhole } from '../../effort.ts';
import { selectedProtocols } from '../../selected-protocols.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { CalmRun } from './calm-run.ts';
import { disksIn, type Fixture, restoredValues, summaryOf, unpack } from './fixture.ts';

const recorded = join(import.meta.dirname, 'recorded');

function unpacked(format: string, name: string): { fixture: Fixture; folder: string } {
  const fixture: Fixture = JSON.parse(readFileSync(join(recorded, format, `${name}.json`), 'utf8'));
  const folder = temporaryFolder();
  unpack(fixture, folder);
  return { fixture, folder };
}

const formats: readonly (readonly [string, number])[] = [
  ['unversioned', 35],
  ['format-1', 54],
  ['version-0.2', 54],
  ['version-0.3', 54],
];

describe.each(formats)('a folder of the format %s', (format, count) => {
  const names = readdirSync(join(recorded, format)).map((file) => basename(file, '.json'));

  test(`is recorded for each of the ${count} protocols that accepted --data`, () => {
    expect(names).toHaveLength(count);
  });

  const selected = names.filter((name) => selectedProtocols.includes(name));

  test.each(selected)('of %s opens whole and answers with its data', async (name) => {
    const { fixture, folder } = unpacked(format, name);
    const model = await locateModel(name);
    const protocol = protocolToRun(model);
    const disks = await disksIn(folder, protocol, openNode);
    expect(summaryOf(protocol, disks)).toEqual(expect.arrayContaining([...fixture.nodes]));
    expect(restoredValues(protocol, disks)).toEqual(expect.arrayContaining([...fixture.restored]));
    expect(await disksIn(folder, protocol, openNode), 'opened a second time').toEqual(disks);

    const answersOf = (stored: typeof disks): unknown => {
      const run = new CalmRun(model, protocol, stored, fixture.wall);
      const answers = fixture.answers.map(([node, operation]) => [
        node,
        operation,
        run.call(node, operation),
      ]);
      return JSON.parse(JSON.stringify(answers));
    };
    expect(answersOf(disks)).toEqual(fixture.answers);
    if (fixture.answersShowData) expect(answersOf(new Map())).not.toEqual(fixture.answers);
  });

  test('of raft is converted by run --data, serves its data, and keeps older versions out', async () => {
    const { fixture, folder } = unpacked(format, 'raft');
    const reads = fixture.answers.filter(([, operation]) =>
      /"get"/.test(JSON.stringify(operation)),
    );
    const [node = '', operation, outcome] = reads[0] ?? [];
    expect(outcome).toMatchObject({ output: expect.any(String) });
    const cluster = await runHere('raft', { data: folder, tick: 10 });
    const question = { words: [JSON.stringify(operation)], at: node };
    const ask = () => askControl(readClusterFile(folder) as ClusterFile, question, timeoutMillis);
    await expect.poll(ask).toMatchObject({ outcome });
    await cluster.end();
    // Versions up to 0.3.0 refuse every format but 1.
    expect(readIdentity(folderOf(folder, 's1'), systemCalls)?.format).toBeGreaterThan(1);
  });

  const resumed = isWhole ? selected : ['leader-lease', 'dns-resolution', 'message-broker'];

  test.each(resumed)('of %s is resumed by run --data, with all its nodes', async (name) => {
    const { folder } = unpacked(format, name);
    const cluster = await runHere(name, { data: folder, tick: 10 });
    for (const node of protocolToRun(await locateModel(name)).nodes)
      await cluster.until(new RegExp(`^${node}: .*\\(process`, 'm'));
    expect(cluster.printed()).not.toMatch(/: (stopped:|refuses )/);
    expect(await cluster.end()).toBe(0);
  });
});

test.runIf(isWhole)('a cluster that has gained nodes serves the data of its old ones', async () => {
  const { folder } = unpacked('unversioned', 'dns-resolution');
  const where = ['dns-resolution', '--data', folder];
  const cluster = startRun(folder, where);
  await cluster.until(/ns2: /);
  await cluster.until(/To send requests/);
  const { stdout } = await lockstep(
    ['call', ...where, '{"type":"resolve","name":"x.example"}'],
    folder,
  );
  expect(stdout).toContain('{"type":"address","value":"5"}');
  expect(await cluster.end()).toBe(0);
});

test.each(formats)('a Raft folder of the format %s takes no further servers', async (format) => {
  const { folder: data } = unpacked(format, 'raft');
  await expect(runHere('raft', { data, tick: 10, nodes: 5 })).rejects.toThrow(
    'holds the disks of s1, s2, s3, c1',
  );
});
