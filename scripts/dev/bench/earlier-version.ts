/** Unpacks an earlier commit, for a benchmark to compare with. Needs the git history. */
import { execFileSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { temporary, temporaryFolder } from '../../command/evidence.ts';
import { removeOwned } from '../../command/owned-path.ts';
import { root } from '../../repository.ts';

/** The folder has the packages of this checkout, and is removed afterwards. */
export async function withEarlierVersion(
  commit: string,
  use: (folder: string) => Promise<void>,
): Promise<void> {
  const folder = temporaryFolder('baseline');
  try {
    execFileSync('git', ['archive', '--output', join(folder, 'all.tar'), commit], { cwd: root });
    execFileSync('tar', ['-xf', 'all.tar'], { cwd: folder });
    symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
    await use(folder);
  } finally {
    removeOwned(folder, temporary);
  }
}
