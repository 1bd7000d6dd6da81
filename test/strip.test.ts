/**
 * Newer versions of Node read TypeScript themselves and only blank out its types. That is stricter
 * than a compiler, and not free of errors (`private declare()` became `declare declare()`), so each
 * file is read as they read it.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
// @ts-expect-error It has no types.
import { transformSync as strip } from 'amaro';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { filesBelow } from '../harness/files.ts';
import { root } from '../scripts/repository.ts';
import { isWhole } from './effort.ts';

function flawOf(source: string): string | undefined {
  try {
    transformSync(strip(source, { mode: 'strip-only' }).code, { logLevel: 'silent' });
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : JSON.stringify(error);
  }
}

test('what Node cannot read is noticed', () => {
  expect(flawOf('class A { private declare(): void {} }')).toBeDefined();
  expect(flawOf('enum A { b }')).toBeDefined();
  expect(flawOf('class A { private introduce(): void {} }')).toBeUndefined();
});

test.runIf(isWhole).each(['scripts', 'harness', 'concurrent', 'impl', 'models'])(
  'Node reads the files of %s',
  (folder) => {
    const flaws = filesBelow(join(root, folder), '.ts').map(
      (path) => [path, flawOf(readFileSync(path, 'utf8'))] as const,
    );
    expect(flaws.filter(([, flaw]) => flaw !== undefined)).toEqual([]);
    expect(flaws.length).toBeGreaterThan(0);
  },
);
