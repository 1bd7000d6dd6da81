/**
 * Watches the real connections that a test opens to PostgreSQL before it calls `env.database`,
 * as for a migration. They often take the code's own URL by mistake. Only their first message
 * is known, so one is stopped if the name of its database says that it is somebody's work.
 */
import { Socket } from 'node:net';
import type { Control } from '../../control/control.ts';
import { around } from '../../control/globals.ts';
import { show } from '../../data.ts';
import { isNamedForWork } from './ownership.ts';
import { startupOf } from './postgres-messages.ts';

/** Adds the names of the databases that were reached to `reached`. Returns a function that stops. */
export function watchEarlyConnections(control: Control, reached: Set<string>): () => void {
  return around(Socket.prototype, 'write', (original, socket: Socket, [bytes]) => {
    const startup = control.owner && Buffer.isBuffer(bytes) ? startupOf(bytes) : undefined;
    if (startup === undefined) return original();
    if (!isNamedForWork(startup.database)) {
      reached.add(startup.database);
      return original();
    }
    const text =
      `The test connects to the database ${show(startup.database)} without env.database. Its name is not that of a test database, ` +
      "so the connection was stopped. Give the code the test's URL. If that is the one, call env.database first, or connect before the check.";
    control.reportEscape({ type: 'database', text, isFatal: true });
    socket.destroy(new Error(text));
    return false;
  });
}
