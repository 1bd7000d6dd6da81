/**
 * Everything that determines the states of a search, so that a checkpoint resumes only the same.
 */
import { basename } from 'node:path';
import type { CheckOptions, Host, Specification } from '../../harness/tla/api.ts';
import { digestOf, type Inputs } from './search-folder.ts';

const filePrefix = 'the file ';
const environmentName = 'the use of IOEnv';
const variablePrefix = 'the environment variable ';

export class SearchInputs {
  /** The services for the specification, which record what it reads. */
  readonly host: Partial<Host>;
  private readonly outer: Partial<Host>;
  private readonly fixed: ReadonlyMap<string, string>;
  private readonly texts: readonly string[];
  /** The names of the files and variables that were read, with their hashes once computed. */
  private readonly read = new Map<string, string>();
  private readsEnvironment = false;

  constructor(spec: Specification, config: string, options: CheckOptions) {
    const { host = {}, seed = 0, coverage = false, keepGoing = false } = options;
    this.outer = host;
    this.texts = [config, ...spec.texts.values()];
    const modules = [...spec.texts].map(([path, text]) => [basename(path), text] as const);
    this.fixed = new Map([
      ...modules.filter(([name]) => name.endsWith('.tla')),
      ['the configuration, with --const, --inv and --no-deadlock', config],
      ['--keep-translation', String(spec.translated.length)],
      ['--seed', String(seed)],
      ['--coverage', String(coverage)],
      ['--continue', String(keepGoing)],
    ]);
    this.host = {
      ...host,
      readFile: (path) => this.noted(path, host.readFile?.(path)),
      readBytes: (path) => this.noted(path, host.readBytes?.(path)),
      environment: () => {
        // Worker threads get the environment whether or not the specification reads it.
        this.readsEnvironment ||= this.texts.some((text) => text.includes('IOEnv'));
        return host.environment?.() ?? {};
      },
    };
  }

  current(): Inputs {
    // A specification gets the whole environment, of which much differs between two shells.
    const variables = this.readsEnvironment ? Object.keys(this.outer.environment?.() ?? {}) : [];
    const words = new Set(variables.length === 0 ? [] : this.texts.join(' ').match(/\w+/g));
    words.delete('_');
    const named = variables.filter((name) => words.has(name)).map((name) => variablePrefix + name);
    const others = [
      ...this.fixed.keys(),
      ...named,
      ...(this.readsEnvironment ? [environmentName] : []),
    ].map((name) => [name, this.digest(name)]);
    return Object.fromEntries([...this.read, ...others]);
  }

  /** The names of the inputs that differ from those of a checkpoint. The others stay inputs. */
  changedSince(saved: Inputs): readonly string[] {
    this.readsEnvironment ||= environmentName in saved;
    for (const [name, digest] of Object.entries(saved))
      if (name.startsWith(filePrefix)) this.read.set(name, digest);
    const names = new Set([...Object.keys(this.current()), ...Object.keys(saved)]);
    return [...names].filter((name) => saved[name] !== this.digest(name));
  }

  private noted<Content>(path: string, content: Content): Content {
    const name = filePrefix + path;
    if (!this.read.has(name)) this.read.set(name, this.digest(name));
    return content;
  }

  private digest(name: string): string {
    const content = name.startsWith(filePrefix)
      ? this.outer.readBytes?.(name.slice(filePrefix.length))
      : name.startsWith(variablePrefix)
        ? this.outer.environment?.()[name.slice(variablePrefix.length)]
        : this.fixed.get(name);
    return content === undefined ? 'absent' : digestOf(content);
  }
}
