/** The checks that keep a race from costing anybody's rows. */
import { setTimeout as sleep } from 'node:timers/promises';
import { hasOtherClient, Ownership } from '../services/databases/ownership.ts';
import { Refusal } from '../services/databases/server.ts';
import type { Adapter } from './databases/adapter.ts';
import type { Link } from './link.ts';
import type { DatabaseProxy } from './proxy.ts';

/** A server still lists a connection for a moment after its client has closed it. */
const closingMillis = 300;

const encrypted = 'a connection to the database is encrypted or compressed';

/** Throws a Refusal if the database looks like somebody's work. Returns whether it exists. */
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
    return true;
  } finally {
    server.close();
  }
}

/** A write that the proxy cannot hold back would be lost when the rows are put back. */
export async function requireNoBypass(adapter: Adapter, proxy: DatabaseProxy): Promise<void> {
  if ([...proxy.links].some(({ wire }) => wire.isOpaque)) throw new Refusal(encrypted);
  // A connection to another database must not hide another program's connection to this one.
  const mayBeConnected = ({ last, adapter: login }: Link): boolean =>
    (last?.statement.database ?? adapter.database) === adapter.database ||
    // A statement of MySQL may name another database than that of its connection.
    (login.name === 'MySQL' && login.database === adapter.database);
  const isBypassed = async (): Promise<boolean> => {
    const ports = await adapter.clientPorts();
    // Connections over a Unix socket have no ports, and can only be counted. One is the adapter's.
    return (
      ports.length > proxy.linksTo(adapter).filter(mayBeConnected).length + 1 ||
      hasOtherClient(adapter.address, ports)
    );
  };
  if ((await isBypassed()) && (await sleep(closingMillis).then(isBypassed)))
    throw new Refusal('another program is connected to the database, and its writes could be lost');
}
