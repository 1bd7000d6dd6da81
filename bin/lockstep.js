#!/usr/bin/env node
/**
 * Runs scripts/lockstep.ts as one script: the package has it in dist/, a checkout makes it (bundle.js, which the package
 * lacks). Where there can be none, Node is made to read TypeScript. In this process: a child would cost 60 ms and forward
 * signals badly.
 */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { loadPackaged } from './program.js';

const [, , verb = '', target = ''] = process.argv;

// Checking a specification takes neither the models nor what other verbs load: a quarter of the text, and so of the reading.
const program = verb === 'check' && target.endsWith('.tla') ? 'check' : 'lockstep';

// The optimizing compiler takes half a second for the parser's largest function and keeps the process alive for it. No
// specification is long enough to get that back.
setFlagsFromString('--wasm-tiering-budget=2000000000');

// Node 20 copies much of what a function calls into it before it optimizes it. Most searches are over before that pays, and
// long ones lose nothing.
if (process.versions.v8.startsWith('11.')) {
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=250');
  // There are about a dozen classes of values. Where code meets more than four, V8 would look each property up in a table.
  setFlagsFromString('--max-valid-polymorphic-map-count=12');
}

async function load() {
  if (!existsSync(new URL('bundle.js', import.meta.url))) {
    const packaged = new URL(`../dist/${program}.cjs`, import.meta.url);
    return loadPackaged(fileURLToPath(packaged), verb);
  }
  const { bundled } = await import('./bundle.js');
  const bundle = await bundled(verb, program);
  if (bundle !== undefined) return bundle;
  if (!process.features.typescript) {
    const { register } = await import('tsx/esm/api');
    register();
  }
  return import('../scripts/lockstep.ts');
}

const { main } = await load();
await main(process.argv);

// Before Node leaves by itself, it optimizes all functions that are waiting for that, and collects garbage.
if (program === 'check') {
  setImmediate(() => {
    if (process.stdout.writableLength + process.stderr.writableLength === 0) process.exit();
  });
}
