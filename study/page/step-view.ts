/** The sources of one step: each action beside its function, and what they changed. */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { ChangeRow } from '../player/changes.ts';
import type { Category, ChangedFunction, Line, Passage } from '../player/data.ts';
import { isSpecification } from '../player/edits.ts';
import { commonEnds } from '../player/patches.ts';
import type { Frame, Pair, Verdict } from '../player/playback.ts';
import { codeMarkup, type Language, proseMarkup, wordsMarkup } from './text.ts';

export function sourcesView(frame: Frame): Markup {
  const { pairs } = frame;
  return markup`<div class="twice">${
    pairs.length === 0 ? stutterView(frame) : pairs.map((pair) => pairView(pair, frame))
  }</div>${changesView(frame)}`;
}

/** A stuttering step: many steps of the code change nothing that the specification models. */
function stutterView(frame: Frame): Markup | undefined {
  const { alone, isSpecificationOnly } = frame;
  if (isSpecificationOnly) return undefined;
  return markup`<section class="passage"><header><small>Specification</small></header><p class="none">A stuttering step: no variable of the specification changes.</p></section>${
    plantedView(frame, alone) ?? (alone && passageView(`${alone.name}()`, alone, 'ts', frame))
  }`;
}

/** A refused step shows the changed lines, also if they are not in the function of its action. */
function plantedView(frame: Frame, code: Passage | undefined): Markup | undefined {
  const isOwn = frame.planted.some(({ file, name }) => file === code?.file && name === code.name);
  return isOwn || !isRefused(frame) ? undefined : markup`<div>${frame.planted.map(diffView)}</div>`;
}

/** Whether the specification refuses this step of changed code. */
export function isRefused({ planted, verdicts }: Frame): boolean {
  return planted.length > 0 && verdicts.some(({ kind }) => kind === 'specification');
}

/** Long names may break where a word begins. */
export function spaced(name: string): Markup {
  const words = name.split(/(?<=[a-z])(?=[A-Z])/);
  return markup`${words.map((word, index) => (index === 0 ? word : markup`<wbr>${word}`))}`;
}

function pairView({ action, spec, code }: Pair, frame: Frame): Markup {
  const missing = (side: string, why: string) =>
    markup`<section class="passage"><header><small>${side}</small></header><p class="none">${why}</p></section>`;
  return markup`${spec ? passageView(action, spec, 'tla', frame) : missing('Specification', action)}${
    plantedView(frame, code) ??
    (code
      ? passageView(`${code.name}()`, code, 'ts', frame)
      : missing('Code', 'No single function implements this action.'))
  }`;
}

/** More changes than this are folded. */
const changesMax = 5;

export function changeList(all: ChangeRow['spec']): Markup {
  const lines = all.map((each) => markup`<div>${wordsMarkup(each)}</div>`);
  if (all.length <= changesMax + 1) return markup`${lines}`;
  return markup`${lines.slice(0, changesMax)}<details><summary>${all.length - changesMax} more</summary>${lines.slice(changesMax)}</details>`;
}

function changesView({ changes, isSpecificationOnly }: Frame): Markup | undefined {
  if (changes.length === 0) return undefined;
  const cell = (category: Category, words: ChangeRow['spec'], otherwise: string) =>
    markup`<td data-category="${category}">${
      words.length === 0 ? markup`<i class="nothing">${otherwise}</i>` : changeList(words)
    }</td>`;
  return markup`<table class="changes${isSpecificationOnly && ' single'}"><thead><tr><th scope="col">Changes<th scope="col">in the specification${!isSpecificationOnly && markup`<th scope="col">in the code`}</tr></thead><tbody>${changes.map(
    ({ category, spec, code }) =>
      markup`<tr class="${category}"><th scope="row">${category}</th>${cell(category, spec, 'not modelled')}${!isSpecificationOnly && cell(category, code, 'nothing')}</tr>`,
  )}</tbody></table>`;
}

function passageView(title: string, passage: Passage, language: Language, frame: Frame): Markup {
  const { file, name } = passage;
  const changed = frame.planted.find((each) => each.file === file && each.name === name);
  const isBad = (index: number) => frame.verdicts.some((each) => isFalse(passage, index, each));
  const lines =
    changed === undefined
      ? passage.lines.map((each, i) =>
          lineView(each, language, isBad(i) ? 'false' : '', passage.names),
        )
      : changedLines(changed, passage.lines);
  return sectionView(title, passage, lines);
}

const languageOf = (file: string): Language => (isSpecification(file) ? 'tla' : 'ts');

/** A longer passage is cut down to the lines around its marked one. */
const linesMax = 12;

/** `marked` is the index of a line, or -1. */
export function markedView(passage: Passage, marked: number): Markup {
  const { name, file, lines, names } = passage;
  const isKept = (i: number): boolean =>
    marked < 0 ||
    lines.length <= linesMax ||
    i === 0 ||
    Math.abs(i - marked) <= (isSpecification(file) ? 5 : 2);
  const views = lines.flatMap((line, i) => {
    if (isKept(i)) return lineView(line, languageOf(file), i === marked ? 'marked' : '', names);
    return isKept(i - 1) ? lineView({ text: '  …' }, languageOf(file)) : [];
  });
  return sectionView(name, passage, views);
}

/** A definition that has been opened below a line. */
export function openedView({ file, lines, names }: Passage): Markup {
  return markup`<span class="opened" data-file="${file}">${lines.map((line) => lineView(line, 'tla', '', names))}</span>`;
}

function sectionView(title: string, passage: Passage, lines: readonly Markup[]): Markup {
  const { file, prose, name } = passage;
  const language = languageOf(file);
  return markup`<section class="passage" data-file="${file}"><header><small>${language === 'tla' ? 'Specification' : 'Code'}</small>${whereView(passage)}<code>${spaced(title)}</code></header><pre class="${language}" tabindex="0" aria-label="${name}"><span>${lines}</span></pre>${
    prose !== '' && markup`<p class="prose">${proseMarkup(prose)}</p>`
  }</section>`;
}

export function whereView({ file, line }: Pick<Passage, 'file' | 'line'>): Markup {
  return markup`<a class="where" href="#file=${encodeURIComponent(file)}&amp;line=${line}">${file.replace(/^.*\//, '')}:${line}</a>`;
}

/** Whether the line is the false conjunct, or names the definition that contains it. */
function isFalse(passage: Passage, index: number, verdict: Verdict): boolean {
  if (verdict.at === undefined) return false;
  const { file, line, endLine, within } = verdict.at;
  const first = passage.line;
  if (passage.file === file && line >= first && line < first + passage.lines.length) {
    return first + index >= line && first + index <= endLine;
  }
  const text = passage.lines[index]?.text ?? '';
  return index > 0 && within !== undefined && new RegExp(`\\b${within}\\b`).test(text);
}

/**
 * A line of TypeScript wraps, indented past its own start. A line of TLA+ wraps only on a phone,
 * and past its bullets, because their alignment has a meaning.
 */
export function lineView(
  { text, inks = [] }: Line,
  language: Language,
  kind = '',
  names?: readonly string[],
): Markup {
  const depth = language === 'tla' ? 0 : text.search(/\S|$/);
  const hanging = language === 'tla' && `;--hanging:${/^(?:\s|\/\\|\\\/)*/.exec(text)?.[0].length}`;
  const [category = 'none', other = category] = inks;
  return markup`<span class="line ${kind}" style="--in:${depth}${hanging};--a:var(--${category});--b:var(--${other})" data-category="${inks.join(' ')}">${codeMarkup(text.slice(depth), language, names)}\n</span>`;
}

export function codeView(text: string, language: Language): Markup {
  const lines = text.split('\n').map((each) => lineView({ text: each }, language));
  return markup`<pre class="${language}" tabindex="0"><span>${lines}</span></pre>`;
}

/** A diff of a function, with at most `context` unchanged lines on each side. */
function changedLines(
  { file, before, after }: ChangedFunction,
  original: readonly Line[] = [],
  context = Number.POSITIVE_INFINITY,
): readonly Markup[] {
  const language = languageOf(file);
  const [head, tail] = commonEnds(before, after);
  const end = before.length - tail;
  const kept = before.map((text, i) => lineView(original[i] ?? { text }, language));
  const added = after.slice(head, after.length - tail).filter((text) => text.trim() !== '');
  return [
    ...kept.slice(Math.max(0, head - context), head),
    ...before.slice(head, end).map((text) => lineView({ text }, language, 'removed')),
    ...added.map((text) => lineView({ text }, language, 'added')),
    ...kept.slice(end, end + context),
  ];
}

/** A change to the code or the specification. */
export function diffView(changed: ChangedFunction): Markup {
  const { name, file, line, before, after } = changed;
  const [head] = commonEnds(before, after);
  return markup`<section class="passage"><header><small>Changed</small>${whereView({ file, line: line + head })}<code>${name && `${name}()`}</code></header><pre class="${languageOf(file)}" tabindex="0" aria-label="${name}"><span>${changedLines(changed, [], 1)}</span></pre></section>`;
}
