/**
 * Validates the keys of one history. The keys 1 and "1" may be meant as one key or two, and the
 * verdict depends on which, so mixing them is an error.
 */

export class Keys {
  /** Each key as it was first written, by its text. */
  readonly #firstForms = new Map<string, unknown>();
  /**
   * Jepsen numbers its keys 0, 1, 2 and so on. Keys that appeared in that order are marked here, so
   * that checking them again needs no conversion to a string.
   */
  readonly #isValidNumber: boolean[] = [];

  /** Returns what is wrong with a key, or `undefined` if it is valid. */
  problem(key: unknown): string | undefined {
    if (typeof key !== 'string' && typeof key !== 'number')
      return `a key must be a string or a number, not ${JSON.stringify(key) ?? 'nothing'}`;
    if (typeof key === 'number' && this.#isValidNumber[key] === true) return undefined;
    const text = String(key);
    const firstForm = this.#firstForms.get(text);
    if (firstForm === undefined) {
      this.#firstForms.set(text, key);
      if (key === this.#isValidNumber.length) this.#isValidNumber.push(true);
      return undefined;
    }
    if (firstForm === key) return undefined;
    return `its key is ${JSON.stringify(key)}, and ${JSON.stringify(firstForm)} elsewhere: if they are the same key, write them the same way`;
  }
}
