/**
 * A checkpoint of a released version resumes, and gives the result that an unbroken search of that
 * version gave. If this test fails, convert the old format when it is read. Do not record again.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { unpack } from '../../../runtime/data-folders/fixture.ts';
import { temporaryFolder } from '../../../runtime/temporary-folder.ts';
import { lockstep } from '../../command.ts';

const recorded = new URL('recorded/', import.meta.url);

test.each(readdirSync(recorded))('the checkpoint %s resumes', async (name) => {
  const { flags, unbroken, steps, files } = JSON.parse(
    readFileSync(new URL(name, recorded), 'utf8'),
  );
  const folder = temporaryFolder();
  unpack({ files }, folder);
  const { stdout } = await lockstep(
    ['check', 'Store.tla', '-recover', 'meta', '--json', ...flags],
    folder,
  );
  const result = JSON.parse(stdout);
  expect(result).toMatchObject(unbroken);
  expect(result.trace).toHaveLength(steps);
  expect(result.remarks.join()).toMatch(/resumed with [\d,]{3,} distinct states/);
});
