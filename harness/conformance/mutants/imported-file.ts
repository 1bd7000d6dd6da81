/**
 * Resolves imports to files. Paths use slashes and are relative to one folder, which they may
 * leave. A TypeScript file may be imported by its own name, by its compiled name, or without an
 * extension.
 */

/** The file that `specifier` refers to in the file `from`. A package name is returned unchanged. */
export function importedFile(
  from: string,
  specifier: string,
  exists: (file: string) => boolean,
): string {
  const path = resolve(from, specifier);
  if (!specifier.startsWith('.')) return path;
  const written = path.replace(/\.([mc]?)js$/, '.$1ts');
  return [path, written, `${path}.ts`, `${path}/index.ts`].find(exists) ?? path;
}

/** `../b.ts` as seen from `impl/a/c.ts` is `impl/b.ts`; the name of a package is left as it is. */
function resolve(from: string, specifier: string): string {
  if (!specifier.startsWith('.')) return specifier;
  const parts = from.split('/').slice(0, -1);
  for (const part of specifier.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '.') parts.push(part);
  }
  return parts.join('/');
}

/** The texts of these files and of their transitive relative imports, by path. */
export function withImports(
  files: readonly string[],
  read: (file: string) => string | undefined,
): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  const collect = (file: string): void => {
    if (found.has(file)) return;
    const text = read(file);
    if (text === undefined) return;
    found.set(file, text);
    for (const [, specifier = ''] of text.matchAll(/\b(?:from|import)\s*['"](\.[^'"\n]+)['"]/g))
      collect(importedFile(file, specifier, (each) => read(each) !== undefined));
  };
  for (const file of files) collect(file);
  return found;
}
