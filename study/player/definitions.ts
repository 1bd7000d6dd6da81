/**
 * Finds definitions and functions by their layout, so that a page can show them before any parser
 * has loaded.
 */
import type { Passage } from './data.ts';
import { fileOfModule, type Texts } from './edits.ts';
import { proseAbove } from './passages.ts';

/** A name of TLA+, also one of an instance: `Send`, `LWW!Join`. Record fields do not match. */
export const namePattern = /(?<![.\w\\!])[A-Za-z]\w*(?:![A-Za-z]\w*)?\b(?! *\|->)/;

/**
 * The top-level definition that `name` means in this file: its own, or one of a module that it
 * extends.
 */
export function definitionOf(name: string, from: string, texts: Texts): Passage | undefined {
  const [first = '', inner] = name.split('!');
  if (inner !== undefined) {
    const instance = definitionOf(first, from, texts)
      ?.lines.map(({ text }) => text)
      .join(' ');
    const file = fileOfModule(/INSTANCE +(\w+)/.exec(instance ?? '')?.[1] ?? '', texts);
    return file === undefined ? undefined : definitionOf(inner, file, texts);
  }
  const pattern = new RegExp(`^${name}(?:\\([^=]*\\)|\\[[^=]*\\])? *==.*(?:\\n+ .*)*`, 'm');
  const files = new Set([from]);
  for (const file of files) {
    const text = texts.get(file) ?? '';
    const found = passageAt(pattern.exec(text), name, file);
    if (found) return { ...found, prose: proseAbove(text.split('\n'), found.line - 1) };
    for (const module of /^EXTENDS\s+(\w+(?:\s*,\s*\w+)*)/m.exec(text)?.[1]?.match(/\w+/g) ?? [])
      files.add(fileOfModule(module, texts) ?? from);
  }
  return undefined;
}

/** The passage with the names in it that can be opened. */
export function withNames(passage: Passage, texts: Texts): Passage {
  const used = passage.lines.flatMap(({ text }) => text.match(new RegExp(namePattern, 'g')) ?? []);
  const names = [...new Set(used)].filter(
    (name) => name !== passage.name && definitionOf(name, passage.file, texts),
  );
  return { ...passage, names };
}

/** A top-level function or constant of a file. `name` must be an identifier. */
export function functionOf(name: string, file: string, texts: Texts): Passage | undefined {
  const pattern = new RegExp(`^(?:export )?(?:function|const) ${name}\\b.*(?:\\n+[ )}>].*)*`, 'm');
  return passageAt(pattern.exec(texts.get(file) ?? ''), name, file);
}

/** The function that is tagged as this action. Both names must be identifiers. */
export function taggedFunctionOf(
  module: string,
  action: string,
  texts: Texts,
): Passage | undefined {
  const tag = new RegExp(
    `@spec ${module}!${action}\\b[^]*?\\*/\\s*(?:export )?(?:function|const) (\\w+)`,
  );
  for (const [file, text] of texts) {
    const name = tag.exec(text)?.[1];
    if (name !== undefined) return functionOf(name, file, texts);
  }
  return undefined;
}

function passageAt(match: RegExpExecArray | null, name: string, file: string): Passage | undefined {
  if (match === null) return undefined;
  const line = match.input.slice(0, match.index).split('\n').length;
  return { name, file, line, prose: '', lines: match[0].split('\n').map((text) => ({ text })) };
}
