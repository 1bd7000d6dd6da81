/**
 * Users' modules are loaded with `require`, which refuses a package that has a top-level `await`.
 * Such a package is imported instead, and the user's module is then loaded again.
 */
import Module from 'node:module';
import { pathToFileURL } from 'node:url';

const refusedFiles = new WeakMap<object, string>();
const imported = new Map<string, object>();

/** `load` lets Node load the file into the module. */
export function loadPackage(module: { exports?: unknown }, file: string, load: () => void): void {
  if (imported.has(file)) {
    module.exports = imported.get(file);
    return;
  }
  try {
    load();
  } catch (error) {
    // The error passes through the loaders of all importers, and belongs to the first of them.
    const isAsync = Object(error).code === 'ERR_REQUIRE_ASYNC_MODULE';
    if (isAsync && !refusedFiles.has(error as object)) refusedFiles.set(error as object, file);
    throw error;
  }
}

/** The file of the package whose top-level `await` has caused this error, if any. */
export function refusedFile(error: unknown): string | undefined {
  return refusedFiles.get(error as object);
}

export async function importPackage(file: string): Promise<void> {
  const namespace = await importNatively(file);
  // Getters keep the bindings live, and `__esModule` makes `default` the default export.
  const exports = Object.defineProperty({}, '__esModule', { value: true, configurable: true });
  for (const name of Object.keys(namespace))
    Object.defineProperty(exports, name, { enumerable: true, get: () => namespace[name] });
  imported.set(file, exports);
}

/** The bundle turns each `import()` into `require`, so Node must compile this one itself. */
function importNatively(file: string): Promise<Readonly<Record<string, unknown>>> {
  const module = new Module(file) as Module & { _compile(code: string, file: string): void };
  const url = JSON.stringify(pathToFileURL(file));
  module._compile(`module.exports = import(${url});`, file);
  return module.exports;
}
