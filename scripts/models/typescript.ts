/**
 * Requires a user's own modules on every version of Node, TypeScript and JavaScript, of ESM and CommonJS projects. Node 20
 * reads no TypeScript, and newer versions read no `enum`. Types are not checked, and packages are left to Node.
 */

import { existsSync } from 'node:fs';
import Module, { createRequire } from 'node:module';
import { dirname, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { resolve as resolveImport } from 'import-meta-resolve';
import { transform } from 'sucrase';
import { mayHaveExportList, withSingleExports } from '../../harness/conformance/api.ts';
import { readSource } from '../../harness/files.ts';

type Loader = (module: { _compile(code: string, file: string): void }, file: string) => void;
type Resolver = (
  request: string,
  parent?: { readonly filename?: string },
  ...rest: never[]
) => string;

/** What Node lets others put in its place, as every loader of TypeScript does; its types leave it out. */
const node = Module as unknown as {
  _extensions: Record<string, Loader | undefined>;
  _resolveFilename: Resolver;
};
const kinds = ['.ts', '.mts', '.cts', '.js', '.mjs'];

/** The exports of a file, or of whatever `from` may require. Throws what Node, the compiler or the module throws. */
export function requireTypeScript(specifier: string, from: string | URL): unknown {
  const { _resolveFilename: original } = node;
  const loaders = kinds.map((kind) => [kind, node._extensions[kind]] as const);
  const plain = node._extensions['.js'] as Loader;
  node._resolveFilename = (request, parent, ...rest) => {
    const importer = parent?.filename;
    try {
      return original(sourceOf(request, importer) ?? request, parent, ...rest);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== 'ERR_PACKAGE_PATH_NOT_EXPORTED' || !importer || isPackage(importer)) throw error;
      // The user wrote `import`, and a package may have exports for that condition alone.
      return fileURLToPath(resolveImport(request, pathToFileURL(importer).href));
    }
  };
  for (const kind of kinds) node._extensions[kind] = (module, file) => load(module, file, plain);
  try {
    return createRequire(from)(specifier);
  } finally {
    node._resolveFilename = original;
    for (const [kind, loader] of loaders) {
      if (loader === undefined) delete node._extensions[kind];
      else node._extensions[kind] = loader;
    }
  }
}

function load(module: Parameters<Loader>[0], file: string, plain: Loader): void {
  const text = isPackage(file) ? undefined : readSource(file);
  const isTypeScript = /ts$/.test(file);
  if (text === undefined || !(isTypeScript || /^\s*(import|export)\b/m.test(text))) {
    return plain(module, file);
  }
  const code = toCommonJs(text, file, isTypeScript);
  const { href } = pathToFileURL(file);
  const meta = JSON.stringify({ url: href, filename: file, dirname: dirname(file) });
  module._compile(
    code.replace(/(?<![\w$.'"`])import\.meta\b/g, () => `(${meta})`),
    file,
  );
}

/**
 * An ES module may declare the names that CommonJS provides, such as `__dirname`, so its code gets a scope of its own. The
 * compiler's output uses two of them, `require` and `exports`. If the module declares one, its own uses are marked during the
 * compilation, and the unmarked ones are then renamed.
 */
function toCommonJs(text: string, filePath: string, isTypeScript: boolean): string {
  const mark = '_lockstepMark';
  const declared = ['require', 'exports'].filter((name) =>
    new RegExp(`\\b(const|let|function)\\s+${name}\\b`).test(text),
  );
  const suffixed = (source: string, suffix: string): string =>
    source.replace(/\b(require|exports)\b/g, (name) =>
      declared.includes(name) ? name + suffix : name,
    );
  const { code } = transform(suffixed(text.replace(/^#!/, '//'), mark), {
    transforms: isTypeScript ? ['typescript', 'imports'] : ['imports'],
    disableESTransforms: true,
    preserveDynamicImport: true,
    filePath,
  });
  if (mayHaveExportList(code)) {
    const split = withSingleExports(text, createRequire(import.meta.url)('ts-morph').ts);
    if (split !== text) return toCommonJs(split, filePath, isTypeScript);
  }
  const body = suffixed(code, '$cjs').replaceAll(mark, '');
  return `((require$cjs, exports$cjs) => {${body}\n})(require, exports);`;
}

/** `./counter.js` in TypeScript means `./counter.ts`, where there is only that. */
function sourceOf(request: string, from: string | undefined): string | undefined {
  if (from === undefined || !/^\.\.?\/.*\.[mc]?js$/.test(request) || isPackage(from)) return;
  const path = resolve(dirname(from), request);
  const source = path.replace(/js$/, 'ts');
  return !existsSync(path) && existsSync(source) ? source : undefined;
}

function isPackage(file: string): boolean {
  return /[\\/]node_modules[\\/]/.test(file);
}
