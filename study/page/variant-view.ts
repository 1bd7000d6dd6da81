/**
 * What a switch really checks when it runs a prepared configuration: how that differs from the most
 * similar one that holds, and the definitions that it puts in place of others.
 */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { ConfigData, Passage } from '../player/data.ts';
import { definitionOf } from '../player/definitions.ts';
import type { Texts } from '../player/edits.ts';
import { lineView, whereView } from './passage-view.ts';

export interface Difference extends Pick<Passage, 'file' | 'line'> {
  readonly title: string;
  readonly lines: readonly { readonly text: string; readonly kind: '' | 'removed' | 'added' }[];
}

/**
 * The replaced definitions, and then the configuration itself. Empty if there is none of this name.
 */
export function variantOf(
  name: string,
  texts: Texts,
  configs: readonly ConfigData[],
): readonly Difference[] {
  const config = configs.find((each) => each.name === name);
  if (config === undefined || !texts.has(config.path)) return [];
  const own = settingsOf(config, texts);
  const distance = (other: ConfigData): number =>
    compared(settingsOf(other, texts), own).filter(({ kind }) => kind !== '').length;
  const [base] = configs
    .filter((other) => other !== config && other.root === config.root && other.states !== undefined)
    .sort((one, other) => distance(one) - distance(other));
  const before = base === undefined ? [] : settingsOf(base, texts);
  const added = own.filter((text) => !before.includes(text));
  const replaced = added.flatMap((text) =>
    [...text.matchAll(/(\w+) *<- *(?:\[\w+\] *)?(\w+)/g)].flatMap(([, old = '', other = '']) => {
      const [original, variant] = [old, other].map((each) => definitionIn(each, config, texts));
      if (variant === undefined) return [];
      const lines = compared(textsOf(original), textsOf(variant));
      return [
        { title: `${other} in place of ${old}`, file: variant.file, line: variant.line, lines },
      ];
    }),
  );
  const lines = [
    ...before
      .filter((text) => !own.includes(text))
      .map((text) => ({ text, kind: 'removed' }) as const),
    ...added.map((text) => ({ text, kind: 'added' }) as const),
  ];
  const title = base === undefined ? 'The configuration' : `The changes to ${base.name}`;
  return [...replaced, { title, file: config.path, line: 1, lines }];
}

/**
 * The lines that choose the system. Those that only list properties do not change its behaviour.
 */
function settingsOf({ path }: ConfigData, texts: Texts): readonly string[] {
  return (texts.get(path) ?? '')
    .split('\n')
    .map((line) => line.replace(/\\\*.*|^\s*CONSTANTS?\b/g, '').trim())
    .filter((line) => /=|<-|^(SPECIFICATION|INIT|NEXT)\b/.test(line));
}

/** A configuration can also replace a definition of a module that is only instantiated. */
function definitionIn(name: string, { root }: ConfigData, texts: Texts): Passage | undefined {
  const modules = [root, ...[...texts.keys()].filter((file) => file.endsWith('.tla'))];
  const found = modules.flatMap((file) => definitionOf(name, file, texts) ?? []);
  const isCertain =
    definitionOf(name, root, texts) || new Set(found.map(({ file }) => file)).size === 1;
  return isCertain ? found[0] : undefined;
}

function textsOf(passage: Passage | undefined): readonly string[] {
  return passage?.lines.map(({ text }) => text) ?? [];
}

/**
 * All lines of both texts in their order. A line of `after` that `before` has later on is common.
 */
function compared(before: readonly string[], after: readonly string[]): Difference['lines'] {
  const lines: Difference['lines'][number][] = [];
  const add = (kind: 'removed' | 'added', all: readonly string[]): void => {
    lines.push(...all.map((text) => ({ text, kind })));
  };
  let nextBefore = 0;
  let nextAfter = 0;
  for (const [index, text] of after.entries()) {
    const common = before.indexOf(text, nextBefore);
    if (common < 0) continue;
    add('removed', before.slice(nextBefore, common));
    add('added', after.slice(nextAfter, index));
    lines.push({ text, kind: '' });
    [nextBefore, nextAfter] = [common + 1, index + 1];
  }
  add('removed', before.slice(nextBefore));
  add('added', after.slice(nextAfter));
  return lines;
}

/** The page shows it while the switch is off. */
export function variantView(differences: readonly Difference[]): Markup {
  return markup`<div class="variant">${differences.map(
    (each) =>
      markup`<section class="passage"><header><small>Checked instead</small>${whereView(each)}${each.title}</header><pre class="tla" tabindex="0" aria-label="${each.title}"><span>${each.lines.map(
        ({ text, kind }) => lineView({ text }, 'tla', kind),
      )}</span></pre></section>`,
  )}</div>`;
}

/**
 * The same for a switch that edits the specification. `passage` is the definition that it changes.
 */
export function editOf(passage: Passage, guard: string, instead: string): Difference {
  const before = textsOf(passage);
  const after = before
    .join('\n')
    .replace(guard, () => instead)
    .split('\n');
  const { name: title, file, line } = passage;
  const lines = compared(before, after).filter(({ kind }) => kind !== '');
  return { title, file, line, lines };
}
