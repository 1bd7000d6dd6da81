/**
 * Renders a README. Its diagrams become live runs, its charts get sliders, its `lockstep check`
 * commands get a button, and its links lead to the page's own files. The text is untrusted: HTML in
 * it stays text.
 */
import { posix } from 'node:path';
import { lexer, type MarkedToken, type Token, type Tokens } from 'marked';
import type { Model } from '../../harness/conformance/model/model.ts';
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { ConfigData } from '../player/data.ts';
import { readSequence } from '../player/sequence.ts';
import { sentence, slugsOf } from '../player/words.ts';
import { type Idea, ideas } from './ideas.ts';
import { pairView, readPair } from './pair-view.ts';
import { codeView } from './passage-view.ts';
import { sequenceView } from './sequence-view.ts';
import { stepperView } from './stepper-view.ts';
import { readTextbook, textbookComment, textbookView } from './textbook-view.ts';
import { variantOf, variantView } from './variant-view.ts';

export interface Surroundings {
  /** The folder of the text, in the project. */
  readonly folder: string;
  /** The names of the site's pages to which the text may link. */
  readonly pages: ReadonlySet<string>;
  readonly texts?: ReadonlyMap<string, string>;
  readonly configs?: readonly ConfigData[];
  readonly model?: Pick<Model, 'scenarios' | 'mutants' | 'lesson'>;
  /** The protocol's textbook version, and the name of its own page. */
  readonly textbook?:
    | { readonly model: Pick<Model, 'scenarios' | 'mutants'>; readonly page: string }
    | undefined;
  /** The ideas whose terms are still to be linked. Rendering removes each one that it links. */
  readonly unlinked?: Set<Idea> | undefined;
}

export interface Section {
  readonly id: string;
  readonly title: string;
  readonly text: string;
}

export interface Rendered {
  /** The first paragraph. */
  readonly lead: Markup | undefined;
  readonly body: Markup;
  /** The text before the first heading has an empty title. */
  readonly sections: readonly Section[];
  /** The scenarios that the diagrams show, by name. */
  readonly scenarios: readonly string[];
  /** The marked code blocks of the body, by name, for other pages to borrow. */
  readonly figures: ReadonlyMap<string, Markup>;
}

/** The comment above a code block: `<!-- scenario: name -->` or `<!-- textbook bug: name -->`. */
interface Marker {
  readonly kind: string;
  readonly name: string;
  readonly isTextbook: boolean;
}

const markerOf = (token: Token | undefined): Marker | undefined => {
  const [, version, kind, name = ''] =
    /^<!--\s*(textbook )?(scenario|bug|chart):\s*(.*?)\s*-->/.exec(token?.raw ?? '') ?? [];
  return kind === undefined ? undefined : { kind, name, isTextbook: version !== undefined };
};

/** A README's lesson ends at the heading `# Reference`. */
export function renderReadme(
  text: string,
  around: Surroundings,
): Readonly<Record<'lesson' | 'reference', Rendered>> {
  const all = lexer(text) as MarkedToken[];
  const found = all.findIndex(
    (each) => each.type === 'heading' && each.depth === 1 && each.text === 'Reference',
  );
  const end = found < 0 ? all.length : found;
  return {
    lesson: rendered(all.slice(0, end), { ...around, unlinked: new Set(ideas) }),
    reference: rendered(all.slice(end), around),
  };
}

export function renderMarkdown(text: string, around: Surroundings): Rendered {
  return rendered(lexer(text), around);
}

function rendered(given: readonly Token[], around: Surroundings): Rendered {
  const all = given.filter(({ type }) => type !== 'space') as MarkedToken[];
  const [first] = all;
  const tokens = first?.type === 'heading' && first.depth === 1 ? all.slice(1) : all;
  const lead = tokens[0]?.type === 'paragraph' ? tokens[0] : undefined;
  const sections = [{ id: '', title: '', text: '' }];
  for (const token of tokens) {
    const last = sections.at(-1) as (typeof sections)[number];
    if (token.type === 'heading')
      sections.push({ id: anchorOf(token.text), title: token.text, text: '' });
    else if (token.type !== 'code' && token.type !== 'html')
      last.text += ` ${token.raw.replace(/\]\([^)]*\)|[[*`|]|-{3,}/g, '').replace(/\s+/g, ' ')}`;
  }
  const markers = tokens.map(markerOf);
  const figures = tokens.flatMap((token, index) => {
    const marker = markers[index - 1];
    return marker && token.type === 'code'
      ? [[marker.name, codeBlock(token, marker, around)] as const]
      : [];
  });
  return {
    lead: lead && inline(lead.tokens, around),
    body: blocks(tokens.slice(lead ? 1 : 0), around),
    sections,
    scenarios: markers.flatMap((marker) => (marker?.kind === 'scenario' ? marker.name : [])),
    figures: new Map(figures),
  };
}

/** As on GitHub, so that links between READMEs keep working. */
function anchorOf(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');
}

function blocks(all: readonly Token[], around: Surroundings): Markup {
  const tokens = all.filter(({ type }) => type !== 'space') as MarkedToken[];
  return markup`${tokens.map((token, index) => {
    switch (token.type) {
      case 'heading': {
        const depth = Math.max(2, token.depth);
        return markup`<h${depth} id="s-${anchorOf(token.text)}">${inline(token.tokens, { ...around, unlinked: undefined })}</h${depth}>`;
      }
      case 'paragraph':
        return markup`<p>${inline(token.tokens, around)}</p>`;
      case 'code':
        return codeBlock(token, markerOf(tokens[index - 1]), around);
      case 'blockquote':
        return markup`<blockquote>${blocks(token.tokens, around)}</blockquote>`;
      case 'list': {
        const items = token.items.map((item) => markup`<li>${blocks(item.tokens, around)}</li>`);
        return token.ordered
          ? markup`<ol start="${token.start}">${items}</ol>`
          : markup`<ul>${items}</ul>`;
      }
      case 'table':
        return (
          (/^<!--\s*switches\s*-->/.test(tokens[index - 1]?.raw ?? '') &&
            switchesView(token, around)) ||
          tableView(token, around)
        );
      case 'html':
        return commentView(token.raw, around) ?? inline([token], around);
      case 'hr':
        return markup`<hr>`;
      case 'def':
        return undefined;
      default:
        return inline([token], around);
    }
  })}`;
}

/** The figure that a comment stands for, if any. */
function commentView(
  comment: string,
  { texts = new Map(), configs = [], textbook }: Surroundings,
): Markup | undefined {
  if (comment.startsWith('<!-- pair:')) return pairView(readPair(comment, texts, configs), comment);
  if (!textbookComment.test(comment)) return undefined;
  if (textbook !== undefined)
    return markup`<p class="ways"><a class="button" href="${textbook.page}.html">Read the whole textbook version, the specification beside the code</a></p>`;
  return textbookView(readTextbook(comment, texts, configs), comment);
}

function tableView({ header, rows }: Tokens.Table, around: Surroundings): Markup {
  const cell = ({ tokens, align, header: isHead }: Tokens.TableCell) => {
    const tag = isHead ? 'th' : 'td';
    return markup`<${tag}${align === 'right' && markup` class="number"`}>${inline(tokens, around)}</${tag}>`;
  };
  return markup`<div class="table" tabindex="0"><table><thead><tr>${header.map(cell)}</tr></thead><tbody>${rows.map(
    (row) => markup`<tr>${row.map(cell)}</tr>`,
  )}</tbody></table></div>`;
}

/**
 * The columns are a rule, what goes wrong without it, and the configuration that lacks it.
 * Undefined if a row names none.
 */
function switchesView({ header, rows }: Tokens.Table, around: Surroundings): Markup | undefined {
  const configs = rows.map((row) => configNamed(row[2]?.text.replaceAll('`', '') ?? '', around));
  if (configs.includes(undefined)) return undefined;
  const cells = (row: readonly Tokens.TableCell[]) =>
    row
      .slice(0, 2)
      .map(
        ({ tokens }) => markup`<span>${inline(tokens, { ...around, unlinked: undefined })}</span>`,
      );
  return markup`<figure class="switches"><header>${cells(header)}</header>${rows.map(
    (row, index) =>
      markup`<div class="rule"><label><input type="checkbox" role="switch" value="${configs[index]}" autocomplete="off" checked disabled>${cells(row)}</label>${variantView(variantOf(configs[index] ?? '', around.texts ?? new Map(), around.configs ?? []))}<div class="checks"></div></div>`,
  )}</figure>`;
}

const entities: Readonly<Record<string, string>> = {
  lt: '<',
  gt: '>',
  amp: '&',
  quot: '"',
  nbsp: '\u00a0',
};

function inline(tokens: readonly Token[], around: Surroundings): Markup {
  return markup`${(tokens as readonly MarkedToken[]).map((token) => {
    switch (token.type) {
      case 'strong':
      case 'em':
      case 'del':
        return markup`<${token.type}>${inline(token.tokens, around)}</${token.type}>`;
      case 'codespan':
        return codeSpan(token.text, around);
      case 'link': {
        const href = hrefOf(token.href, around);
        const text = inline(token.tokens, { ...around, configs: [], unlinked: undefined });
        return href === undefined ? text : markup`<a href="${href}">${text}</a>`;
      }
      case 'br':
        return markup`<br>`;
      case 'html':
        return token.raw.replace(/<!--[\s\S]*?-->/g, '');
      case 'text':
        if (token.tokens !== undefined) return inline(token.tokens, around);
        return withTerms(
          token.text.replace(/&(lt|gt|amp|quot|nbsp);/g, (_, name: string) => entities[name] ?? ''),
          around,
        );
      default:
        return 'text' in token ? token.text : token.raw;
    }
  })}`;
}

function withTerms(text: string, around: Surroundings): Markup | string {
  for (const idea of around.unlinked ?? []) {
    const { 0: term, index = 0 } = idea.term.exec(text) ?? {};
    if (term === undefined) continue;
    around.unlinked?.delete(idea);
    return markup`${withTerms(text.slice(0, index), around)}<a class="term" href="${idea.name}.html" title="${idea.title}: ${idea.question}">${term}</a>${withTerms(text.slice(index + term.length), around)}`;
  }
  return text;
}

/** The configuration of this name, which may have the short form `...BrokenLate`. */
function configNamed(text: string, { configs = [] }: Surroundings): string | undefined {
  const wanted = `${text.replace(/\.cfg$/, '')}.cfg`;
  const fitting = configs.filter(({ name }) =>
    /^\.\.\.\w/.test(wanted) ? name.endsWith(wanted.slice(3)) : name === wanted,
  );
  return fitting.length === 1 ? fitting[0]?.name : undefined;
}

/** The name of a configuration links to its result. */
function codeSpan(text: string, around: Surroundings): Markup {
  const name = configNamed(text, around);
  const code = markup`<code>${text}</code>`;
  // Replay configurations have no bounds, so they cannot be searched.
  if (name === undefined || /Replay|Refine/.test(name)) return code;
  return markup`<a href="#check=${encodeURIComponent(name)}" title="Run the model checker">${code}</a>`;
}

/** Undefined if the site has nothing to show for the link. */
function hrefOf(href: string, { folder, pages, texts }: Surroundings): string | undefined {
  if (/^https?:\/\//i.test(href)) return href;
  const [file = '', anchor] = href.split('#');
  const section = anchor === undefined ? '' : `#s-${encodeURIComponent(anchor)}`;
  if (file === '') return section;
  if (file.endsWith('.html') && pages.has(file.slice(0, -5))) return href;
  const path = posix.join(folder, file);
  if (texts?.has(path)) return `#file=${encodeURIComponent(path)}`;
  const [, name = ''] = /(?:^|\/)specs\/([^/]+)(?:\/|\/README\.md)?$/.exec(path) ?? [];
  if (pages.has(name)) return `${name}.html${section}`;
  const [, owner = ''] = /^(?:specs|impl|models)\/([^/]+)\/.*\.(?:tla|ts)$/.exec(path) ?? [];
  return pages.has(owner) ? `${owner}.html#file=${encodeURIComponent(path)}` : undefined;
}

function codeBlock(
  { text, lang }: Tokens.Code,
  marker: Marker | undefined,
  around: Surroundings,
): Markup {
  const sequence = lang === 'mermaid' ? readSequence(text) : undefined;
  if (sequence !== undefined) {
    const textbook = marker?.isTextbook ? around.textbook : undefined;
    const head = figureHead(marker, textbook ?? around);
    if (head === undefined) return markup`<figure class="still">${sequenceView(sequence)}</figure>`;
    return markup`<figure class="run" data-${marker?.kind}="${marker?.name}"${textbook && markup` data-page="${textbook.page}"`} data-sequence="${JSON.stringify(sequence)}">${head}${stepperView(sequenceView(sequence))}</figure>`;
  }
  if (lang === 'tla' || lang === 'ts')
    return markup`<div class="passage">${codeView(text, lang)}</div>`;
  const plain = markup`<pre class="plain" tabindex="0">${text}</pre>`;
  if (
    marker?.kind === 'chart' &&
    around.model?.lesson?.charts?.some(({ name }) => name === marker.name)
  )
    return markup`<figure class="chart" data-chart="${marker.name}">${plain}</figure>`;
  const configs = checkedBy(text, around.configs ?? []);
  if (configs.length === 0) return plain;
  return markup`<figure class="command" data-configs="${configs.join(' ')}"><div>${plain}<button type="button" class="primary" disabled>Run</button></div><div class="checks"></div></figure>`;
}

/** Undefined if the marker names no run of the model. */
function figureHead(
  marker: Marker | undefined,
  { model, page }: Partial<NonNullable<Surroundings['textbook']>>,
): Markup | undefined {
  const { scenarios = [], mutants = [] } = model ?? {};
  const all = marker?.kind === 'bug' ? mutants : scenarios;
  const index = all.findIndex(({ name }) => name === marker?.name);
  if (marker === undefined || index < 0) return undefined;
  const title = sentence(marker.name);
  if (marker.kind !== 'bug')
    return markup`<figcaption><b>${title}</b><a class="explore" hidden>Explore this run</a></figcaption>`;
  const slug = slugsOf(mutants.map(({ name }) => name))[index];
  const isNaive = /^the naive design/i.test(mutants[index]?.source ?? '');
  return markup`<figcaption class="bug" id="s-${page && 'textbook-'}bug-${slug}"><b><small>${isNaive ? 'Without the protocol' : 'Planted bug'}</small> ${title}</b><a href="${page && `${page}.html`}#bug=${slug}">See the change</a></figcaption>`;
}

/** The configurations that the `lockstep check` commands in a block search. */
function checkedBy(text: string, configs: readonly ConfigData[]): readonly string[] {
  const commands = [...text.replace(/\\\n/g, ' ').matchAll(/\blockstep (?:check|tlc) (.*)/g)];
  return commands.flatMap(([, words = '']) => {
    const [, stem] = /([\w-]+)\.cfg\b/.exec(words) ?? /([\w-]+)\.tla\b/.exec(words) ?? [];
    const wanted = configs.filter(({ name, states }) =>
      stem ? name === `${stem}.cfg` : states !== undefined,
    );
    return wanted.map(({ name }) => name);
  });
}
