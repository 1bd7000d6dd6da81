/**
 * The files as the editor sees them: the text of an open file takes the place of the one on disk.
 * Analyses are cached until a text changes.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { validComment } from '../../harness/expect-comment.ts';
import { fileResolver, rootModuleOf, textOf } from '../../harness/files.ts';
import { type Analysis, analyseModule, type FileResolver } from '../../harness/tla/api.ts';
import { library } from '../repository.ts';

export interface Document {
  /** As the editor spells it. Editors differ in which characters they escape. */
  readonly uri: string;
  readonly text: string;
  readonly version: number;
}

/** `undefined` for a text that is no file, such as an old revision in a diff. */
export function pathOf(uri: string): string | undefined {
  return uri.startsWith('file:') ? fileURLToPath(uri) : undefined;
}

export class Workspace {
  /** The folders that the editor has opened. */
  roots: readonly string[] = [];
  readonly #libraries: readonly string[];
  readonly #documents = new Map<string, Document>();
  readonly #analyses = new Map<string, Analysis>();

  constructor(libraries: readonly string[]) {
    this.#libraries = libraries;
  }

  /** The open files, by path. */
  get documents(): ReadonlyMap<string, Document> {
    return this.#documents;
  }

  /** Without a document, the file was closed. */
  update(path: string, document?: Document): void {
    if (document === undefined) this.#documents.delete(path);
    else this.#documents.set(path, document);
    this.#analyses.clear();
  }

  /** For a change on disk. An analysis does not record the modules that it failed to find. */
  forgetAnalyses(): void {
    this.#analyses.clear();
  }

  /** In the protocol, a lone CR ends a line too. Throws InputError. */
  read(path: string): string | undefined {
    return (this.#documents.get(path)?.text ?? textOf(path))?.replace(/\r(?!\n)/g, '\n');
  }

  uriOf(path: string): string {
    return this.#documents.get(path)?.uri ?? pathToFileURL(path).href;
  }

  /** Finds modules where `check` finds them for a file in this folder. */
  resolver(folder: string): FileResolver {
    // In a checkout of Lockstep, a jump should lead to its own shared modules, and not to a copy.
    const shared = this.roots.map((root) => join(root, 'specs', 'lib'));
    const folders = [folder, ...this.#libraries, ...shared.filter((each) => existsSync(each))];
    return { ...fileResolver([...folders, library]), read: (path) => this.read(path) };
  }

  /** Throws InputError and DiagnosticError. */
  analysis(path: string): Analysis {
    const known = this.#analyses.get(path);
    // A file that is not open can change without a message from the editor.
    if (known && [...known.texts].every(([file, text]) => this.read(file) === text)) return known;
    const analysis = analyseModule(path, this.resolver(dirname(path)));
    this.#analyses.set(path, analysis);
    return analysis;
  }

  /** Other programs have .cfg files too, such as Python's setup.cfg. */
  isConfig(path: string): boolean {
    if (!path.endsWith('.cfg')) return false;
    if (existsSync(join(dirname(path), `${basename(path, '.cfg')}.tla`))) return true;
    const statement = /^[ \t]*(?:SPECIFICATION|INIT|NEXT|CONSTANTS?|INVARIANTS?)(?![ \t]*[=:])\s/m;
    return statement.test(this.read(path) ?? '');
  }

  /** The module that a configuration belongs to, if its comment `EXPECT` or its name tells. */
  moduleOf(config: string): string | undefined {
    if (!existsSync(dirname(config))) return undefined;
    const named = validComment(this.read(config) ?? '')?.module;
    if (named === undefined) return rootModuleOf(config);
    const path = resolve(dirname(config), `${named}.tla`);
    return existsSync(path) ? path : undefined;
  }
}
