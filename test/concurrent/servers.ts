/** Real database servers for a group of tests. */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, beforeEach, vi } from 'vitest';
import type { DatabaseOptions, Env, Options } from '../../concurrent/concurrent.ts';
import { adapterFor } from '../../concurrent/race/databases/adapters.ts';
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

/** The database guard keeps its notes in the cache folder. */
export function useEmptyCache(): void {
  beforeEach(() => {
    const cache = mkdtempSync(join(tmpdir(), 'lockstep-cache-'));
    vi.stubEnv('XDG_CACHE_HOME', cache);
    return () => {
      vi.unstubAllEnvs();
      rmSync(cache, { recursive: true });
    };
  });
}

/** What the wire of `lockstep race` sees while `use` connects to the URL that it gets. */
export async function throughWire(
  to: string,
  use: (url: string) => Promise<unknown>,
): Promise<readonly string[]> {
  const adapter = adapterFor(to);
  const { port } = new URL(to);
  const seen: string[] = [];
  const proxy = createServer((client) => {
    const wire = adapter.wire();
    const server = connect(Number(port), '127.0.0.1').on('error', () => {});
    let last: string | undefined;
    client.on('error', () => {}).on('close', () => server.destroy());
    client.on('data', (bytes) => {
      for (const one of wire.split(bytes)) {
        if (one.text !== undefined) last = `${one.mayWrite ? 'writes' : 'reads'} ${one.text}`;
        wire.sent(one);
        server.write(one.bytes);
      }
    });
    server.on('data', (bytes) => {
      for (const byte of bytes) wire.received(Buffer.of(byte));
      if (wire.isBusy || last === undefined) return;
      seen.push(`${last} -> ${wire.result}`);
      last = undefined;
    });
    server.pipe(client);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  await use(to.replace(port, String((proxy.address() as AddressInfo).port))).finally(() =>
    proxy.close(),
  );
  return seen;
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
