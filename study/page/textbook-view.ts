/**
 * A protocol's textbook version, where a README has the comment `<!-- textbook -->`. The module and
 * the code are shown whole and in their own order, and each action is level with its function.
 */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { ConfigData, Passage } from '../player/data.ts';
import { definitionOf, taggedFunctionOf } from '../player/definitions.ts';
import type { Texts } from '../player/edits.ts';
import { lineView, whereView } from './passage-view.ts';

interface SourceLine {
  readonly file: string;
  /** From 1. */
  readonly line: number;
  readonly text: string;
  /** `comment` in a comment of several lines, and `marked` in a property that is checked. */
  readonly kind: '' | 'comment' | 'marked';
}

/** Lines of the module, and those of the code that stand beside them. */
export interface TextbookRow {
  readonly spec: readonly SourceLine[];
  readonly code: readonly SourceLine[];
}

export const textbookComment = /^<!-- textbook(?::[^>]*| )-->/m;

/** Undefined if a file is missing. The comment may name them: the module first, then the code. */
export function readTextbook(
  comment: string,
  texts: Texts,
  configs: readonly ConfigData[],
): readonly TextbookRow[] | undefined {
  const named = /^<!-- textbook:([^>]*)-->/.exec(comment)?.[1]?.match(/\S+/g);
  const paths = [...texts.keys()];
  const [module, ...sources] = named?.map((name) =>
    paths.find((path) => `/${path}`.endsWith(`/${name}`)),
  ) ?? [
    paths.find((path) => /(^|\/)Textbook\w*\.tla$/.test(path)),
    paths.find((path) => /^(?!models\/)(.*\/)?textbook\.ts$/.test(path)),
  ];
  const files = sources.filter((file) => file !== undefined);
  if (module === undefined || files.length === 0 || files.length < sources.length) return undefined;
  const spec = linesOf(module, texts, checkedProperties(module, texts, configs));
  const code = files.flatMap((file) => linesOf(file, texts, []));
  const ends = [...cutsOf(module, texts, { spec, code }), [spec.length, code.length] as const];
  return ends.map(([specEnd, codeEnd], index) => {
    const [specStart, codeStart] = ends[index - 1] ?? [0, 0];
    return { spec: spec.slice(specStart, specEnd), code: code.slice(codeStart, codeEnd) };
  });
}

/** The module's definitions that some configuration checks, except the type invariant. */
function checkedProperties(
  module: string,
  texts: Texts,
  configs: readonly ConfigData[],
): readonly Passage[] {
  const names = configs.flatMap(({ path }) => texts.get(path)?.match(/\w+(?:Inv|Prop)\b/g) ?? []);
  return [...new Set(names)]
    .flatMap((name) => definitionOf(name, module, texts) ?? [])
    .filter(({ file }) => file === module);
}

function linesOf(file: string, texts: Texts, marked: readonly Passage[]): readonly SourceLine[] {
  const comment = file.endsWith('.tla') ? /^\s*(\(\*|-{4}|={4})/ : /^\s*(\/\*|\*[ /]|\*$)/;
  return (texts.get(file) ?? '')
    .trimEnd()
    .split('\n')
    .map((text, index) => {
      const line = index + 1;
      const isMarked = marked.some(
        (each) => line >= each.line && line < each.line + each.lines.length,
      );
      return { file, line, text, kind: isMarked ? 'marked' : comment.test(text) ? 'comment' : '' };
    });
}

type Cut = readonly [spec: number, code: number];

/**
 * Where the rows begin: at the most actions that both sides have in the same order, and after the
 * last.
 */
function cutsOf(module: string, texts: Texts, { spec, code }: TextbookRow): readonly Cut[] {
  const name = module.replace(/^.*\/|\.tla$/g, '');
  const pairs = spec.flatMap(({ text }) => {
    const action = /^(\w+)(?:\([^=]*\))? *==/.exec(text)?.[1];
    if (action === undefined) return [];
    const left = spanOf(spec, definitionOf(action, module, texts));
    const right = spanOf(code, taggedFunctionOf(name, action, texts));
    return left && right ? [{ left, right }] : [];
  });
  const chains: (typeof pairs)[] = [];
  for (const pair of pairs) {
    const earlier = chains.filter((chain) => (chain.at(-1)?.right.to ?? 0) <= pair.right.from);
    chains.push([...longest(earlier), pair]);
  }
  const chain = longest(chains);
  const last = chain.at(-1);
  return [
    ...chain.map(({ left, right }): Cut => [left.from, right.from]),
    ...(last === undefined ? [] : [[last.left.to, last.right.to] as const]),
  ];
}

function longest<T>(lists: readonly (readonly T[])[]): readonly T[] {
  return lists.reduce((one, other) => (other.length > one.length ? other : one), []);
}

/** The indexes of a passage's lines, with the comment directly above it. */
function spanOf(
  lines: readonly SourceLine[],
  passage: Passage | undefined,
): { readonly from: number; readonly to: number } | undefined {
  const first = lines.findIndex(
    ({ file, line }) => file === passage?.file && line === passage.line,
  );
  if (passage === undefined || first < 0) return undefined;
  const isComment = ({ kind, text }: SourceLine): boolean =>
    kind === 'comment' || /^\s*(\\\*|\/\/)/.test(text);
  const from = lines.slice(0, first).findLastIndex((line) => !isComment(line)) + 1;
  return { from, to: first + passage.lines.length };
}

export function textbookView(rows: readonly TextbookRow[] | undefined, comment: string): Markup {
  if (rows === undefined)
    return markup`<p class="banner lost">This does not match the sources: <code>${comment}</code></p>`;
  return markup`<figure class="textbook">${rows.map(
    ({ spec, code }) => markup`${sideView(spec, 'tla')}${sideView(code, 'ts')}`,
  )}</figure>`;
}

function sideView(all: readonly SourceLine[], language: 'tla' | 'ts'): Markup {
  const title = language === 'tla' ? 'Specification' : 'Code';
  return markup`<div class="passage">${[...new Set(all.map(({ file }) => file))].map((file) => {
    const own = all.filter((each) => each.file === file);
    const isFilled = ({ text }: SourceLine): boolean => text !== '';
    const lines = own.slice(own.findIndex(isFilled), own.findLastIndex(isFilled) + 1);
    const [first] = lines;
    if (first === undefined) return undefined;
    const view = ({ text, kind }: SourceLine): Markup =>
      kind === 'comment' ? commentView(text, language) : lineView({ text }, language, kind);
    // On a wide screen a module keeps its lines, which all fit.
    const views = paragraphsOf(lines).map(({ joined, parts }) =>
      language === 'ts' || joined.text === parts[0]?.text
        ? view(joined)
        : markup`<span class="on-wide">${parts.map(view)}</span><span class="on-phone">${view(joined)}</span>`,
    );
    return markup`${first.line === 1 && markup`<header><small>${title}</small>${whereView(first)}</header>`}<pre class="${language}" tabindex="0" aria-label="${title}, line ${first.line}"><span>${views}</span></pre>`;
  })}</div>`;
}

interface Paragraph {
  readonly joined: SourceLine;
  readonly parts: readonly SourceLine[];
}

/** A line of prose in a comment: its indented mark, and its words. A tag or an item begins anew. */
const commentLine = /^(\s*(?:\(\*|\\\*|\/\/|\*) )(?![@-]| |\*\))(.+?)(?: *\*\))?$/;

/**
 * A column may be narrower than its lines. So the lines of each paragraph of a comment become one
 * line, which the browser wraps to fit. Any other line is a paragraph of its own.
 */
function paragraphsOf(lines: readonly SourceLine[]): readonly Paragraph[] {
  const paragraphs: Paragraph[] = [];
  for (const line of lines) {
    const [, mark, words] = commentLine.exec(line.text) ?? [];
    const last = paragraphs.at(-1);
    const [, lastMark, lastWords] = commentLine.exec(last?.joined.text ?? '') ?? [];
    const isContinued = last !== undefined && mark !== undefined && mark === lastMark;
    if (isContinued) paragraphs.pop();
    const end = line.text.endsWith('*)') ? ' *)' : '';
    const text = isContinued
      ? `${mark}${lastWords} ${words}${end}`
      : line.text.replace(/ +\*\)$/, end);
    paragraphs.push({
      joined: { ...line, text },
      parts: [...(isContinued ? last.parts : []), line],
    });
  }
  return paragraphs;
}

/** The style sheet indents a line of code, so that its continuation is indented too. */
function commentView(text: string, language: 'tla' | 'ts'): Markup {
  const shown = language === 'ts' ? text.trimStart() : text;
  return markup`<span class="line" style="--in:${text.length - shown.length}"><i class="comment">${shown}</i>\n</span>`;
}
