/**
 * A reader's edits of a protocol's files: what they affect, and how the specification and the code
 * refer to each other.
 */
import type { ConfigData, Patch, ProtocolData } from './data.ts';

export type Texts = ReadonlyMap<string, string>;

export interface Place {
  readonly file: string;
  /** From 1. */
  readonly line: number;
}

export const isSpecification = (file: string): boolean => /\.(tla|cfg)$/.test(file);

/** The patches of a link, if they fit the files. */
export function readPatches(json: unknown, texts: Texts): readonly Patch[] | undefined {
  const fits = ({ file, from, to, text }: Patch): boolean =>
    typeof text === 'string' &&
    [from, to].every(Number.isInteger) &&
    0 <= from &&
    from <= to &&
    to <= (texts.get(file)?.length ?? -1);
  const isValid = Array.isArray(json) && json.every((each) => each !== null && fits(each));
  // A second patch of a file would replace the one that the reader has reviewed.
  return isValid && new Set(json.map(({ file }) => file)).size === json.length ? json : undefined;
}

/**
 * The configurations that can show what these edits do, the default ones first, and otherwise the
 * smallest. Without edits, the first of all.
 */
export function affectedConfigs(
  { configs }: ProtocolData,
  texts: Texts,
  edited: readonly string[],
): readonly string[] {
  const direct = configs.filter(
    ({ name, path }) => edited.includes(path) && !name.includes('Replay'),
  );
  const isVariant = ({ path, root }: ConfigData): number =>
    Number(path.slice(0, -3) !== root.slice(0, -3));
  const small = configs
    .filter(({ states }) => states !== undefined)
    .sort((a, b) => isVariant(a) - isVariant(b) || (a.states ?? 0) - (b.states ?? 0));
  const using = small.filter(({ root }) =>
    edited.some((file) => modulesBelow(root, texts).has(file)),
  );
  const chosen = edited.length === 0 ? small.slice(0, 1) : [...direct, ...using];
  return [...new Set(chosen.map(({ name }) => name))];
}

function modulesBelow(root: string, texts: Texts): ReadonlySet<string> {
  const found = new Set([root]);
  for (const file of found) {
    const lists = texts.get(file)?.matchAll(/\b(?:EXTENDS|INSTANCE)\s+(\w+(?:\s*,\s*\w+)*)/g) ?? [];
    for (const name of [...lists].flatMap(([, names = '']) => names.split(/\s*,\s*/))) {
      const module = fileOfModule(name, texts);
      if (module !== undefined) found.add(module);
    }
  }
  return found;
}

export function fileOfModule(name: string, texts: Texts): string | undefined {
  return [...texts.keys()].find((file) => `/${file}`.endsWith(`/${name}.tla`));
}

function find(pattern: RegExp, files: readonly string[], texts: Texts): Place | undefined {
  for (const file of files) {
    const index = (texts.get(file) ?? '').split('\n').findIndex((line) => pattern.test(line));
    if (index >= 0) return { file, line: index + 1 };
  }
  return undefined;
}

/** The function of the action at this place, or the action of the function, by the `@spec` tags. */
export function otherSideOf({ file, line }: Place, texts: Texts): Place | undefined {
  const above = (texts.get(file) ?? '').split('\n').slice(0, line).reverse();
  const files = [...texts.keys()];
  if (isSpecification(file)) {
    const [, name] =
      /^(\w+)/.exec(above.find((each) => /^\w+(\(.*\))? *==/.test(each)) ?? '') ?? [];
    const code = files.filter((each) => !isSpecification(each));
    const module = /(\w*)\.\w+$/.exec(file)?.[1];
    const tagged = (prefix: string | undefined) =>
      find(new RegExp(`@spec ${prefix}!${name}\\b`), code, texts);
    return name === undefined ? undefined : (tagged(module) ?? tagged('\\w+'));
  }
  const nearest = above.find(
    (each, index) => /@spec /.test(each) || (index > 0 && each.startsWith('}')),
  );
  const [, module = '', name] = /@spec (\w+)!(\w+)/.exec(nearest ?? '') ?? [];
  const modules = [fileOfModule(module, texts) ?? '', ...files.filter(isSpecification)];
  return name === undefined
    ? undefined
    : find(new RegExp(`^${name}(\\(.*\\))? *==`), modules, texts);
}
