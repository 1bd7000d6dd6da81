/** What GitHub requires of results.sarif: paths from the repository's root, regions and help. */
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Log, PhysicalLocation } from 'sarif';
import { afterAll, expect, test } from 'vitest';
import { lockstep } from '../command.ts';
import { OwnFolder } from '../own-folder.ts';

const repository = new OwnFolder();
afterAll(() => repository.remove());

test('each location is text in a file of the repository, if `verify` runs in a subfolder', async () => {
  const folder = join(repository.path, 'packages/api');
  mkdirSync(join(repository.path, '.git'));
  mkdirSync(folder, { recursive: true });
  await lockstep(['new', 'counter', '--full'], folder);
  repository.change('packages/api/counter/counter.ts', 'id !== total + 1', 'id > total + 1');
  await lockstep(['verify', 'counter', '--jobs', '1'], folder);

  const locations: PhysicalLocation[] = [];
  const text = readFileSync(join(folder, 'out/latest/results.sarif'), 'utf8');
  const log: Log = JSON.parse(text, (key, value) => {
    if (key === 'physicalLocation') locations.push(value);
    return value;
  });
  const [rule] = log.runs[0]?.tool.driver.rules ?? [];
  for (const each of [rule?.fullDescription, rule?.help]) expect(each?.text).toMatch(/\w/);
  expect(locations.length).toBeGreaterThan(2);
  for (const { artifactLocation: { uri = '' } = {}, region = {} } of locations) {
    const lines = readFileSync(join(repository.path, uri), 'utf8').split('\n');
    const { startLine = 0, startColumn, endLine, endColumn } = region;
    expect(startColumn).toBeGreaterThan(0);
    expect([endLine, endColumn], uri).toEqual([startLine, (lines[startLine - 1] ?? '').length + 1]);
  }
});
