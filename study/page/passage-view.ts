/**
 * Source text on a page: one line, a passage (a definition of the specification or a function of
 * the code), and the diff of a changed passage.
 */
import { type Markup, markup } from '../../harness/lib/markup.ts';
import type { ChangedFunction, Line, Passage } from '../player/data.ts';
import { isSpecification } from '../player/edits.ts';
import { commonEnds } from '../player/patches.ts';
import { codeMarkup, type Language, proseMarkup, spaced } from './text.ts';

const languageOf = (file: string): Language => (isSpecification(file) ? 'tla' : 'ts');

/** The spaces and bullets at the start of a line of TLA+. */
const leadingBullets = /^(?:\s|\/\\|\\\/)*/;

/**
 * One line of source text. `kind` is its class in the style sheet, such as `added`. Each of `names`
 * becomes a button that opens its definition.
 *
 * When a long line wraps, its continuation must not look like a new line. A line of TypeScript
 * therefore continues to the right of its indentation (`--in`). A line of TLA+ wraps only on a
 * phone, and continues to the right of its bullets (`--hanging`), whose alignment has a meaning.
 */
export function lineView(
  { text, inks = [] }: Line,
  language: Language,
  kind = '',
  names?: readonly string[],
): Markup {
  const indentation = language === 'tla' ? 0 : text.search(/\S|$/);
  const hanging = language === 'tla' && `;--hanging:${leadingBullets.exec(text)?.[0].length}`;
  // The bar beside the line has a colour for each kind of state that the line changes, up to two.
  const [firstInk = 'none', secondInk = firstInk] = inks;
  const style = markup`--in:${indentation}${hanging};--a:var(--${firstInk});--b:var(--${secondInk})`;
  const code = codeMarkup(text.slice(indentation), language, names);
  return markup`<span class="line ${kind}" style="${style}" data-category="${inks.join(' ')}">${code}\n</span>`;
}

/** A block of source text that belongs to no file. */
export function codeView(text: string, language: Language): Markup {
  const lines = text.split('\n').map((line) => lineView({ text: line }, language));
  return markup`<pre class="${language}" tabindex="0"><span>${lines}</span></pre>`;
}

/** A link to a line of a file, in the Code view. */
export function whereView({ file, line }: Pick<Passage, 'file' | 'line'>): Markup {
  const fileName = file.replace(/^.*\//, '');
  return markup`<a class="where" href="#file=${encodeURIComponent(file)}&amp;line=${line}">${fileName}:${line}</a>`;
}

/** The box around the rendered `lines` of a passage, with the passage's comment below them. */
export function sectionView(title: string, passage: Passage, lines: readonly Markup[]): Markup {
  const { file, prose, name } = passage;
  const language = languageOf(file);
  const side = language === 'tla' ? 'Specification' : 'Code';
  const header = markup`<header><small>${side}</small>${whereView(passage)}<code>${spaced(title)}</code></header>`;
  const listing = markup`<pre class="${language}" tabindex="0" aria-label="${name}"><span>${lines}</span></pre>`;
  const comment = prose !== '' && markup`<p class="prose">${proseMarkup(prose)}</p>`;
  return markup`<section class="passage" data-file="${file}">${header}${listing}${comment}</section>`;
}

/** A longer passage is cut down to its first line and the lines around the marked line. */
const linesMax = 12;

/** A passage with one highlighted line. `marked` is the index of that line, or -1 for none. */
export function markedView(passage: Passage, marked: number): Markup {
  const { name, file, lines, names } = passage;
  const language = languageOf(file);
  const isShownWhole = marked < 0 || lines.length <= linesMax;
  const context = language === 'tla' ? 5 : 2;
  const isShown = (index: number): boolean =>
    isShownWhole || index === 0 || Math.abs(index - marked) <= context;
  const views = lines.flatMap((line, index) => {
    if (isShown(index)) return lineView(line, language, index === marked ? 'marked' : '', names);
    const startsGap = isShown(index - 1);
    return startsGap ? lineView({ text: '  …' }, language) : [];
  });
  return sectionView(name, passage, views);
}

/** A definition that the reader has opened below a line, by a click on its name. */
export function openedView({ file, lines, names }: Passage): Markup {
  const views = lines.map((line) => lineView(line, 'tla', '', names));
  return markup`<span class="opened" data-file="${file}">${views}</span>`;
}

/**
 * The lines of a diff, with at most `context` unchanged lines on each side of the change. The
 * unchanged lines keep their coloured bars if the `original` lines are given.
 */
export function diffLines(
  { file, before, after }: ChangedFunction,
  original: readonly Line[] = [],
  context = Number.POSITIVE_INFINITY,
): readonly Markup[] {
  const language = languageOf(file);
  const [changeStart, commonTail] = commonEnds(before, after);
  const changeEnd = before.length - commonTail;
  const unchanged = before.map((text, index) => lineView(original[index] ?? { text }, language));
  const removed = before.slice(changeStart, changeEnd);
  const added = after
    .slice(changeStart, after.length - commonTail)
    .filter((text) => text.trim() !== '');
  return [
    ...unchanged.slice(Math.max(0, changeStart - context), changeStart),
    ...removed.map((text) => lineView({ text }, language, 'removed')),
    ...added.map((text) => lineView({ text }, language, 'added')),
    ...unchanged.slice(changeEnd, changeEnd + context),
  ];
}

/** A change to the code or the specification, with one line of context on each side. */
export function diffView(changed: ChangedFunction): Markup {
  const { name, file, line, before, after } = changed;
  const [changeStart] = commonEnds(before, after);
  const where = whereView({ file, line: line + changeStart });
  const header = markup`<header><small>Changed</small>${where}<code>${name && `${name}()`}</code></header>`;
  const lines = diffLines(changed, [], 1);
  return markup`<section class="passage">${header}<pre class="${languageOf(file)}" tabindex="0" aria-label="${name}"><span>${lines}</span></pre></section>`;
}
