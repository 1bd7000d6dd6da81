/** Finds the files of a checkout that some files load, directly or through others. */
import { join } from 'node:path';
import { withImports } from '../../../harness/conformance/mutants/imported-file.ts';
import { filesBelow, pathFrom, textOf } from '../../../harness/files.ts';

const codeFolders = [
  'bench',
  'bin',
  'concurrent',
  'examples',
  'harness',
  'impl',
  'models',
  'scripts',
  'study',
  'test',
];

const definitionsFolder = 'scripts/definitions/';

export class ImportGraph {
  readonly #root: string;
  /** The import statements of each file that has been read, by its path from the root. */
  readonly #imports = new Map<string, string | undefined>();
  readonly #files: readonly string[];

  constructor(root: string) {
    this.#root = root;
    this.#files = codeFolders
      .flatMap((folder) => filesBelow(join(root, folder), ''))
      .map((path) => pathFrom(root, path))
      .filter((path) => /\.[mc]?[jt]s$/.test(path) && !path.includes('/node_modules/'));
  }

  /** The code whose path begins with one of `starts`, and all that this code loads. */
  loadedBy(starts: readonly string[]): ReadonlySet<string> {
    const files = this.#files.filter((path) => starts.some((start) => path.startsWith(start)));
    return new Set(withImports(files, (path) => this.#read(path)).keys());
  }

  /** The files that the definitions of the commands load on use. */
  commands(): readonly string[] {
    const definitions = this.#files.filter((path) => path.startsWith(definitionsFolder));
    const text = definitions.map((path) => textOf(join(this.#root, path))).join('\n');
    return [...text.matchAll(/\bimport\('\.\.\/([^']+)'\)/g)].map(([, file]) => `scripts/${file}`);
  }

  #read(path: string): string | undefined {
    if (!this.#imports.has(path)) {
      const text = textOf(join(this.#root, path));
      this.#imports.set(path, text && importsIn(path, text));
    }
    return this.#imports.get(path);
  }
}

/**
 * The imports that load code, as static imports. The definition of a command loads that command
 * only when it is typed, so a suite names the commands that it runs.
 */
function importsIn(path: string, text: string): string {
  const values = text.replace(/^(?:import|export) type (?:\{[^}]*\}|\* as \w+) from .*/gm, '');
  const pattern = path.startsWith(definitionsFolder)
    ? /\b(?:from|import)\s*'(\.[^'\n]+)'/g
    : /\b(?:from|import|require)[\s(]*'(\.[^'\n]+)'/g;
  return [...values.matchAll(pattern)].map(([, specifier]) => `import '${specifier}'`).join('\n');
}
