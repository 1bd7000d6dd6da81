/** A copy of the checkout, whose bundled protocols a test may change. */
import { cpSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { root } from '../../scripts/repository.ts';

/**
 * Returns the folder, which is filled before the tests of the calling file. Its only protocol is
 * two-phase commit, because bundling all of them takes much longer.
 */
export function checkoutCopy(): string {
  const checkout = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-checkout-')));
  beforeAll(() => {
    const program = ['bin', 'scripts', 'harness', 'concurrent', 'impl', 'study', 'examples/labs'];
    const protocol = ['specs', 'models'].flatMap((top) => [
      `${top}/lib`,
      `${top}/two-phase-commit`,
    ]);
    const files = ['models/api.ts', 'models/package.json', 'package.json', 'tsconfig.json'];
    for (const path of [...program, ...protocol, ...files])
      cpSync(join(root, path), join(checkout, path), { recursive: true });
    symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'), 'junction');
  }, 180_000);
  afterAll(() => rmSync(checkout, { recursive: true, force: true }));
  return checkout;
}
