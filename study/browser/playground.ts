/**
 * The playground. The reader's draft is in the browser's storage. A specification from a link stays
 * apart from it, with its edits, until the reader keeps it, and is evaluated only on request.
 */
import { markup } from '../../harness/lib/markup.ts';
import {
  dataOf,
  emptySpecification,
  type Link,
  type LinkProblem,
  readShared,
  type SharedSpecification,
  writeShared,
} from '../player/shared-specification.ts';
import { readAddress, writeAddress } from './address.ts';
import { type Basis, isCurrent } from './basis.ts';
import { showChecks } from './checks.ts';
import { all, copyFrom, fill, onClick, one } from './dom.ts';
import { DraftEditor, type Drafts } from './draft-editor.ts';
import { Progress } from './lab-progress.ts';
import { LinkDraft } from './link-draft.ts';
import { forAddress, fromAddress } from './packed.ts';
import { ResultPanel } from './result-panel.ts';
import { presetPath, shownPath, showWalk } from './walker.ts';

const moduleFile = 'module.tla';
const configFile = 'configuration.cfg';
/** Browsers allow only about three changes of the URL per second for long. */
const addressDelayMillis = 350;

const linkNotice = ({ run }: Link) =>
  markup`<div class="banner consent"><p><b>This specification comes from a link.</b> Your own draft is unchanged, and what you edit here is kept only in this tab and its address.</p>${run && markup`<button type="button" class="primary" data-run>Show its run</button> `}<button type="button" data-keep>Make this my draft</button> <a class="button" href="#">Open my draft</a></div>`;
const problemNotices = {
  damaged: markup`<p class="banner lost">This link is incomplete or damaged, so the page shows your own draft.</p>`,
  newer: markup`<p class="banner lost">This link was made by a newer version of Lockstep, so the page shows your own draft. Open the link in a newer study site.</p>`,
};

export class Playground implements Drafts {
  readonly #stored = new Progress('playground');
  readonly #module: DraftEditor;
  readonly #config: DraftEditor;
  readonly #results: ResultPanel;
  /** Set while the page shows a link. */
  #linked: LinkDraft | undefined;
  /** The run in the link, and the texts with which it came. */
  #link: { readonly run: Link['run']; readonly basis: Basis } | undefined;
  /** Counts the changes of the URL, so that only the latest one takes effect. */
  #version = 0;
  #addressTimer: ReturnType<typeof setTimeout> | undefined;

  /** editor.js must be loaded. */
  constructor() {
    const options = { drafts: this, status: one('#stored'), onChange: () => this.#update() };
    this.#module = new DraftEditor(one('#module'), options);
    this.#config = new DraftEditor(one('#config'), options);
    this.#results = new ResultPanel(one('#results'), {
      textOf: (file) => this.#editorOf(file)?.text,
      markError: ({ file, line }) => this.#editorOf(file)?.editor.markError(line),
      goTo: ({ file, line }) => this.#editorOf(file)?.goTo(line),
    });
    one('#check').onclick = () => this.#run('check');
    one('#walk').onclick = () => this.#run('walk');
    one('#share').onclick = async () =>
      copyFrom(one('#share'), new URL(await this.#fragment(), location.href).href);
    one('#reset').onclick = () => void this.#replaceDraft(emptySpecification);
    onClick(one('#notice'), 'keep', () => void this.#replaceDraft(this.#shown));
    onClick(one('#notice'), 'run', () => this.#showLinkedRun());
    addEventListener('keydown', ({ key, ctrlKey, metaKey }) => {
      if (key === 'Enter' && (ctrlKey || metaKey)) this.#run('check');
    });
    addEventListener('hashchange', () => void this.follow());
  }

  draft(file: string): string | undefined {
    return (this.#linked ?? this.#stored).draft(file);
  }

  setDraft(file: string, text: string): void {
    (this.#linked ?? this.#stored).setDraft(file, text);
    this.#writeAddressSoon();
  }

  #writeAddressSoon(): void {
    const linked = this.#linked;
    if (linked === undefined) return;
    clearTimeout(this.#addressTimer);
    this.#addressTimer = setTimeout(async () => {
      const fragment = await this.#fragment();
      if (linked === this.#linked && linked.isCurrentEntry)
        history.replaceState(history.state, '', fragment);
    }, addressDelayMillis);
  }

  get #shown(): SharedSpecification {
    return { module: this.#module.text, config: this.#config.text };
  }

  /** A result names the two files after the module. */
  #editorOf(file: string): DraftEditor | undefined {
    const { root, path } = dataOf(this.#shown).configs[0] ?? {};
    if (file === moduleFile || file === root) return this.#module;
    return file === configFile || file === path ? this.#config : undefined;
  }

  get #linkedRun(): Link['run'] {
    const textOf = (file: string) => this.#editorOf(file)?.text;
    return isCurrent(this.#link?.basis, textOf) ? this.#link?.run : undefined;
  }

  #update(): void {
    this.#results.update();
    for (const button of all('[data-run]')) button.hidden = this.#linkedRun === undefined;
  }

  async #fragment(): Promise<string> {
    const { place, isCurrent } = this.#results;
    const shown = shownPath(place) ?? (place.querySelector('.stepper') ? 'check' : undefined);
    const run = isCurrent ? shown : this.#linkedRun;
    return writeAddress({ edit: await forAddress(writeShared({ ...this.#shown, run })) });
  }

  #showLinkedRun(): void {
    const run = this.#linkedRun;
    if (typeof run === 'object')
      presetPath(one('#results'), dataOf(this.#shown).configs[0]?.name ?? '', run);
    this.#run(run === 'check' ? 'check' : 'walk');
  }

  async follow(): Promise<void> {
    const version = ++this.#version;
    const { edit } = readAddress(location.hash);
    const link = edit === undefined ? undefined : await unpacked(edit);
    if (version !== this.#version) return;
    const shared = typeof link === 'object' ? link : undefined;
    this.#link = shared && { run: shared.run, basis: Object.fromEntries(filesOf(shared)) };
    this.#linked = this.#link && new LinkDraft(this.#link.basis);
    fill(
      one('#notice'),
      typeof link === 'string' ? problemNotices[link] : link && linkNotice(link),
    );
    one('#reset').hidden = shared !== undefined;
    one('#playground').classList.toggle('linked', shared !== undefined);
    one<HTMLFieldSetElement>('.tools').disabled = false;
    this.#module.open(moduleFile, emptySpecification.module);
    this.#config.open(configFile, emptySpecification.config);
    this.#results.clear();
    this.#update();
    if (!isCurrent(this.#link?.basis, (file) => this.draft(file))) this.#writeAddressSoon();
    document.body.dataset.shows = location.hash;
  }

  async #replaceDraft(wanted: SharedSpecification): Promise<void> {
    const empty = filesOf(emptySpecification);
    const files = [...filesOf(wanted)];
    const losesText = files.some(
      ([file, text]) => ![undefined, text, empty.get(file)].includes(this.#stored.draft(file)),
    );
    if (losesText && !confirm('Discard your draft?')) return;
    if (this.#linked) history.pushState(null, '', '#');
    await this.follow();
    // In the editors of the draft, this is an edit that the reader can undo.
    for (const [file, text] of files) this.#editorOf(file)?.editor.replace(text);
  }

  #run(what: 'check' | 'walk'): void {
    const data = dataOf(this.#shown);
    const config = data.configs[0]?.name ?? '';
    const results = this.#results.place;
    this.#results.begin([moduleFile, configFile]);
    for (const { editor } of [this.#module, this.#config]) editor.mark(undefined);
    const reveal = (): void => one('#outcome').scrollIntoView({ block: 'nearest' });
    const running =
      what === 'check'
        ? showChecks(results, data, { configs: [config] })
        : showWalk(results, data, config);
    reveal();
    // After a long search, the reader may be typing.
    void running.then(() => document.activeElement?.closest('.editor') || reveal());
  }
}

function filesOf({ module, config }: SharedSpecification): Map<string, string> {
  return new Map([
    [moduleFile, module],
    [configFile, config],
  ]);
}

async function unpacked(edit: string): Promise<Link | LinkProblem> {
  try {
    return readShared(JSON.parse(await fromAddress(edit)));
  } catch {
    return 'damaged';
  }
}
