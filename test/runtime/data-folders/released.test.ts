/**
 * Data folders that the first release wrote, one for each protocol that accepted `--data`, open whole and give the answers that
 * the release gave. A protocol that changes its records must still read these: the fixtures are never recorded again.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { openNode } from '../../../impl/runtime/node.ts';
import { protocolToRun } from '../../../scripts/cluster/run-scope.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { CalmRun } from './calm-run.ts';
import { disksIn, type Fixture, restoredValues, summaryOf, unpack } from './fixture.ts';

const recorded = join(import.meta.dirname, 'recorded');
const names = readdirSync(recorded).map((file) => basename(file, '.json'));

test('there is a fixture for each of the 35 protocols that accepted --data', () => {
  expect(names).toHaveLength(35);
});

test.each(names)(
  'a released data folder of %s opens whole and answers with its data',
  async (name) => {
    const fixture: Fixture = JSON.parse(readFileSync(join(recorded, `${name}.json`), 'utf8'));
    const model = await locateModel(name);
    const protocol = protocolToRun(model);
    const folder = temporaryFolder();
    unpack(fixture, folder);
    const disks = await disksIn(folder, protocol, openNode);
    expect(summaryOf(protocol, disks)).toEqual(expect.arrayContaining([...fixture.nodes]));
    expect(restoredValues(protocol, disks)).toEqual(expect.arrayContaining([...fixture.restored]));
    expect(await disksIn(folder, protocol, openNode), 'opened a second time').toEqual(disks);

    const answersOf = (run: CalmRun): unknown => {
      const answers = fixture.answers.map(([node, operation]) => [
        node,
        operation,
        run.call(node, operation),
      ]);
      return JSON.parse(JSON.stringify(answers));
    };
    expect(answersOf(new CalmRun(model, protocol, disks))).toEqual(fixture.answers);
    if (fixture.answersShowData)
      expect(answersOf(new CalmRun(model, protocol, new Map()))).not.toEqual(fixture.answers);
  },
);
