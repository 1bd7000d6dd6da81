/**
 * The Code view: the specification beside the code, both editable. Edits are kept in the URL. Edits
 * from a link are shown at once, but run only after the reader has agreed, and only in a worker.
 */
import { markup } from '../../harness/lib/markup.ts';
import { diffView } from '../page/passage-view.ts';
import type { CodeChange, Patch, ProtocolData } from '../player/data.ts';
import {
  affectedConfigs,
  isSpecification,
  otherSideOf,
  type Place,
  readPatches,
  type Texts,
} from '../player/edits.ts';
import { changedFunctionOf, patchBetween, patched } from '../player/patches.ts';
import { type Address, writeAddress } from './address.ts';
import { clearChecks, showChecks, showError } from './checks.ts';
import { all, copyFrom, fill, onClick, one } from './dom.ts';
import type { Editor } from './editor.ts';
import { forAddress, fromAddress } from './packed.ts';

interface Pane {
  readonly editor: Editor;
  readonly select: HTMLSelectElement;
}

export class Workbench {
  readonly #data: ProtocolData;
  readonly #original: Texts;
  readonly #panes: readonly Pane[];
  #texts: Map<string, string>;
  #address: Address = {};
  /** The edits come from a link, and the reader has not yet agreed to run them. */
  #isForeign = false;

  /** editor.js must be loaded. */
  constructor(data: ProtocolData) {
    this.#data = data;
    this.#original = new Map(data.texts);
    this.#texts = new Map(data.texts);
    this.#panes = all('.pane').map((pane, side) => this.#paneIn(pane, side === 0));
    const configs = data.configs.filter(({ name }) => !name.includes('Replay'));
    fill(
      one('#configs'),
      markup`<option value="">what the edits affect</option>${configs.map(({ name }) => markup`<option>${name}</option>`)}`,
    );
    one('#check').onclick = () => void this.#check();
    one('#reset').onclick = () => {
      this.#load([], false);
      void this.#store();
    };
    one('#share-edits').onclick = () => void copyFrom(one('#share-edits'), location.href);
    one('#view-code').onkeydown = ({ key, ctrlKey, metaKey }) => {
      if (key === 'Enter' && (ctrlKey || metaKey)) void this.#check();
    };
    onClick(one('#task'), 'agree', () => this.#load(this.#patches(), false));
    const first = data.functions[0] ?? { file: data.model, line: 1 };
    this.#open({ file: data.configs[0]?.root ?? '', line: 1 });
    this.#openBoth(first);
  }

  #paneIn(pane: HTMLElement, isLeft: boolean): Pane {
    const select = one<HTMLSelectElement>('select', pane);
    const files = [...this.#original.keys()].filter((file) => isSpecification(file) === isLeft);
    pane.hidden = files.length === 0;
    const folderOf = (file: string): string => file.replace(/[^/]*$/, '');
    fill(
      select,
      markup`${[...new Set(files.map(folderOf))].map(
        (folder) =>
          markup`<optgroup label="${folder}">${files
            .filter((file) => folderOf(file) === folder)
            .sort()
            .map(
              (file) => markup`<option value="${file}">${file.slice(folder.length)}</option>`,
            )}</optgroup>`,
      )}`,
    );
    select.onchange = () => this.#open({ file: select.value, line: 1 });
    const editor = globalThis.lockstepEditor.create(one('.editor', pane), {
      onChange: (text) => {
        this.#texts.set(select.value, text);
        this.#address = { ...this.#address, file: select.value, line: undefined };
        void this.#store();
      },
      onLine: (line) => this.#open(otherSideOf({ file: select.value, line }, this.#texts)),
    });
    return { editor, select };
  }

  async follow(address: Address): Promise<void> {
    const { file, line, edit } = address;
    // A link without edits keeps those that the reader has made.
    if (edit !== undefined && edit !== this.#address.edit) {
      const given = await this.#patchesIn(edit);
      this.#load(given ?? [], given !== undefined);
      if (given === undefined)
        fill(
          one('#task'),
          markup`<p class="banner lost">The edits in this link do not fit the files, so they are left out.</p>`,
        );
    }
    if (file !== undefined) {
      const [changed] = this.#changes([file]);
      this.#openBoth({ file, line: Number(line) || (changed?.line ?? 1) });
    }
    this.#address = address;
    await this.#store();
    document.body.dataset.shows = writeAddress(address);
  }

  async #patchesIn(edit: string): Promise<readonly Patch[] | undefined> {
    try {
      return readPatches(JSON.parse(await fromAddress(edit)), this.#original);
    } catch {
      return undefined;
    }
  }

  #load(patches: readonly Patch[], isForeign: boolean): void {
    this.#texts = new Map([...this.#original, ...patched(this.#original, patches)]);
    this.#isForeign = isForeign;
    one<HTMLButtonElement>('#check').disabled = isForeign;
    clearChecks(one('#results'));
    for (const { select } of this.#panes) this.#open({ file: select.value, line: 1 });
    const consent = markup`<div class="banner consent"><p><b>This link contains edits.</b> If you run them, they can do whatever a script on this page can. Read them first.</p>${this.#changes(this.#edited()).map(diffView)}<button type="button" data-agree>Allow these edits to run</button></div>`;
    fill(one('#task'), isForeign ? consent : undefined);
  }

  #open(place: Place | undefined): void {
    const text = place && this.#texts.get(place.file);
    const pane = this.#panes[isSpecification(place?.file ?? '') ? 0 : 1];
    if (place === undefined || text === undefined || pane === undefined) return;
    pane.select.value = place.file;
    pane.editor.open(place.file, text, place.line);
  }

  #openBoth(place: Place | undefined): void {
    this.#open(place && otherSideOf(place, this.#texts));
    this.#open(place);
  }

  #edited(): readonly string[] {
    return [...this.#texts.keys()].filter(
      (file) => this.#texts.get(file) !== this.#original.get(file),
    );
  }

  #versions(file: string): readonly [string, string] {
    return [this.#original.get(file) ?? '', this.#texts.get(file) ?? ''];
  }

  #patches(): readonly Patch[] {
    return this.#edited().map((file) => patchBetween(file, ...this.#versions(file)));
  }

  #changes(files: readonly string[]) {
    const edited = this.#edited().filter((file) => files.includes(file));
    return edited.map((file) =>
      changedFunctionOf(file, this.#versions(file), this.#data.functions),
    );
  }

  async #store(): Promise<void> {
    const text = JSON.stringify(this.#patches());
    const edit = text === '[]' ? undefined : await forAddress(text);
    if (text !== JSON.stringify(this.#patches())) return; // A later edit stores itself.
    this.#address = { view: 'code', ...this.#address, edit };
    if (!one('#view-code').hidden) history.replaceState(null, '', writeAddress(this.#address));
  }

  async #check(): Promise<void> {
    if (this.#isForeign) return;
    const data = this.#data;
    const edited = this.#edited();
    const results = one('#results');
    const chosen = one<HTMLSelectElement>('#configs').value;
    const configs = chosen === '' ? affectedConfigs(data, this.#texts, edited) : [chosen];
    let change: CodeChange | undefined;
    try {
      change = await this.#codeChange();
    } catch (error) {
      return showError(results, error as Error);
    }
    await showChecks(results, { ...data, texts: [...this.#texts] }, { configs, code: { change } });
  }

  /** Compiling does not run the code. Rejects on a syntax error. */
  async #codeChange(): Promise<CodeChange | undefined> {
    const modules = new Map(this.#data.modules);
    const files = this.#edited().filter((file) => !isSpecification(file));
    const patches: Patch[] = [];
    for (const file of files) {
      // The page's copy of the model has been stripped, and scenarios are stored as events.
      const compiled = file === this.#data.model ? undefined : modules.get(file);
      if (compiled === undefined)
        throw new Error(`${file} does not run in the page, so its edits cannot be checked here.`);
      patches.push(
        patchBetween(
          file,
          compiled,
          await globalThis.lockstepEditor.transpile(file, this.#texts.get(file) ?? ''),
        ),
      );
    }
    return files.length === 0 ? undefined : { patches, functions: this.#changes(files) };
  }
}
