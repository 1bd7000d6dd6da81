/** The specification files that the page needs, under machine-independent paths. */
import { filesIn, locateConfig, pathFrom, rootModuleOf, textOf } from '../../harness/files.ts';
import type { Home } from '../../harness/home.ts';
import type { ProtocolData } from '../player/data.ts';

/** The modules that these configurations lead to. */
export function specificationTexts(
  { specs, libraries = [], root = '.' }: Home,
  configs: readonly string[],
): Pick<ProtocolData, 'texts' | 'roots'> {
  const nameIn = (path: string) => {
    const short = pathFrom(root, path);
    return short.startsWith('..') ? `lib/${short.split('/').at(-1)}` : short;
  };
  const modules = new Map(
    [specs, ...libraries]
      .flatMap((folder) => filesIn(folder, '.tla'))
      .reverse()
      .map((path) => [path.replace(/^.*[/\\]|\.tla$/g, ''), path]),
  );
  const texts = new Map<string, string>();
  const collect = (path: string): void => {
    const name = nameIn(path);
    if (texts.has(name)) return;
    const text = withoutBoxesAndFooter(textOf(path) ?? '');
    texts.set(name, text);
    for (const word of text.replace(/^\s*\\\*.*/gm, '').match(/\w+/g) ?? []) {
      const module = modules.get(word);
      if (module !== undefined) collect(module);
    }
  };
  const roots = [...new Set(configs)].flatMap((config) => {
    const path = `${specs}/${config}`;
    const module = rootModuleOf(path);
    if (module === undefined) return [];
    collect(module);
    texts.set(nameIn(path), withoutComments(textOf(locateConfig(path)) ?? ''));
    return [[config, nameIn(module)] as const];
  });
  return { texts: [...texts], roots };
}

/**
 * The page shows only actions and the line comments above them. Box comments become empty lines, so
 * that line numbers stay.
 */
function withoutBoxesAndFooter(module: string): string {
  const end = [...module.matchAll(/^={4,}/gm)].at(-1)?.index;
  const text = end === undefined ? module : `${module.slice(0, end)}====\n`;
  return text.replace(/^\(\*(?:(?!\(\*|\*\)).)*\*\)$/gm, '');
}

/** Only the model checker reads configurations on the page, so their comments are dropped. */
function withoutComments(config: string): string {
  return config.replace(/\\\*.*/g, '').replace(/\n\s*(?=\n)/g, '');
}
