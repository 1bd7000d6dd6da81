/** Chooses the adapter for the URL of a database. */
import { Refusal } from '../../services/databases/server.ts';
import { unsupportedIn } from '../../services/databases/servers.ts';
import type { Adapter } from './adapter.ts';
import { mongoAdapter } from './mongodb.ts';
import { mysqlAdapter } from './mysql.ts';
import { postgresAdapter } from './postgres.ts';

const adapters: Readonly<Record<string, (url: string) => Adapter>> = {
  postgres: postgresAdapter,
  postgresql: postgresAdapter,
  mysql: mysqlAdapter,
  mariadb: mysqlAdapter,
  mongodb: mongoAdapter,
};

/** Throws a Refusal, which never holds the URL, because that may have a password. */
export function adapterFor(url: string): Adapter {
  const scheme = /^([a-z][a-z\d+]*):/i.exec(url)?.[1]?.toLowerCase() ?? '';
  const [what, advice] = unsupportedIn(url) ?? [];
  if (what !== undefined) throw new Refusal(`${what} is not supported. ${advice}`);
  if (Object.hasOwn(adapters, scheme)) return adapters[scheme]!(url);
  const known = Object.keys(adapters).map((name) => `${name}://`);
  throw new Refusal(
    `${url.includes('://') ? `${scheme}:// is not supported` : 'the database is not a URL'}. ` +
      `It must begin with one of ${known.join(', ')}`,
  );
}
