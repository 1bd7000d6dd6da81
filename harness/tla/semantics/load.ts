/**
 * Loads a specification's modules: parses the root file, and then every module that is extended or
 * instantiated.
 */
import type { Diagnostic } from '../diagnostic.ts';
import { findJavaOverrides, type JavaOverride } from '../java-overrides.ts';
import { communityLibrary } from '../modules/community-library.ts';
import type { NativeModule } from '../modules/native.ts';
import { proofLibrary } from '../modules/proof-library.ts';
import { nativeModules } from '../modules/standard.ts';
import { findAlgorithm } from '../pluscal/algorithm.ts';
import { type ParsedFile, parseWithPlusCal } from '../pluscal/in-memory.ts';
import type { StaleTranslation } from '../pluscal/stale.ts';
import type { Translated } from '../pluscal/translate.ts';
import type { FileResolver } from '../resolver.ts';
import type { Identifier, Module, Span, Unit } from '../syntax/ast.ts';
import { parse } from '../syntax/parse.ts';
import type { ModuleSource } from './module-source.ts';

export interface LoadedModules {
  readonly root: Module | undefined;
  readonly source: ModuleSource;
  /** The text of each file that was read, for showing source positions. */
  readonly texts: ReadonlyMap<string, string>;
  /** The files whose PlusCal algorithm was translated in memory. */
  readonly translations: ReadonlyMap<string, Translated>;
  readonly stale: readonly StaleTranslation[];
  readonly javaOverrides: readonly JavaOverride[];
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Reads the specification at `path`. Nothing is thrown for bad text or missing files; see
 * `diagnostics`.
 */
export function loadModules(
  path: string,
  resolver: FileResolver,
  keepsTranslation = false,
): LoadedModules {
  const modules = new Map<string, Module>();
  const natives = new Map<string, NativeModule>(nativeModules);
  const texts = new Map<string, string>();
  const translations = new Map<string, Translated>();
  const diagnostics: Diagnostic[] = [];
  const wanted: { name: Identifier; from: string }[] = [];
  const files = new Map<string, ParsedFile>();

  const read = (file: string, span: Span, builtIn?: string): Module | undefined => {
    const text = builtIn ?? resolver.read(file);
    if (text === undefined) {
      diagnostics.push({ code: 'TLA200', message: `cannot read ${file}`, span });
      return undefined;
    }
    texts.set(file, text);
    const parsed = parseOnce(text, file, keepsTranslation);
    files.set(file, parsed);
    if (parsed.translated !== undefined) translations.set(file, parsed.translated);
    diagnostics.push(...parsed.diagnostics);
    const [first] = parsed.modules;
    if (first === undefined) return undefined;
    const expected = file.replace(/^.*[/\\]|\.tla$/g, '');
    if (first.name !== expected) {
      const message = `${file} should contain the module ${expected}, but it contains ${first.name}`;
      diagnostics.push({ code: 'TLA209', message, span: first.span });
    }
    for (const name of references(first)) wanted.push({ name, from: file });
    return first;
  };

  /**
   * Later versions of TLC also look for a missing module after the first module of a file. Its
   * syntax errors are reported now.
   */
  const behindFirst = (name: string, places: readonly string[]): Module | undefined => {
    const parsed = [...new Set(places)].flatMap((place) => files.get(place) ?? []);
    const found = parsed.flatMap((file) => file.modules.slice(1)).find((one) => one.name === name);
    if (found === undefined && !natives.has(name) && textOf(name) === undefined)
      diagnostics.push(...parsed.flatMap(({ ignored }) => ignored));
    return found;
  };

  const start: Span = { file: path, line: 1, column: 1, endLine: 1, endColumn: 1 };
  const root = read(path, start);
  for (let next = wanted.shift(); next !== undefined; next = wanted.shift()) {
    const { name, from } = next;
    if (modules.has(name.name) || coreModules.has(name.name)) continue;
    const found = resolver.find(name.name, from);
    const behind = found === undefined ? behindFirst(name.name, [from, path]) : undefined;
    if (behind !== undefined) {
      modules.set(name.name, behind);
      for (const further of references(behind)) wanted.push({ name: further, from });
      continue;
    }
    const builtIn = found === undefined ? textOf(name.name) : undefined;
    const file = builtIn === undefined ? found : `${name.name}.tla`;
    if (file === undefined || texts.has(file)) continue;
    const module = read(file, name.span, builtIn);
    if (module?.name === name.name) modules.set(name.name, module);
  }
  const stale = [...files.values()].flatMap((file) => file.stale ?? []);
  const source = { modules, natives };
  const javaOverrides = findJavaOverrides(root ? [root, ...modules.values()] : [], resolver);
  return { root, source, texts, translations, stale, javaOverrides, diagnostics };
}

/** The translations whose definitions the root module has under their own names. */
export function extendedTranslations({ root, source, translations }: LoadedModules): Translated[] {
  const modules = new Set([root]);
  for (const module of modules)
    for (const { name } of module?.extends ?? []) modules.add(source.modules.get(name));
  return [...modules].flatMap((module) => translations.get(module?.span.file ?? '') ?? []);
}

/** Caches syntax trees, because many configurations of one specification are loaded in a row. */
const cache = new Map<string, { readonly text: string; readonly parsed: ParsedFile }>();
const cacheMax = 64;

function parseOnce(text: string, file: string, keepsTranslation: boolean): ParsedFile {
  if (keepsTranslation && findAlgorithm(text) !== undefined) return parse(text, file);
  const known = cache.get(file);
  if (known?.text === text) return known.parsed;
  const parsed = parseWithPlusCal(text, file);
  cache.delete(file);
  cache.set(file, { text, parsed });
  for (const [oldest] of cache) {
    if (cache.size <= cacheMax) break;
    cache.delete(oldest);
  }
  return parsed;
}

/** The source of a module that is built in as TLA+ text. */
function textOf(name: string): string | undefined {
  return proofLibrary.get(name) ?? communityLibrary.get(name);
}

/** The modules that a module refers to, except those nested in it. */
export function references(module: Module): Identifier[] {
  const found: Identifier[] = [...module.extends];
  const nested = new Set<string>();
  const visit = (unit: Unit): void => {
    if (unit.kind === 'instance') found.push(unit.module);
    if (unit.kind === 'module') {
      nested.add(unit.name);
      found.push(...references(unit));
    } else found.push(...instancesIn(unit));
  };
  for (const unit of module.units) visit(unit);
  return found.filter(({ name }) => !nested.has(name));
}

const instances = new WeakMap<Unit, readonly Identifier[]>();

/** The modules of the named instances in a unit, including those in its LETs. */
function instancesIn(unit: Unit): readonly Identifier[] {
  const known = instances.get(unit);
  if (known !== undefined) return known;
  const found: Identifier[] = [];
  // Any node or list of the syntax tree. Only `kind` is read without a test.
  const nodes: Unit[] = [unit];
  for (const node of nodes) {
    if (node.kind === 'moduleDefinition') found.push(node.instance.module);
    for (const part of Object.values(node))
      if (typeof part === 'object' && part !== null && !('endColumn' in part)) nodes.push(part);
  }
  instances.set(unit, found);
  return found;
}

/**
 * The modules that are part of the language's tools: a file of the same name does not replace them.
 */
const coreModules: ReadonlySet<string> = new Set([
  'Naturals',
  'Integers',
  'Reals',
  'Sequences',
  'FiniteSets',
  'Bags',
  'TLC',
  'TLCExt',
  'Randomization',
  'Json',
]);
