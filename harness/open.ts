/** Loads a specification from files, for model checking. */
import { fileResolver, grammarFiles, locateConfig, locateModule, readSource } from './files.ts';
import { loadSpecification, type Specification } from './tla/specification.ts';
import { loadGrammar } from './tla/syntax/grammar.ts';

export interface OpenOptions {
  /** The .cfg file; default: the one beside the specification, with its name. */
  readonly config?: string;
  /** Further folders in which modules are searched for. */
  readonly libraries?: readonly string[];
}

/**
 * Loads a TLA+ module with its configuration, for `check`.
 *
 * @param path The root module, such as `specs/Lamp.tla`.
 * @param options The configuration file and the library folders.
 * @throws ProjectFileError if a file is missing or unreadable.
 * @throws DiagnosticError with all errors in the modules and the configuration.
 * @example
 * const specification = await openSpecification('specs/Lamp.tla');
 * console.log(describeOutcome(specification, check(specification)));
 */
export async function openSpecification(
  path: string,
  options: OpenOptions = {},
): Promise<Specification> {
  const { config = path.replace(/\.tla$/, '.cfg'), libraries = [] } = options;
  await loadGrammar(grammarFiles);
  const specPath = locateModule(path);
  readSource(specPath);
  const file = locateConfig(config);
  const text = readSource(file);
  const resolver = fileResolver(libraries);
  return loadSpecification({ resolver, specPath, config: { text, file } });
}
