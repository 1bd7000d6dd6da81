/**
 * Resolves module names to source text. The engine never accesses the file system itself, so it
 * also runs in a browser. harness/files.ts is the implementation for Node.
 */

export interface FileResolver {
  /** The text of a file, or undefined if there is none. */
  read(path: string): string | undefined;
  /**
   * The path of module `name`, searching beside the file `from` and then in the library folders, or
   * `undefined`. It is not called for the built-in standard modules.
   */
  find(name: string, from: string): string | undefined;
  /**
   * The path of a file that is no module, such as `Digest.class`, beside one of the files `near` or
   * in the library folders. For a class in a library that is a jar, it is the path of the jar.
   */
  findOther?(file: string, near: readonly string[]): string | undefined;
}

/**
 * Files in memory, for tests and the browser: `{ 'specs/A.tla': '---- MODULE A ----…' }`. Paths are
 * separated by `/`.
 */
export function memoryResolver(files: Readonly<Record<string, string>>): FileResolver {
  const read = (path: string) => (Object.hasOwn(files, path) ? files[path] : undefined);
  return {
    read,
    find(name, from) {
      const beside = `${from.slice(0, from.lastIndexOf('/') + 1)}${name}.tla`;
      if (read(beside) !== undefined) return beside;
      return Object.keys(files).find(
        (path) => path === `${name}.tla` || path.endsWith(`/${name}.tla`),
      );
    },
  };
}
