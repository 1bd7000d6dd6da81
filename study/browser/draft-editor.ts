/** An editor of stored drafts. It saves each change, and follows the changes of other tabs. */
import type { Editor } from './editor.ts';

export interface Drafts {
  /** False if the browser has refused a write. */
  readonly isStored: boolean;
  draft(file: string): string | undefined;
  setDraft(file: string, text: string): void;
}

export const storageStatus = ({ isStored }: Drafts): string =>
  isStored ? 'Saved' : 'This browser cannot save your draft';

export class DraftEditor {
  readonly editor: Editor;
  readonly #drafts: Drafts;
  readonly #status: HTMLElement;
  #file = '';
  #initial = '';
  #shown = '';

  /** editor.js must be loaded. `status` says whether the draft is saved. */
  constructor(parent: HTMLElement, drafts: Drafts, status: HTMLElement) {
    this.#drafts = drafts;
    this.#status = status;
    this.editor = globalThis.lockstepEditor.create(parent, {
      onChange: (text) => {
        // An edit of an outdated text would discard the other tab's draft.
        if (this.#followOtherTabs()) return;
        this.#shown = text;
        drafts.setDraft(this.#file, text);
        status.textContent = storageStatus(drafts);
      },
      onLine: () => {},
    });
    // A tab in the back-forward cache gets no storage events.
    for (const type of ['storage', 'pageshow'])
      addEventListener(type, () => this.#followOtherTabs());
  }

  get text(): string {
    return this.#shown;
  }

  get #stored(): string {
    return this.#drafts.draft(this.#file) ?? this.#initial;
  }

  /** Shows the draft of a file, or `initial` if there is none. */
  open(file: string, initial: string): void {
    this.#file = file;
    this.#initial = initial;
    this.#shown = this.#stored;
    this.editor.open(file, this.#shown, 1);
  }

  /** Returns whether another tab had changed the open draft. */
  #followOtherTabs(): boolean {
    if (this.#stored === this.#shown) return false;
    this.open(this.#file, this.#initial);
    this.#status.textContent = 'Changed in another tab';
    return true;
  }
}
