/**
 * A protocol's textbook version, where a README has the comment `<!-- textbook -->`. The module and
 * the code are shown whole and in their own order, and each action is level with its function.
 */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { ConfigData, Passage } from '../player/data.ts';
import { definitionOf, taggedFunctionOf } from '../player/definitions.ts';
import type { Texts } from '../player/edits.ts';
import { lineView, whereView } from './step-view.ts';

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
    const views = (language === 'ts' ? withJoinedComments(lines) : lines).map(({ text, kind }) =>
      kind === 'comment' ? commentView(text) : lineView({ text }, language, kind),
    );
    return markup`${first.line === 1 && markup`<header><small>${title}</small>${whereView(first)}</header>`}<pre class="${language}" tabindex="0" aria-label="${title}, line ${first.line}"><span>${views}</span></pre>`;
  })}</div>`;
}

/**
 * The column of the code is narrower than its lines. So the lines of each paragraph of a comment
 * become one line, which the browser wraps to fit.
 */
function withJoinedComments(lines: readonly SourceLine[]): readonly SourceLine[] {
  const joined: SourceLine[] = [];
  for (const line of lines) {
    const last = joined.at(-1);
    const [, mark, rest] = /^\s*(\*|\/\/) (?![@-])(.+)/.exec(line.text) ?? [];
    const continues = mark !== undefined && last?.text.trimStart().startsWith(`${mark} `);
    if (last && continues) joined[joined.length - 1] = { ...last, text: `${last.text} ${rest}` };
    else joined.push(line);
  }
  return joined;
}

function commentView(text: string): Markup {
  const indent = /^ */.exec(text)?.[0].length;
  return markup`<span class="line" style="--in:${indent}"><i class="comment">${text}</i>\n</span>`;
}
