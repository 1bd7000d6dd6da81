/**
 * A small test that takes the usual paths through a check, and runs none of the project's code. It
 * is run once before branches are counted (control/coverage.ts). V8 then compiles Lockstep's own
 * functions without counters, so that they stay fast.
 */
import { kv } from '../harness/consistency/objects/kv.ts';
import type { Options } from './options.ts';
import { client, unique } from './search/programs.ts';

interface Store {
  get(key: string): Promise<number | null>;
  put(key: string, value: number): Promise<void>;
}

export const warmUpTest: Options<Store> = {
  create(env) {
    const rows = new Map<string, number>();
    return env.wrap('store', {
      get: async (key: string) => rows.get(key) ?? null,
      put: async (key: string, value: number) => void rows.set(key, value),
    });
  },
  calls: { get: { key: client }, put: { key: client, value: unique } },
  object: kv,
  runs: 12,
};
