/** The options of Lockstep's own connection, for each version of the application's driver. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { MongoAdmin } from '../../concurrent/services/databases/mongodb-admin.ts';
import { temporary, temporaryFolder } from '../../scripts/command/evidence.ts';
import { removeOwned } from '../../scripts/command/owned-path.ts';

/** Enters a project whose driver returns the options of its connection in place of a database. */
function enterProject(version: string): void {
  const project = temporaryFolder('mongodb-driver');
  const driver = join(project, 'node_modules/mongodb');
  const source = `exports.MongoClient = { connect: async (_, options) => ({ db: () => options }) };
    ${version.startsWith('3.') ? 'exports.Mongos = {};' : ''}`;
  mkdirSync(driver, { recursive: true });
  writeFileSync(join(driver, 'package.json'), JSON.stringify({ version }));
  writeFileSync(join(driver, 'index.js'), source);
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(project);
  onTestFinished(() => {
    cwd.mockRestore();
    removeOwned(project, temporary);
  });
}

test.each([
  ['3.3.3', false],
  ['3.5.11', false],
  ['3.7.4', true],
  ['6.3.0', true],
])('the driver %s is given directConnection: %s', async (version, isGiven) => {
  enterProject(version);
  const options = await new MongoAdmin('mongodb://127.0.0.1/app').db();
  expect('directConnection' in options).toBe(isGiven);
});
