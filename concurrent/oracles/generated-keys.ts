/**
 * Learns which keys of an object are generated, as in a list of permissions by user id. The keys of
 * a field count as generated once two serial runs have had equally many, but different ones. The
 * keys that both runs had are still compared.
 */

/** All keys that occur in each field. */
export type KeysByField = ReadonlyMap<string, readonly string[]>;

export class GeneratedKeys {
  /** For each field with generated keys: its other keys. */
  readonly #fixed = new Map<string, ReadonlySet<string>>();

  has(field: string, key: string): boolean {
    return this.#fixed.get(field)?.has(key) === false;
  }

  /** Returns whether a further field was found. The fields below it then have new names. */
  learn(usual: KeysByField, repeated: KeysByField): boolean {
    const known = this.#fixed.size;
    for (const [field, keys] of usual) {
      const others = repeated.get(field);
      if (others?.length !== keys.length) continue;
      const again = new Set(others);
      if (keys.every((key) => again.has(key))) continue;
      this.#fixed.set(
        field,
        new Set(keys.filter((key) => again.has(key) && !this.has(field, key))),
      );
    }
    return this.#fixed.size > known;
  }
}
