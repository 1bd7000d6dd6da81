/**
 * Writes the study site. Its pages are quick to write, and readable at once. Each protocol then
 * gets two data scripts, which take seconds each and are kept while their sources are unchanged.
 * The files are static, work from disk or from any server, and load nothing external.
 */
import { createHash } from 'node:crypto';
import type { Model } from '../harness/conformance/model/model.ts';
import type { ProjectPaths } from '../harness/project-paths.ts';
import type { LabFolder } from '../scripts/new/lab-files.ts';
import { collectLab } from './collect/lab-data.ts';
import { collectBugs } from './collect/planted-bugs.ts';
import { collectProtocol } from './collect/protocol-data.ts';
import { readmeParts } from './collect/readme-parts.ts';
import { type Sources, sourcesOf } from './collect/sources.ts';
import { dataScript } from './data-script.ts';
import { type Entry, inBookOrder } from './page/book.ts';
import { frontPage, pathThrough } from './page/front-page.ts';
import { guidePages, ideaPage } from './page/guides.ts';
import { ideas } from './page/ideas.ts';
import { labOf, labPage } from './page/lab-page.ts';
import { type Rendered, renderReadme } from './page/markdown.ts';
import { type ProtocolPage, protocolPage } from './page/protocol-page.ts';
import { searchDocuments } from './page/search-index.ts';
import { textbookComment } from './page/textbook-view.ts';
import { lockData } from './page/tla-guide.ts';
import { slugOf } from './player/words.ts';

export interface StudyModel extends Model {
  readonly project: ProjectPaths;
}

/** A data script that a page needs. */
export interface ScriptJob {
  readonly part: 'data' | 'bugs';
  readonly file: string;
  /** A hash of its inputs. */
  readonly key: string;
  /** Scripts are built in this order, which begins with the front page's path. */
  readonly rank: number;
}

export interface SiteOptions<M extends StudyModel> {
  /** Identifies the code that builds and plays the data. */
  readonly version: string;
  /** The models in the table of guarantees. Without any, the site has no such page. */
  readonly compared: readonly M[];
  /** The model's guarantee in one line, if it has one. */
  readonly guaranteeOf: (model: M) => string | undefined;
  /** The model of a protocol's textbook version, which gets a page of its own. */
  readonly textbookOf: (model: M) => M | undefined;
  readonly labs: readonly LabFolder[];
  readonly write: (file: string, text: string) => void;
  /** The model's argument in a command line. */
  readonly wordOf: (model: M) => string;
}

export interface WrittenPage<M> {
  readonly model: M;
  /** The file name without its extension. */
  readonly name: string;
  readonly scripts: readonly ScriptJob[];
  readonly textbook?: WrittenPage<M> | undefined;
}

const reservedNames = [
  'index',
  'study',
  'search',
  'search-index',
  'editor',
  'tla',
  'playground',
  'guarantees',
];

/** Writes all pages, and returns those of the protocols, in the order of the models. */
export async function writePages<M extends StudyModel>(
  models: readonly M[],
  options: SiteOptions<M>,
): Promise<readonly WrittenPage<M>[]> {
  const { version, compared, guaranteeOf, write, wordOf } = options;
  const labs = options.labs.map(labOf);
  const taken = new Set([...reservedNames, ...[...ideas, ...labs].map(({ name }) => name)]);
  const protocols = models.map((model, index) => {
    // Model names are untrusted, and two models may share one.
    const slug = slugOf(model.name);
    const name = taken.has(slug) ? `${slug}-${index + 1}` : slug;
    taken.add(name);
    const sources = sourcesOf(model, model.project);
    const { title, promise } = readmeParts(sources.readme, model.name);
    const { topic, book = [] } = model;
    const entry: Entry = { name, title, promise, guarantee: guaranteeOf(model), topic, book };
    const textbookModel = options.textbookOf(model);
    const page = `${name}-textbook`;
    const textbook = textbookModel && !taken.has(page) ? { model: textbookModel, page } : undefined;
    if (textbook !== undefined) taken.add(page);
    return { model, sources, entry, textbook };
  });
  const entries = inBookOrder(protocols.map(({ entry }) => entry));
  const pages = new Set(entries.map(({ name }) => name));
  const documents = [];
  const lessons = new Map<string, Rendered>();
  const written: WrittenPage<M>[] = [];
  for (const { model, sources, entry, textbook } of protocols) {
    const { name } = entry;
    const { lesson, reference } = renderReadme(sources.readme, {
      ...sources,
      pages,
      model,
      textbook,
    });
    lessons.set(name, lesson);
    const own = labs.find(({ protocol }) => protocol === name);
    const lab = own ? `${own.name}.html` : labs[0] && 'index.html#labs';
    const page = { entry, entries, model, lesson, reference, lab, word: wordOf(model) };
    write(`${name}.html`, protocolPage({ ...page, textbook: textbook?.page }));
    const sections = [...lesson.sections, ...reference.sections.slice(1)];
    documents.push(...searchDocuments(entry, sections, sources.texts));
    written.push({
      model,
      name,
      scripts: scriptsOf(name, [version, ...inputsOf(model, sources)], page),
      textbook: textbook && writeTextbookPage(textbook, page, options),
    });
  }
  const guides = guidePages(
    new Set([...pages, 'playground', ...labs.map(({ name }) => name)]),
    compared,
  );
  const labPages = labs.map((lab) => labPage(lab, labs, pages));
  for (const lab of labs)
    write(`${lab.name}.js`, dataScript('data', version, await collectLab(lab)));
  for (const guide of [...guides, ...labPages, ...ideas.map((idea) => ideaPage(idea, lessons))]) {
    write(`${guide.name}.html`, guide.page);
    documents.push(...guide.documents);
  }
  write('tla.js', dataScript('data', version, lockData));
  write('search-index.js', dataScript('search', version, documents));
  write('index.html', frontPage(entries, { guides, labs }, lessons));
  return written;
}

/** Its first view is the listing of both files, for which the lesson has only a link. */
function writeTextbookPage<M extends StudyModel>(
  { model, page: name }: { readonly model: M; readonly page: string },
  protocol: ProtocolPage,
  { version, write, wordOf }: SiteOptions<M>,
): WrittenPage<M> {
  const sources = sourcesOf(model, model.project);
  const [comment = '<!-- textbook -->'] = textbookComment.exec(sources.readme) ?? [];
  const lead =
    'Each action of the specification stands beside its function. The properties that the model checker tests are marked.';
  const { lesson, reference } = renderReadme(`${lead}\n\n${comment}`, {
    ...sources,
    pages: new Set(),
  });
  const listing = { ...lesson, scenarios: protocol.lesson.scenarios };
  const page = {
    ...protocol,
    model,
    lesson: listing,
    reference,
    word: wordOf(model),
    ownName: name,
  };
  write(`${name}.html`, protocolPage(page));
  return { model, name, scripts: scriptsOf(name, [version, ...inputsOf(model, sources)], page) };
}

const inputsOf = ({ mutants }: Model, { readme, texts }: Sources) => [
  mutants.length,
  readme,
  [...texts],
];

function scriptsOf(
  name: string,
  inputs: unknown,
  { entry, entries }: ProtocolPage,
): readonly ScriptJob[] {
  const key = createHash('sha256').update(JSON.stringify(inputs)).digest('hex');
  const path = pathThrough(entries);
  const rank = path.includes(entry) ? path.indexOf(entry) : path.length;
  return [
    { part: 'data', file: `${name}.js`, key, rank },
    { part: 'bugs', file: `${name}.bugs.js`, key, rank },
  ];
}

/** The text of a data script. */
export async function scriptFor(model: StudyModel, { part, key }: ScriptJob): Promise<string> {
  const collect = part === 'data' ? collectProtocol : collectBugs;
  return dataScript(part, key, await collect(model, model.project));
}
