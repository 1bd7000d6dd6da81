/** The agent as one CommonJS file, which `--require` can load on every version of Node. */
import { chmodSync, existsSync, mkdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { nodeLauncher } from '../../concurrent/race/preload.ts';
import { temporary } from '../command/evidence.ts';
import { writeOwned } from '../command/owned-path.ts';

/** Makes the folder that goes to the front of PATH. Windows needs none. */
export function launcherFolder(folder: string): string | undefined {
  if (process.platform === 'win32') return undefined;
  const bin = join(folder, 'bin');
  mkdirSync(bin);
  writeOwned(join(bin, 'node'), nodeLauncher, temporary);
  chmodSync(join(bin, 'node'), 0o700);
  return bin;
}

/** A package has it beside its command line. A checkout builds it into the folder. */
export function agentFile(folder: string): string {
  const packaged = fileURLToPath(new URL('race-agent.cjs', import.meta.url));
  if (existsSync(packaged)) return packaged;
  const outfile = join(folder, 'race-agent.cjs');
  const entry = new URL('../../concurrent/race/agent/agent.ts', import.meta.url);
  const esbuild: typeof import('esbuild') = createRequire(import.meta.url)('esbuild');
  esbuild.buildSync({
    entryPoints: [fileURLToPath(entry)],
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node20',
  });
  return outfile;
}

/** The agent loads acorn from here, since a checkout's agent lies outside the checkout. */
export const parserFile = (): string => createRequire(import.meta.url).resolve('acorn');
