/**
 * A crash inside `writeFileSync`, between the emptying of a file and the write. No step of the
 * scheduler falls there, so an earlier step dooms the host, which crashes at its next overwrite.
 */

/** What a crash needs of the process. */
interface Writer {
  readonly isAlive: boolean;
  exit: { readonly error: Error; readonly isSuccess: boolean } | undefined;
}

export class InterruptedWrites {
  /** The paths that the host has written with `writeFileSync`. */
  readonly #written = new Set<string>();
  /** Crashes the host, unless that has become impossible. */
  #crash: (() => void) | undefined;

  /** A file that was renamed after it was written is safe, and needs no such crash. */
  isPossible(exists: (path: string) => boolean): boolean {
    return this.#crash === undefined && [...this.#written].some(exists);
  }

  doom(crash: () => void): void {
    this.#crash = crash;
  }

  /**
   * `writeFileSync` has opened the file. After a crash this throws, because nothing else stops the
   * code that follows.
   */
  onOpen(process: Writer, path: string, hasEmptied: boolean): void {
    this.#written.add(path);
    const crash = this.#crash;
    if (!hasEmptied || crash === undefined) return;
    this.#crash = undefined;
    crash();
    if (process.isAlive) return;
    process.exit = { error: new Error('The host has crashed.'), isSuccess: false };
    throw process.exit.error;
  }
}
