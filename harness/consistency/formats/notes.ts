/**
 * Counts the parts of a history file that were skipped or reinterpreted, each kind at its first
 * line.
 */

export class Notes {
  readonly #kinds = new Map<
    string,
    { readonly line: number; readonly text: string; count: number }
  >();

  /** `text` is called only for the first line of a kind. */
  add(kind: string, line: number, text: () => string): void {
    const known = this.#kinds.get(kind);
    if (known !== undefined) known.count++;
    else if (this.#kinds.size < kindsMax) this.#kinds.set(kind, { line, text: text(), count: 1 });
  }

  list(): readonly { readonly line: number; readonly message: string }[] {
    return [...this.#kinds.values()].map(({ line, text, count }) => ({
      line,
      message: count > 1 ? `${text} (${count} times)` : text,
    }));
  }
}

const kindsMax = 20;
