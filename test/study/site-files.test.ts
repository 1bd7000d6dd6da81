/** A second build may replace the files that all pages share, although they are minified. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { isSiteFile } from '../../study/site-files.ts';

test("the shared files are recognised, and a user's files of the same names are not", () => {
  const maker = join(root, 'bin/study.js');
  const made = execFileSync(process.execPath, [maker], { encoding: 'utf8', maxBuffer: 2 ** 26 });
  const files = Object.entries<string>(JSON.parse(made));
  expect(files.map(([name]) => name)).toContain('study.css');
  for (const [name, text] of files) {
    expect(isSiteFile(name, text), name).toBe(true);
    expect(isSiteFile(name, 'p{margin:0}.verdict{color:red}\n'), name).toBe(false);
  }
});
