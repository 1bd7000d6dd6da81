/**
 * How the processes of the tests read TypeScript where Node cannot: the types are cut out, and
 * lines stay. tsx would give every closure its name again each time it is made, and the harness
 * makes many.
 */
import { existsSync, readFileSync } from 'node:fs';
import { register } from 'node:module';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';

// Node loads this file once more, in the thread of its hooks.
if (isMainThread && !process.features.typescript) register(import.meta.url);

/**
 * Our imports name the exact file, so they skip Node's slower search. A missing file still gets
 * Node's error.
 */
export function resolve(specifier, context, next) {
  const url = /^\.\.?\/.*\.ts$/.test(specifier) && new URL(specifier, context.parentURL);
  if (!url || !existsSync(url)) return next(specifier, context);
  return { url: url.href, shortCircuit: true };
}

let sucrase;

export async function load(url, context, next) {
  if (!/^file:[^?]*\.m?ts(\?|$)/.test(url)) return next(url, context);
  sucrase ??= await import('sucrase');
  const filePath = fileURLToPath(url);
  const { code } = sucrase.transform(readFileSync(filePath, 'utf8'), {
    transforms: ['typescript'],
    disableESTransforms: true,
    keepUnusedImports: true,
    filePath,
  });
  return { format: 'module', source: code, shortCircuit: true };
}
