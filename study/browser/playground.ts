/**
 * The playground. The reader's draft is in the browser's storage. A specification from a link stays
 * in the URL, with its edits, until the reader keeps it, and is evaluated only on request.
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
import { clearChecks, showChecks } from './checks.ts';
import { copyFrom, fill, onClick, one } from './dom.ts';
import { DraftEditor, type Drafts, storageStatus } from './draft-editor.ts';
import { Progress } from './lab-progress.ts';
import { forAddress, fromAddress } from './packed.ts';
import { presetPath, shownPath, showWalk } from './walker.ts';

const moduleFile = 'module.tla';
const configFile = 'configuration.cfg';

const linkNotice = ({ run }: Link) =>
  markup`<div class="banner consent"><p><b>This specification comes from a link.</b> Your own draft is unchanged, and what you edit here is kept only in the address.</p>${run && markup`<button type="button" class="primary" data-run>Show its run</button> `}<button type="button" data-keep>Make this my draft</button> <a class="button" href="#">Open my draft</a></div>`;
const problemNotices = {
  damaged: markup`<p class="banner lost">This link is incomplete or damaged, so the page shows your own draft.</p>`,
  newer: markup`<p class="banner lost">This link was made by a newer version of Lockstep, so the page shows your own draft. Open the link in a newer study site.</p>`,
};

export class Playground implements Drafts {
  readonly #stored = new Progress('playground');
  readonly #module: DraftEditor;
  readonly #config: DraftEditor;
  /** By file. Set while the page shows a link. */
  #linked: Map<string, string> | undefined;
  #linkedRun: Link['run'];
  /** Counts the changes of the URL and the edits, so that only the latest one takes effect. */
  #version = 0;

  /** editor.js must be loaded. */
  constructor() {
    this.#module = new DraftEditor(one('#module'), this, one('#stored'));
    this.#config = new DraftEditor(one('#config'), this, one('#stored'));
    one('#check').onclick = () => this.#run('check');
    one('#walk').onclick = () => this.#run('walk');
    one('#share').onclick = async () =>
      copyFrom(one('#share'), new URL(await this.#fragment(), location.href).href);
    one('#reset').onclick = () => this.#replaceDraft(emptySpecification);
    onClick(one('#notice'), 'keep', () => this.#replaceDraft(this.#shown));
    onClick(one('#notice'), 'run', () => this.#showLinkedRun());
    addEventListener('keydown', ({ key, ctrlKey, metaKey }) => {
      if (key === 'Enter' && (ctrlKey || metaKey)) this.#run('check');
    });
    addEventListener('hashchange', () => void this.follow());
  }

  get isStored(): boolean {
    return this.#linked !== undefined || this.#stored.isStored;
  }

  draft(file: string): string | undefined {
    return this.#linked ? this.#linked.get(file) : this.#stored.draft(file);
  }

  setDraft(file: string, text: string): void {
    if (this.#linked === undefined) return this.#stored.setDraft(file, text);
    this.#linked.set(file, text);
    const version = ++this.#version;
    void this.#fragment().then((fragment) => {
      if (version === this.#version) history.replaceState(null, '', fragment);
    });
  }

  get #shown(): SharedSpecification {
    return { module: this.#module.text, config: this.#config.text };
  }

  async #fragment(): Promise<string> {
    const results = one('#results');
    const isUnopened = this.#linked !== undefined && results.childElementCount === 0;
    const shown = shownPath(results) ?? (results.querySelector('.stepper') ? 'check' : undefined);
    const run = isUnopened ? this.#linkedRun : shown;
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
    this.#linked = shared && filesOf(shared);
    this.#linkedRun = shared?.run;
    fill(
      one('#notice'),
      typeof link === 'string' ? problemNotices[link] : link && linkNotice(link),
    );
    one('#reset').hidden = shared !== undefined;
    one('#playground').classList.toggle('linked', shared !== undefined);
    one<HTMLFieldSetElement>('.tools').disabled = false;
    this.#module.open(moduleFile, emptySpecification.module);
    this.#config.open(configFile, emptySpecification.config);
    clearChecks(one('#results'));
    document.body.dataset.shows = location.hash;
  }

  #replaceDraft(wanted: SharedSpecification): void {
    const empty = filesOf(emptySpecification);
    const files = [...filesOf(wanted)];
    const losesText = files.some(
      ([file, text]) => ![undefined, text, empty.get(file)].includes(this.#stored.draft(file)),
    );
    if (losesText && !confirm('Discard your draft?')) return;
    for (const [file, text] of files) this.#stored.setDraft(file, text);
    one('#stored').textContent = storageStatus(this.#stored);
    if (this.#linked) location.hash = '';
    else void this.follow();
  }

  #run(what: 'check' | 'walk'): void {
    const data = dataOf(this.#shown);
    const config = data.configs[0]?.name ?? '';
    const results = one('#results');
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
