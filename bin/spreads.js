/**
 * Node 20 gives an object that begins with a spread, `{ ...state, term }`, a hidden class of its own for each place and each
 * source. Adding a property to it is slow every time, and code that reads such objects meets too many classes to be optimized.
 * `{ ...null, ...state, term }` is the same object with an ordinary class. Replay takes a sixth less time with it.
 */
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

/** From Node 22 on the rewritten form is several times slower. So the package, which runs on any version, is left as it is. */
export function hasSlowSpreads(v8 = process.versions.v8) {
  return Number.parseInt(v8, 10) < 12;
}

/**
 * The brace before a leading spread, on a line that has no string and no comment before it. A spread that stands alone is left
 * out, since it may be the rest of a pattern. test/bin/spreads.test.ts asks the compiler about every place that this finds.
 */
export const leadingSpread = /\{(?=\s+\.\.\.(?![\w.]+\s*\}))(?<=^[^'"`/*\n]*)/gm;

/** The folders whose files are bundled so. Others hold code in strings: patches, scripts of pages, and what `lockstep new` writes. */
export const spreadFolders = ['harness/conformance', 'harness/simulation', 'harness/tla', 'impl'];

export function withPlainSpreads(text) {
  return text.replace(leadingSpread, '{ ...null,');
}

const root = fileURLToPath(new URL('..', import.meta.url));

/** The text of a source file of this checkout, as this version of Node runs it best. */
export function forThisNode(path, text) {
  const isSpread = spreadFolders.some((folder) => path.startsWith(join(root, folder) + sep));
  return isSpread && hasSlowSpreads() ? withPlainSpreads(text) : text;
}
