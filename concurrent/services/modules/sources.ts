/**
 * Finds and compiles the files of services, once for a check. They are read from the real disk,
 * whatever the test runner mocks.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import type { AnyFunction } from '../../control/globals.ts';
import { nodeModule, nodeRequire, realProcess } from '../../control/real-process.ts';
import { hostSuffix, movedLines } from '../../control/source-line.ts';
import { countTurn } from '../../control/watchdog.ts';
import {
  type Dependency,
  hooksName,
  type Rewritten,
  rewriteCommonJs,
  rewriteModule,
} from './rewrite.ts';
import { isTypeScript, TypeScript } from './typescript.ts';

export interface Source {
  /**
   * Takes the loader's hooks, the global object twice, `process`, and the variables of CommonJS.
   */
  readonly body: AnyFunction;
  /** Only an ES module has them. */
  readonly dependencies?: readonly Dependency[] | undefined;
  /**
   * TypeScript with `import` in a CommonJS project, which may also use `require` and expects
   * `__esModule` to count.
   */
  readonly isMixed?: boolean;
}

export type Way = 'import' | 'require';

const commonJsNames = ['exports', 'require', 'module', '__filename', '__dirname'];
const intercepted = /^((set|clear)[TI]|(Date|Math|AbortSignal|fetch|performance|process|console)$)/;

/** Jest runs a test with a global object of its own, and only that one has the interceptors. */
function testGlobals(): object[] {
  if (process === realProcess) return [];
  const names = Object.getOwnPropertyNames(globalThis).filter((name) => intercepted.test(name));
  return [Object.fromEntries(names.map((name) => [name, Reflect.get(globalThis, name)]))];
}

function compile(path: string, { code, dependencies }: Rewritten, isMixed = false): Source {
  const names = dependencies === undefined || isMixed ? commonJsNames : [];
  const filename = /[\\/]node_modules[\\/]/.test(path) ? path : path + hostSuffix;
  // The inner function lets a module declare its own `global`.
  const body = compileFunction(
    `return function (${names}) {${code}\n}.apply(arguments[4][0], arguments[4])`,
    [hooksName, 'globalThis', 'global', 'process'],
    { filename, contextExtensions: testGlobals() },
  ) as AnyFunction;
  return { body, dependencies, isMixed };
}

const read = (path: string): string =>
  readFileSync(path, 'utf8')
    .replace(/^\ufeff/, '')
    .replace(/^#!/, '//');

function isInModulePackage(folder: string): boolean {
  const manifest = join(folder, 'package.json');
  if (existsSync(manifest)) return JSON.parse(read(manifest)).type === 'module';
  const isLast = dirname(folder) === folder || basename(folder) === 'node_modules';
  return !isLast && isInModulePackage(dirname(folder));
}

function resolveAsNode(specifier: string, from: string, way: Way): string {
  if (way === 'require') return nodeModule.createRequire(from).resolve(specifier);
  const conditions = new Set(['node', 'import', 'module-sync', 'node-addons']);
  const url = nodeRequire('import-meta-resolve').moduleResolve(
    specifier,
    pathToFileURL(from),
    conditions,
  );
  return url.protocol === 'file:' ? fileURLToPath(url) : url.href;
}

export class Sources {
  readonly #typeScript = new TypeScript();
  readonly #paths = new Map<string, string>();
  readonly #sources = new Map<string, Source>();
  readonly #outside: <T>(body: () => T) => T;

  constructor(outside: <T>(body: () => T) => T) {
    this.#outside = outside;
  }

  /** A path, or the name of a built-in module. Throws Node's error if there is none. */
  resolve(specifier: string, from: string, way: Way): string {
    if (nodeModule.isBuiltin(specifier)) return specifier.replace(/^(node:)?/, 'node:');
    const key = `${way}\0${from}\0${specifier}`;
    if (!this.#paths.has(key))
      this.#paths.set(
        key,
        this.#outside(() => this.#find(specifier, from, way)),
      );
    return this.#paths.get(key)!;
  }

  get(path: string): Source {
    if (!this.#sources.has(path))
      this.#sources.set(
        path,
        this.#outside(() => this.#compile(path)),
      );
    return this.#sources.get(path)!;
  }

  #find(specifier: string, from: string, way: Way): string {
    try {
      return resolveAsNode(specifier, from, way);
    } catch (error) {
      if (!isTypeScript(from)) throw error;
      const sources = [
        specifier.replace(/(\.[mc]?)js$/, '$1ts'),
        `${specifier}.ts`,
        `${specifier}/index.ts`,
      ];
      for (const source of sources) {
        try {
          return resolveAsNode(source, from, 'require');
        } catch {}
      }
      const mapped = this.#typeScript.resolve(specifier, from);
      if (mapped === undefined) throw error;
      return resolveAsNode(mapped, from, 'require');
    }
  }

  #compile(path: string): Source {
    // A large service takes longer to compile than one turn may last.
    countTurn();
    const given = read(path);
    if (path.endsWith('.json'))
      return compile(path, { code: `module.exports = JSON.parse(${JSON.stringify(given)})` });
    const [, letter] = /\.([mc])[jt]s$/.exec(path) ?? [];
    const isModule = letter ? letter === 'm' : isInModulePackage(dirname(path));
    const { text, lineOf } = isTypeScript(path)
      ? this.#typeScript.compile(given, path, isModule)
      : { text: given, lineOf: undefined };
    if (isTypeScript(path)) movedLines.set(path.replaceAll('\\', '/'), lineOf);
    if (isModule) return compile(path, rewriteModule(text));
    try {
      return compile(path, rewriteCommonJs(text));
    } catch {
      // Node too takes a file for an ES module if it has that syntax.
      return compile(path, rewriteModule(text), isTypeScript(path));
    }
  }
}
