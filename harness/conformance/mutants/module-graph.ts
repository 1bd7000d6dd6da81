/**
 * Reloads a model with patched sources. The model and the implementation are compiled in memory and
 * evaluated again. Modules of the harness and of packages come from the host, so that classes and
 * tables are shared with the caller. The output is CommonJS, which can be evaluated without files
 * or a module loader. Import cycles and `import.meta` are not supported; implementations use
 * neither.
 */
import { stepName } from './automatic/step-limit.ts';
import { importedFile } from './imported-file.ts';
import { PatchError } from './patch.ts';
import { type Transpile, transpile } from './transpile.ts';

/**
 * Access to files and to modules outside the graph. The Node implementation is in harness/files.ts.
 */
export interface ModuleHost {
  /**
   * The text of a source file, by its path relative to the repository; undefined if there is none.
   */
  read(file: string): string | undefined;
  /** The host's own module: a path relative to the repository, or the name of a package. */
  import(specifier: string): Promise<object>;
}

export interface ModuleGraph {
  /**
   * Evaluates `file` and its imports outside the harness, and returns its exports. `patched`
   * overrides files.
   */
  load(
    file: string,
    patched?: ReadonlyMap<string, string>,
    options?: LoadOptions,
  ): Promise<Readonly<Record<string, unknown>>>;
}

export interface LoadOptions {
  /** Called by the probes of instrumented code. It may throw. */
  readonly step?: (mark?: number) => void;
}

/** A text of a file, as CommonJS. */
interface Compiled {
  readonly text: string;
  readonly code: string;
  /** Calling the same function again keeps the code that V8 has optimized. */
  body?: ReturnType<FunctionConstructor>;
}

/**
 * For each compiler, the last unpatched version of each file. All graphs share these, so that
 * `verify --watch` compiles only the files that an edit has changed.
 */
const originalsByCompiler = new WeakMap<Transpile, Map<string, Compiled>>();

/** Compiled texts and the host's modules are cached between loads. Evaluated modules never are. */
export function createModuleGraph(host: ModuleHost, compiles: Transpile = transpile): ModuleGraph {
  const originals = originalsByCompiler.get(compiles) ?? new Map<string, Compiled>();
  originalsByCompiler.set(compiles, originals);
  const patchedCodes = new Map<string, string>();
  const lastPatched = new Map<string, Compiled>();
  const shared = new Map<string, object>();
  const targets = new Map<string, string>();
  const targetOf: TargetOf = (from, specifier) => {
    const key = `${from}\n${specifier}`;
    const known = targets.get(key);
    if (known !== undefined) return known;
    const target = importedFile(from, specifier, (file) => host.read(file) !== undefined);
    targets.set(key, target);
    return target;
  };
  const compile = async (file: string, text: string, isPatched: boolean): Promise<Compiled> => {
    const last = isPatched ? lastPatched : originals;
    const known = last.get(file);
    if (known?.text === text) return known;
    const key = `${file}\n${text}`;
    const compiled = { text, code: patchedCodes.get(key) ?? (await compiles(file, text)) };
    if (isPatched) patchedCodes.set(key, compiled.code);
    last.set(file, compiled);
    return compiled;
  };
  return {
    async load(file, patched = new Map(), options = {}) {
      const sources = new Map<string, Compiled>();
      const collect = async (path: string): Promise<void> => {
        if (sources.has(path)) return;
        const text = patched.get(path) ?? host.read(path);
        if (text === undefined) throw new Error(`there is no module ${path}`);
        const compiled = await compile(path, text, patched.has(path));
        sources.set(path, compiled);
        for (const specifier of importsOf(compiled.code)) {
          const target = targetOf(path, specifier);
          if (specifier.startsWith('.') && !target.startsWith('harness/')) await collect(target);
          else if (!shared.has(target)) {
            // Without this flag, the compiled import would treat the whole module as its default
            // export.
            shared.set(target, { __esModule: true, ...(await host.import(target)) });
          }
        }
      };
      await collect(file);
      // A patch of a file that the model never loads would be a mutant that changes nothing.
      const unused = [...patched.keys()].find((path) => !sources.has(path));
      if (unused !== undefined) throw new PatchError(`${file} does not import ${unused}`);
      return evaluator(sources, shared, targetOf, options)(file);
    },
  };
}

type Exports = Record<string, unknown>;
type TargetOf = (from: string, specifier: string) => string;

function evaluator(
  sources: ReadonlyMap<string, Compiled>,
  shared: ReadonlyMap<string, object>,
  targetOf: TargetOf,
  { step = () => {} }: LoadOptions,
): (file: string) => Exports {
  const modules = new Map<string, { exports: Exports; done: boolean }>();
  const evaluate = (file: string): Exports => {
    const known = modules.get(file);
    if (known?.done === true) return known.exports;
    if (known !== undefined) throw new Error(`${file} is part of an import cycle`);
    const module = { exports: {} as Exports, done: false };
    modules.set(file, module);
    const require = (specifier: string): unknown => {
      const target = targetOf(file, specifier);
      return shared.get(target) ?? evaluate(target);
    };
    const compiled = sources.get(file) as Compiled;
    // The texts are the repository's own code, as trusted as the import statement that it replaces.
    compiled.body ??= functionOf(file, compiled.code);
    compiled.body(module.exports, module, require, step);
    module.done = true;
    return module.exports;
  };
  return evaluate;
}

/**
 * A compiled module as a function of `exports`, `module`, `require` and the probe.
 *
 * `new Function` would put two lines before the code, and so shift every line in a stack trace. In
 * a scope of its own, the code may declare the name `module`.
 */
export function functionOf(file: string, code: string): ReturnType<FunctionConstructor> {
  const parameters = `exports, module, require, ${stepName}`;
  const text = `(function (${parameters}) {(() => {${code}\n})();})\n//# sourceURL=${file}`;
  // biome-ignore lint/security/noGlobalEval: evaluating the module is the job of this file.
  return globalThis.eval(text);
}

// Runs on the compiler's output, where types are gone and every import is a call with a literal.
function importsOf(code: string): readonly string[] {
  return [...code.matchAll(/\brequire\((["'])([^"'\n]+)\1\)/g)].map((match) => match[2] as string);
}
