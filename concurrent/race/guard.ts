/** The checks that keep a race from destroying rows which are not the suite's. */
import { setTimeout as sleep } from 'node:timers/promises';
import { hasOtherClient, Ownership } from '../services/databases/ownership.ts';
import { Refusal } from '../services/databases/server.ts';
import type { Adapter } from './databases/adapter.ts';
import type { Link } from './link.ts';
import type { DatabaseProxy } from './proxy.ts';

/**
 * The time that a foreign connection gets to go away. A health check stays only for a moment, and a
 * server lists a closed connection for a moment longer.
 */
const leavingMillis = 500;
const lookMillis = 5;

const encrypted = 'a connection to the database is encrypted or compressed';

/**
 * Throws a Refusal if the database seems to hold real data, or if a race could erase another
 * program's write unnoticed. Returns whether the database exists.
 */
export async function requireOwnDatabase(
  adapter: Adapter,
  isDisposable: boolean,
): Promise<boolean> {
  const server = await adapter.server();
  if (server === undefined) return false;
  try {
    await server.usage();
    await new Ownership(server)
      .guard(async () => {}, isDisposable)
      .catch((error: Error) => {
        const advice = /give env\.database the option disposable: true/;
        throw new Refusal(error.message.replace(advice, 'add --disposable'));
      });
  } finally {
    server.close();
  }
  const cause = isDisposable ? undefined : await adapter.missingCounts?.();
  if (cause === undefined) return true;
  throw new Refusal(
    `a race could erase another program's writes to the database ${adapter.database}. Lockstep cannot count them, because ${cause}, or add --disposable if the database's data can be lost`,
  );
}

/** Notes what the suite has left in an admitted database, so that the next run is admitted too. */
export async function noteLeftovers(adapter: Adapter): Promise<void> {
  const server = await adapter.server().catch(() => {});
  if (server !== undefined)
    await new Ownership(server).noteLeftovers().finally(() => server.close());
}

/** Describes a connection that can write past the proxy at this moment, if there is one. */
export async function findBypass(
  adapter: Adapter,
  proxy: DatabaseProxy,
): Promise<string | undefined> {
  if ([...proxy.links].some(({ wire }) => wire.isOpaque)) return encrypted;
  if (!(await hasForeignClient(adapter, proxy))) return undefined;
  return 'another program is connected to the database, and its writes could be lost';
}

/** Calls `look` until it returns true. It is told when a connection has had its time to go away. */
export async function whileLeaving(look: (isLast: boolean) => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + leavingMillis;
  while (!(await look(performance.now() > deadline))) await sleep(lookMillis);
}

/** Throws a Refusal if a connection that can write past the proxy stays open. */
export const requireNoBypass = (adapter: Adapter, proxy: DatabaseProxy): Promise<void> =>
  whileLeaving(async (isLast) => {
    const bypass = await findBypass(adapter, proxy);
    if (bypass !== undefined && isLast) throw new Refusal(bypass);
    return bypass === undefined;
  });

/** Whether the server may list this link among the connections to the database. */
function mayBeConnectedTo(database: string, { last, adapter: login }: Link): boolean {
  const mayUseIt = (last?.statement.database ?? database) === database;
  // A statement of MySQL may name another database than that of its connection.
  const hasLoggedInToIt = login.name === 'MySQL' && login.database === database;
  return mayUseIt || hasLoggedInToIt;
}

/** Whether the database has a connection that is neither the proxy's nor the adapter's. */
async function hasForeignClient(adapter: Adapter, proxy: DatabaseProxy): Promise<boolean> {
  const ports = await adapter.clientPorts();
  // Connections over a Unix socket have no ports, and can only be counted. Links to other databases
  // are left out, or they would hide another program's connection to this database.
  const links = proxy.linksTo(adapter).filter((link) => mayBeConnectedTo(adapter.database, link));
  // One more connection is the adapter's.
  const ownCount = links.length + 1;
  return ports.length > ownCount || hasOtherClient(adapter.address, ports);
}
