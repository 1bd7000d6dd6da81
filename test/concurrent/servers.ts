/** Real database servers for a group of tests. */
import { beforeAll } from 'vitest';
import type { DatabaseOptions, Env, Options } from '../../concurrent/concurrent.ts';
import type { Database } from '../../scripts/dev/bench/databases.ts';
import { check, summary } from './support.ts';

/** The server of the current group. */
export let url = '';

export function serve(start: () => Promise<Database>): void {
  beforeAll(async () => {
    const database = await start();
    url = database.url;
    return database.close;
  });
}

export type Add = () => Promise<unknown>;

/** Two clients increment one counter. */
export async function count(
  database: DatabaseOptions,
  open: (env: Env) => Add | Promise<Add>,
  more: Partial<Options<{ add: Add }>> = {},
): Promise<string> {
  const create = (env: Env) =>
    env.database(url, database).then(async () => ({ add: await open(env) }));
  const object = class {
    n = 0;
    add = () => ++this.n;
  };
  return summary(
    await check({
      create,
      object,
      calls: { add: {} },
      clients: 2,
      callsMax: 1,
      runs: 15,
      shrink: false,
      ...more,
    }),
  );
}
