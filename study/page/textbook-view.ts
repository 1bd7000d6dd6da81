/**
 * A protocol's textbook version, where a README has the comment `<!-- textbook -->`. The module and
 * the code are shown whole and in their own order, and each action is level with its function.
 */
import { type Markup, markup } from '../../harness/lib/markup.ts';
import type { ConfigData, Passage } from '../player/data.ts';
import { definitionOf, taggedFunctionOf } from '../player/definitions.ts';
import type { Texts } from '../player/edits.ts';
import { lineView, whereView } from './passage-view.ts';
import type { Language } from './text.ts';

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

/** Undefined if a file is missing. */
export function readTextbook(
  comment: string,
  texts: Texts,
  configs: readonly ConfigData[],
): readonly TextbookRow[] | undefined {
  const [module, ...sources] = filesOf(comment, [...texts.keys()]);
  const codeFiles = sources.filter((file) => file !== undefined);
  const hasAllCode = codeFiles.length > 0 && codeFiles.length === sources.length;
  if (module === undefined || !hasAllCode) return undefined;
  const spec = linesOf(module, texts, checkedProperties(module, texts, configs));
  const code = codeFiles.flatMap((file) => linesOf(file, texts, []));
  const ends = [...cutsOf(module, texts, { spec, code }), [spec.length, code.length] as const];
  return ends.map(([specEnd, codeEnd], index) => {
    const [specStart, codeStart] = ends[index - 1] ?? [0, 0];
    return { spec: spec.slice(specStart, specEnd), code: code.slice(codeStart, codeEnd) };
  });
}

/**
 * The path of the module, and then the paths of the code, with `undefined` for a missing file. The
 * comment may name the files, as in `<!-- textbook: Lock.tla lock.ts -->`. Otherwise they are found
 * by their usual names.
 */
function filesOf(comment: string, paths: readonly string[]): readonly (string | undefined)[] {
  const names = /^<!-- textbook:([^>]*)-->/.exec(comment)?.[1]?.match(/\S+/g);
  if (names) return names.map((name) => paths.find((path) => `/${path}`.endsWith(`/${name}`)));
  return [
    paths.find((path) => /(^|\/)Textbook\w*\.tla$/.test(path)),
    // A file of this name in models/ is the model of the textbook version, and not its code.
    paths.find((path) => /^(?!models\/)(.*\/)?textbook\.ts$/.test(path)),
  ];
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
        (passage) => line >= passage.line && line < passage.line + passage.lines.length,
      );
      if (isMarked) return { file, line, text, kind: 'marked' };
      return { file, line, text, kind: comment.test(text) ? 'comment' : '' };
    });
}

/** A place at which a row begins: the index of a line on each side. */
type Cut = readonly [spec: number, code: number];

/** Indexes of lines. `to` is excluded. */
interface Span {
  readonly from: number;
  readonly to: number;
}

/** The lines of an action, and the lines of its function. */
interface Match {
  readonly spec: Span;
  readonly code: Span;
}

/** A row begins at each action that can stand beside its function, and after the last of them. */
function cutsOf(module: string, texts: Texts, whole: TextbookRow): readonly Cut[] {
  const matches = longestInOrder(matchesOf(module, texts, whole));
  const starts = matches.map(({ spec, code }): Cut => [spec.from, code.from]);
  const last = matches.at(-1);
  return last === undefined ? [] : [...starts, [last.spec.to, last.code.to]];
}

/** The actions that have a tagged function, in the order of the module. */
function matchesOf(module: string, texts: Texts, whole: TextbookRow): readonly Match[] {
  const moduleName = module.replace(/^.*\/|\.tla$/g, '');
  return whole.spec.flatMap(({ text }) => {
    const action = /^(\w+)(?:\([^=]*\))? *==/.exec(text)?.[1];
    if (action === undefined) return [];
    const spec = spanOf(whole.spec, definitionOf(action, module, texts));
    const code = spanOf(whole.code, taggedFunctionOf(moduleName, action, texts));
    return spec && code ? [{ spec, code }] : [];
  });
}

/**
 * Both sides keep their own order, so two matches that cross cannot both be level. This finds the
 * longest subsequence of matches whose functions are in the same order as their actions.
 */
function longestInOrder(matches: readonly Match[]): readonly Match[] {
  // For each match so far, this has the longest such subsequence that ends in that match.
  const chains: (readonly Match[])[] = [];
  for (const match of matches) {
    const extensible = chains.filter((chain) => (chain.at(-1)?.code.to ?? 0) <= match.code.from);
    chains.push([...longest(extensible), match]);
  }
  return longest(chains);
}

function longest<T>(lists: readonly (readonly T[])[]): readonly T[] {
  return lists.reduce((best, list) => (list.length > best.length ? list : best), []);
}

/** The indexes of a passage's lines, with the comment directly above it. */
function spanOf(lines: readonly SourceLine[], passage: Passage | undefined): Span | undefined {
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

/** One side of a row. The code of a row may come from several files, and each gets a listing. */
function sideView(lines: readonly SourceLine[], language: Language): Markup {
  const files = [...new Set(lines.map(({ file }) => file))];
  const listings = files.map((file) => {
    const linesOfFile = lines.filter((line) => line.file === file);
    return listingView(withoutBlankEnds(linesOfFile), language);
  });
  return markup`<div class="passage">${listings}</div>`;
}

function withoutBlankEnds(lines: readonly SourceLine[]): readonly SourceLine[] {
  const isFilled = ({ text }: SourceLine): boolean => text !== '';
  return lines.slice(lines.findIndex(isFilled), lines.findLastIndex(isFilled) + 1);
}

/** Only the listing that begins a file has a header. */
function listingView(lines: readonly SourceLine[], language: Language): Markup | undefined {
  const [first] = lines;
  if (first === undefined) return undefined;
  const title = language === 'tla' ? 'Specification' : 'Code';
  const header =
    first.line === 1 && markup`<header><small>${title}</small>${whereView(first)}</header>`;
  const paragraphs = paragraphsOf(lines).map((paragraph) => paragraphView(paragraph, language));
  return markup`${header}<pre class="${language}" tabindex="0" aria-label="${title}, line ${first.line}"><span>${paragraphs}</span></pre>`;
}

/** The lines of a module all fit on a wide screen, so only a phone shows its comments joined. */
function paragraphView({ joined, parts }: Paragraph, language: Language): Markup {
  const view = ({ text, kind }: SourceLine): Markup =>
    kind === 'comment' ? commentView(text, language) : lineView({ text }, language, kind);
  const isUnchanged = joined.text === parts[0]?.text;
  if (language === 'ts' || isUnchanged) return view(joined);
  return markup`<span class="on-wide">${parts.map(view)}</span><span class="on-phone">${view(joined)}</span>`;
}

interface Paragraph {
  /** The whole paragraph as one line. */
  readonly joined: SourceLine;
  /** Its lines, as the file has them. */
  readonly parts: readonly SourceLine[];
}

/**
 * Matches a line of prose in a comment. The groups are its indented comment mark, and its words.
 * A tag (`@spec`), a list item and an indented example do not match, so they keep their own lines.
 */
const commentLine = /^(\s*(?:\(\*|\\\*|\/\/|\*) )(?![@-]| |\*\))(.+?)(?: *\*\))?$/;

/**
 * A column may be narrower than its lines. So the lines of each paragraph of a comment become one
 * line, which the browser wraps to fit. Any other line is a paragraph of its own.
 */
function paragraphsOf(lines: readonly SourceLine[]): readonly Paragraph[] {
  const paragraphs: Paragraph[] = [];
  for (const line of lines) {
    const last = paragraphs.at(-1);
    const extended = last && continuedBy(last, line);
    if (extended !== undefined) paragraphs[paragraphs.length - 1] = extended;
    else paragraphs.push({ joined: withoutPadding(line), parts: [line] });
  }
  return paragraphs;
}

/** Undefined unless the paragraph and the line are both prose, behind the same comment mark. */
function continuedBy({ joined, parts }: Paragraph, line: SourceLine): Paragraph | undefined {
  const [, mark, words] = commentLine.exec(line.text) ?? [];
  const [, earlierMark, earlierWords] = commentLine.exec(joined.text) ?? [];
  if (mark === undefined || mark !== earlierMark) return undefined;
  const closingMark = line.text.endsWith('*)') ? ' *)' : '';
  const text = `${mark}${earlierWords} ${words}${closingMark}`;
  return { joined: { ...line, text }, parts: [...parts, line] };
}

/** A box comment of TLA+ pads each line with spaces, which would wrap in a narrow column. */
function withoutPadding(line: SourceLine): SourceLine {
  return { ...line, text: line.text.replace(/ +\*\)$/, ' *)') };
}

/** The style sheet indents a line of code, so that its continuation is indented too. */
function commentView(text: string, language: Language): Markup {
  const shown = language === 'ts' ? text.trimStart() : text;
  return markup`<span class="line" style="--in:${text.length - shown.length}"><i class="comment">${shown}</i>\n</span>`;
}
