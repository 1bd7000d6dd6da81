/** Tells whether a jar has a class with which TLC overrides definitions. */

/** In the directory of a zip file, a header of this size precedes each name. */
const headerBytes = 46;
const headerSignature = 0x02014b50;
const nameLengthOffset = 28;

/**
 * `file`: the path of the class in the jar. TLC's own jar and that of the CommunityModules do not
 * count, because the engine has their operators.
 */
export function overridesIn(jar: Uint8Array, file: string): boolean {
  const names = entriesOf(jar);
  const isBuiltIn = names.has('tlc2/TLC.class') || names.has('SequencesExt.tla');
  return names.has(file) && !(isBuiltIn && file.includes('/'));
}

function entriesOf(jar: Uint8Array): ReadonlySet<string> {
  const view = new DataView(jar.buffer, jar.byteOffset, jar.byteLength);
  const decoder = new TextDecoder();
  const names = new Set<string>();
  const first = headerSignature & 0xff;
  for (let at = jar.indexOf(first); at >= 0; at = jar.indexOf(first, at + 1)) {
    const start = at + headerBytes;
    if (start > jar.length || view.getUint32(at, true) !== headerSignature) continue;
    const length = view.getUint16(at + nameLengthOffset, true);
    names.add(decoder.decode(jar.subarray(start, start + length)));
  }
  return names;
}
