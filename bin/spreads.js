/**
 * Node 20 gives an object that begins with a spread, `{ ...state, term }`, a hidden class of its own for each place and each
 * source. Adding a property to it is slow every time, and code that reads such objects meets too many classes to be optimized.
 * `{ ...null, ...state, term }` is the same object with an ordinary class. Replay takes a sixth less time with it.
 */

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
