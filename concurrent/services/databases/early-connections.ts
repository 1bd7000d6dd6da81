/**
 * Watches the real connections that a test opens to a database before it calls `env.database`,
 * as for a migration. They often take the code's own URL by mistake. Only the name of their
 * database is known, so one is stopped if that says that it is somebody's work.
 */
import { Socket } from 'node:net';
import type { Control } from '../../control/control.ts';
import { around } from '../../control/globals.ts';
import { show } from '../../data.ts';
import { databaseOfCommand } from './mongodb-messages.ts';
import { databaseOfLogin } from './mysql-packets.ts';
import { isNamedForWork } from './ownership.ts';
import { startupOf } from './postgres-messages.ts';

const databaseOf = (bytes: Buffer): string | undefined =>
  startupOf(bytes)?.database ?? databaseOfLogin(bytes) ?? databaseOfCommand(bytes);

/**
 * Adds the names of the databases that were reached to `reached`. Returns a function that stops.
 */
export function watchEarlyConnections(control: Control, reached: Set<string>): () => void {
  return around(Socket.prototype, 'write', (original, socket: Socket, [bytes]) => {
    const database = control.owner && Buffer.isBuffer(bytes) ? databaseOf(bytes) : undefined;
    if (database === undefined) return original();
    if (!isNamedForWork(database)) {
      reached.add(database);
      return original();
    }
    const text =
      `The test connects to the database ${show(database)} without env.database. Its name is not that of a test database, ` +
      "so the connection was stopped. Give the code the test's URL. If that is the one, call env.database first, or connect before the check.";
    control.reportEscape({ type: 'database', text, reasonCode: 'other-data', isFatal: true });
    socket.destroy(new Error(text));
    return false;
  });
}
