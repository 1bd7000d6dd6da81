/**
 * The modules of one simulated process: its `require` and its `import`. Packages are evaluated
 * again too, so no state is shared.
 */
import { basename, dirname, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { nodeModule, nodeRequire } from '../../control/real-process.ts';
import type { World } from '../world.ts';
import type { Realm } from './realm.ts';
import { type Dependency, hooksName } from './rewrite.ts';
import type { Source, Sources, Way } from './sources.ts';
import { isTypeScript } from './typescript.ts';

type Namespace = Record<string, unknown>;

/** A module as `import` sees it. */
interface Linked {
  readonly path: string;
  readonly namespace: Namespace;
  readonly imported: (readonly [Dependency, Linked])[];
  /** Only an ES module has one. */
  generator?: Generator | AsyncGenerator;
  /** Set when the evaluation begins. `pending` lasts while a top-level `await` does. */
  state?: { pending?: Promise<unknown> | undefined; error?: unknown };
}

/** These packages patch Node for good, and keep nothing of a service. */
const shared = /[\\/]node_modules[\\/](reflect-metadata|graceful-fs|lockstep(-concurrent)?)[\\/]/;

const isNodes = (path: string): boolean =>
  nodeModule.isBuiltin(path) || path.endsWith('.node') || shared.test(path);

function define(owner: object, name: string, get: () => unknown): void {
  Object.defineProperty(owner, name, { get, enumerable: true, configurable: true });
}

function exportAll({ namespace, imported }: Linked): void {
  for (const [{ kind }, other] of imported)
    for (const name of kind === 'export all' ? Object.keys(other.namespace) : [])
      if (name !== 'default' && !(name in namespace))
        define(namespace, name, () => other.namespace[name]);
}

function importOf(
  { namespace, generator }: Linked,
  name: string | undefined,
  isMixed = false,
): unknown {
  if (name === undefined) return namespace;
  if (generator !== undefined || (!isMixed && name in namespace)) return namespace[name];
  const exports = Object(namespace.default);
  return name === 'default' && !(isMixed && exports.__esModule) ? namespace.default : exports[name];
}

export class Loader {
  readonly #world: World;
  readonly #sources: Sources;
  readonly #realm: Realm;
  readonly #entry: string;
  readonly #global: object;
  readonly #required: Record<string, NodeJS.Module> = Object.create(null);
  readonly #linked = new Map<string, Linked>();

  constructor(world: World, sources: Sources, realm: Realm, entry: string) {
    this.#world = world;
    this.#sources = sources;
    this.#realm = realm;
    this.#entry = entry;
    this.#global = realm.globalObject();
  }

  /** Those of the entry, once it has begun to run. */
  get exports(): unknown {
    const { generator, namespace } = this.#linked.get(this.#entry) ?? {};
    return generator ? namespace : namespace?.default;
  }

  run(): Promise<unknown> {
    return this.#import(this.#entry);
  }

  async #import(path: string): Promise<Linked> {
    // An async generator takes a microtask to pause.
    const linked = await this.#link(path);
    await this.#evaluate(linked);
    return linked;
  }

  /** Modules come from the real disk, and each is evaluated once. */
  #find(id: string, from: string, way: Way): string {
    const checked = (path: string): string => {
      if (!this.#world.process.machine.disk?.changed.has(path)) return path;
      throw this.#world.refuse(
        `Loading ${basename(path)}, which the host has written,`,
        'Read it with node:fs.',
      );
    };
    if (/^(\.*\/|file:).*\.\w+$/.test(id))
      checked(id.startsWith('file:') ? fileURLToPath(id) : resolve(dirname(from), id));
    const path = checked(this.#sources.resolve(id, from, way));
    if (id.includes('?') && this.#linked.has(path))
      throw this.#world.refuse(
        `A second instance of ${basename(path)}`,
        'Import it without a query.',
      );
    return path;
  }

  #source(path: string): Source {
    try {
      return this.#sources.get(path);
    } catch (error) {
      const advice = isTypeScript(path)
        ? ' Decorators, namespaces and JSX need the package typescript, of version 5 or 6. Or name the compiled file.'
        : '';
      throw this.#world.refuse(path, `It does not compile: ${Object(error).message}.${advice}`);
    }
  }

  #fromNode(path: string): unknown {
    const { control } = this.#world.parts;
    if (/^(node:)?module$/.test(path)) return this.#moduleApi();
    if (nodeModule.isBuiltin(path)) return this.#realm.builtin(path);
    return control.outside(() => nodeRequire(path));
  }

  #moduleApi(): object {
    const api: object = new Proxy(nodeModule, {
      get: (real, key) => {
        if (key === 'createRequire')
          return (from: string | URL) =>
            this.#requireFrom(/^file:/.test(String(from)) ? fileURLToPath(from) : String(from));
        if (key !== 'register' && key !== 'registerHooks')
          return key === 'Module' ? api : Reflect.get(real, key);
        return () => {
          throw this.#world.refuse(`module.${key}`, 'Start the service without loader hooks.');
        };
      },
    });
    this.#realm.builtin('node:module');
    return api;
  }

  #requireFrom(from: string, parent?: NodeJS.Module): NodeJS.Require {
    const real = (): NodeJS.RequireResolve => nodeModule.createRequire(from).resolve;
    const resolve = (id: string, options?: object): string =>
      options || nodeModule.isBuiltin(id)
        ? this.#world.parts.control.outside(() => real()(id, options))
        : this.#sources.resolve(id, from, 'require');
    const require = (id: string): unknown => this.#require(this.#find(id, from, 'require'), parent);
    return Object.assign(require, {
      resolve: Object.assign(resolve, { paths: (id: string) => real().paths(id) }),
      cache: this.#required,
      main: this.#required[this.#entry],
      extensions: { ...nodeRequire.extensions },
    });
  }

  #require(path: string, parent?: NodeJS.Module): unknown {
    if (path in this.#required) return this.#required[path]!.exports;
    if (isNodes(path)) return this.#fromNode(path);
    const source = this.#source(path);
    if (source.dependencies !== undefined) return this.#requireModule(path);
    const module = this.#newModule(path, parent);
    this.#required[path] = module;
    try {
      this.#whileLoading(path, () => this.#call(source, module));
    } catch (error) {
      delete this.#required[path];
      throw error;
    }
    module.loaded = true;
    return module.exports;
  }

  #whileLoading<T>(path: string, body: () => T): T {
    const { loading } = this.#world;
    this.#world.loading = path;
    try {
      return body();
    } finally {
      this.#world.loading = loading;
    }
  }

  #newModule(filename: string, parent?: NodeJS.Module): NodeJS.Module {
    const isMain = filename === this.#entry;
    return {
      id: isMain ? '.' : filename,
      filename,
      path: dirname(filename),
      parent: isMain ? null : parent,
      exports: {},
      loaded: false,
      children: [],
      paths: [],
    } as unknown as NodeJS.Module;
  }

  #requireModule(path: string): unknown {
    const linked = this.#link(path);
    if (this.#evaluate(linked) !== undefined) {
      const error = new Error(`require() cannot load ${path}, which has a top-level await`);
      throw Object.assign(error, { code: 'ERR_REQUIRE_ASYNC_MODULE' });
    }
    const { namespace } = linked;
    if ('module.exports' in namespace) return namespace['module.exports'];
    if ('default' in namespace) Reflect.defineProperty(namespace, '__esModule', { value: true });
    return namespace;
  }

  #call({ body, dependencies }: Source, module: NodeJS.Module, more?: object): unknown {
    const { filename, path } = module;
    const find = (id: unknown): string => this.#sources.resolve(String(id), filename, 'import');
    const load = async (id: unknown): Promise<Namespace> =>
      (await this.#import(this.#find(String(id), filename, 'import'))).namespace;
    const meta = dependencies && {
      url: pathToFileURL(filename).href,
      filename,
      dirname: path,
      main: filename === this.#entry,
      resolve(id: string): string {
        if (/^\.*\//.test(id)) return new URL(id, pathToFileURL(filename)).href;
        return nodeModule.isBuiltin(id) ? find(id) : pathToFileURL(find(id)).href;
      },
    };
    function withImport(...parts: string[]): unknown {
      return compileFunction(`return ${Function(...parts)}`, [hooksName])(hooks);
    }
    const hooks = { import: Object.assign(load, { meta }), Function: withImport, ...more };
    const require = this.#requireFrom(filename, module);
    if (filename === this.#entry) require.main = module;
    module.require = require;
    return body(hooks, this.#global, this.#global, Reflect.get(this.#global, 'process'), [
      module.exports,
      require,
      module,
      filename,
      path,
    ]);
  }

  #link(path: string): Linked {
    if (this.#linked.has(path)) return this.#linked.get(path)!;
    const source = isNodes(path) ? undefined : this.#source(path);
    const namespace = Object.create(null, { [Symbol.toStringTag]: { value: 'Module' } });
    const linked: Linked = { path, namespace, imported: [] };
    this.#linked.set(path, linked);
    try {
      if (source?.dependencies !== undefined) this.#bind(linked, source);
    } catch (error) {
      linked.state = { error };
      throw error;
    }
    return linked;
  }

  #bind(linked: Linked, source: Source): void {
    const { path, namespace } = linked;
    const imports = Object.create(null);
    const start = this.#call(source, this.#newModule(path), {
      imports,
      export(getters: readonly [string, () => unknown][]) {
        for (const [name, get] of getters) define(namespace, name, get);
      },
    }) as () => Generator;
    linked.generator = start();
    linked.generator.next();
    for (const dependency of source.dependencies!) {
      const other = this.#link(this.#find(dependency.specifier, path, 'import'));
      linked.imported.push([dependency, other]);
      for (const [own, name] of dependency.names)
        define(dependency.kind === 'import' ? imports : namespace, own, () =>
          importOf(other, name, source.isMixed),
        );
    }
    exportAll(linked);
  }

  /** Returns a promise only if the module, or one that it imports, still awaits something. */
  #evaluate(linked: Linked): Promise<unknown> | undefined {
    if (linked.state && 'error' in linked.state) throw linked.state.error;
    if (linked.state) return linked.state.pending;
    const state: Linked['state'] = {};
    linked.state = state;
    try {
      // A cycle has added names since the module was linked.
      exportAll(linked);
      const waits = linked.imported.flatMap(([, other]) => this.#evaluate(other) ?? []);
      const execute = () => this.#execute(linked);
      state.pending = (waits.length > 0 ? Promise.all(waits).then(execute) : execute())?.then(
        () => {
          state.pending = undefined;
        },
      );
      return state.pending;
    } catch (error) {
      state.error = error;
      throw error;
    }
  }

  #checkImport(path: string, { specifier, names, hasAttributes }: Dependency, other: Linked): void {
    if (other.path.endsWith('.json') && hasAttributes === false)
      throw new TypeError(`${path} must import ${specifier} with { type: 'json' }`);
    for (const [, name] of names) {
      if (name === undefined) continue;
      if (other.generator && !(name in other.namespace))
        throw new SyntaxError(`${path} imports ${name}, which ${specifier} does not export`);
    }
  }

  #execute(linked: Linked): Promise<unknown> | undefined {
    const { path, namespace, generator } = linked;
    if (generator === undefined) {
      const exports = this.#require(path);
      for (const name of path.endsWith('.json') ? [] : Object.keys(Object(exports))) {
        // As in Node, later assignments are not seen.
        const { get } = Object.getOwnPropertyDescriptor(exports, name)!;
        const value = get || Object(exports)[name];
        define(namespace, name, () => (get ? get.call(exports) : value));
      }
      return void define(namespace, 'default', () => exports);
    }
    // The names of CommonJS modules are known only now.
    exportAll(linked);
    // TypeScript may name types.
    for (const [dependency, other] of isTypeScript(path) ? [] : linked.imported)
      this.#checkImport(path, dependency, other);
    const result = this.#whileLoading(path, () => generator.next());
    return 'then' in result ? result : undefined;
  }
}
