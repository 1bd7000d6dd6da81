/**
 * Validates the keys of one history. The keys 1 and "1" may be meant as one key or two, and the
 * verdict depends on which, so mixing them is an error.
 */

export class Keys {
  readonly #met = new Map<string, unknown>();
  /** Jepsen counts keys from 0. Those that were met in order need no look-up. */
  readonly #numbers: boolean[] = [];

  /** Returns what is wrong with a key, or `undefined` if it is valid. */
  problem(key: unknown): string | undefined {
    if (typeof key !== 'string' && typeof key !== 'number')
      return `a key must be a string or a number, not ${JSON.stringify(key) ?? 'nothing'}`;
    if (typeof key === 'number' && this.#numbers[key] === true) return undefined;
    const name = String(key);
    const before = this.#met.get(name);
    if (before === undefined) this.#met.set(name, key);
    if (before === undefined && key === this.#numbers.length) this.#numbers.push(true);
    if (before === undefined || before === key) return undefined;
    return `its key is ${JSON.stringify(key)}, and ${JSON.stringify(before)} elsewhere: if they are the same key, write them the same way`;
  }
}
