/** Chooses the adapter for the URL of a database. */
import { Refusal } from '../../services/databases/server.ts';
import type { Adapter } from './adapter.ts';
import { postgresAdapter } from './postgres.ts';

const adapters: Readonly<Record<string, (url: string) => Adapter>> = {
  postgres: postgresAdapter,
  postgresql: postgresAdapter,
};

/** Throws a Refusal, which never holds the URL, because that may have a password. */
export function adapterFor(url: string): Adapter {
  const scheme = /^([a-z][a-z\d+]*):/i.exec(url)?.[1]?.toLowerCase() ?? '';
  if (Object.hasOwn(adapters, scheme)) return adapters[scheme]!(url);
  if (/^(sqlite3?|file|libsql)$/.test(scheme) || /\.(db|sqlite3?)$|^:memory:$/.test(url))
    throw new Refusal(
      'SQLite is not supported: it runs inside the process, where no statement can be held back. ' +
        "If the application's settings can name a database server, run its tests on that.",
    );
  const known = Object.keys(adapters).map((name) => `${name}://`);
  throw new Refusal(
    `${url.includes('://') ? `${scheme}:// is not supported` : 'the database is not a URL'}. ` +
      `It must begin with one of ${known.join(', ')}`,
  );
}
