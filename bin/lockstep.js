#!/usr/bin/env node
/**
 * Runs scripts/lockstep.ts as one bundled script. The package has it in dist/, and a checkout
 * builds it with bundle.js, which the package does not contain. Without a bundle, the TypeScript
 * sources are loaded directly. All of this stays in one process: a child would cost 60 ms and
 * forward signals badly.
 */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { loadPackaged } from './program.js';
import { checkFlags, commandFlags } from './v8-flags.js';

const [, , word = '', target = ''] = process.argv;

// A thread of `check --workers` runs the same code as `check`, and shares its code cache.
const isThread = word === 'search-thread';
const command = isThread ? 'check' : word;

// `check` of a .tla file needs neither the models nor the other commands, so its bundle is a
// quarter of the size.
const isCheck = isThread || (command === 'check' && target.endsWith('.tla'));
// `judge` with a built-in object does not even need the TLA+ engine.
const isJudge =
  command === 'judge' && !process.argv.slice(3).some((each) => /\.(tla|[mc]?[jt]s)$/.test(each));
const program = isCheck ? 'check' : isJudge ? 'judge' : 'lockstep';

for (const flag of command === 'check' ? checkFlags : commandFlags) setFlagsFromString(flag);

async function load() {
  if (!existsSync(new URL('bundle.js', import.meta.url))) {
    const packaged = new URL(`../dist/${program}.cjs`, import.meta.url);
    return loadPackaged(fileURLToPath(packaged), command);
  }
  const { bundled } = await import('./bundle.js');
  const bundle = await bundled(command, program);
  if (bundle !== undefined) return bundle;
  if (!process.features.typescript) {
    const { register } = await import('tsx/esm/api');
    register();
  }
  return import('../scripts/lockstep.ts');
}

const { main } = await load();
await main(process.argv);

// Exit explicitly. Otherwise Node first finishes pending optimizations and collects garbage, or
// waits for the sockets and timers that a test or its libraries have left open.
if (program !== 'lockstep' || command === 'test-drive' || command === 'fuzz') {
  setImmediate(() => {
    if (process.stdout.writableLength + process.stderr.writableLength === 0) process.exit();
  });
}
