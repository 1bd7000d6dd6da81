/** A read-through cache in front of a store. `Cache` has a race, and `FixedCache` does not. */

export interface Store {
  get(key: string): Promise<number | null>;
  put(key: string, value: number): Promise<void>;
}

/** Stands in for a database. */
export class MemoryStore implements Store {
  readonly #rows = new Map<string, number>();

  async get(key: string): Promise<number | null> {
    return this.#rows.get(key) ?? null;
  }

  async put(key: string, value: number): Promise<void> {
    this.#rows.set(key, value);
  }
}

/** The bug: a slow read fills the cache with the old value, after a write has invalidated it. */
export class Cache implements Store {
  readonly #entries = new Map<string, number | null>();
  readonly #store: Store;

  constructor(store: Store) {
    this.#store = store;
  }

  async get(key: string): Promise<number | null> {
    const cached = this.#entries.get(key);
    if (cached !== undefined) return cached;
    const value = await this.#store.get(key);
    this.#entries.set(key, value);
    return value;
  }

  async put(key: string, value: number): Promise<void> {
    await this.#store.put(key, value);
    this.#entries.delete(key);
  }
}

/** The fix: a read fills the cache only if no write overlapped with it. */
export class FixedCache implements Store {
  readonly #entries = new Map<string, number | null>();
  readonly #store: Store;
  #writesStarted = 0;
  #writesEnded = 0;

  constructor(store: Store) {
    this.#store = store;
  }

  async get(key: string): Promise<number | null> {
    const cached = this.#entries.get(key);
    if (cached !== undefined) return cached;
    const endedBefore = this.#writesEnded;
    const value = await this.#store.get(key);
    if (this.#writesStarted === endedBefore) this.#entries.set(key, value);
    return value;
  }

  async put(key: string, value: number): Promise<void> {
    this.#writesStarted++;
    this.#entries.delete(key);
    await this.#store.put(key, value);
    this.#writesEnded++;
  }
}
