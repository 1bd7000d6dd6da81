/** The two generals disagree for every number of messages, and only because of a loss. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { OwnFolder } from './own-folder.ts';

const own = new OwnFolder();
afterAll(() => own.remove());

async function check(messages: number, isLossy: boolean) {
  copyFileSync(
    join(root, 'examples/two-generals/TwoGenerals.tla'),
    join(own.path, 'TwoGenerals.tla'),
  );
  const constants = `CONSTANTS N = ${messages} Lossy = ${String(isLossy).toUpperCase()}`;
  const config = `SPECIFICATION Spec\n${constants}\nINVARIANTS TypeOK Agreement\n`;
  writeFileSync(join(own.path, 'TwoGenerals.cfg'), config);
  return own.run('check', 'TwoGenerals.tla');
}

test.each([1, 2, 5, 12])('with %i messages, the loss of the last splits them', async (messages) => {
  const { status, stdout } = await check(messages, true);
  expect(status).toBe(12);
  expect(stdout).toContain('Agreement');
  expect(stdout).toContain(`lost: 0 -> ${messages}\n`);
});

test('without loss they agree', async () => {
  expect((await check(5, false)).status).toBe(0);
});
