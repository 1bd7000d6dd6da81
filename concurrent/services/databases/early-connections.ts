/**
 * Watches the real connections that a test opens to a database before it calls `env.database`,
 * as for a migration. They often take the code's own URL by mistake. The guard has no login with
 * which to count the rows of such a database, so only a name that is made for tests admits it.
 */
import { Socket } from 'node:net';
import type { Control } from '../../control/control.ts';
import { around } from '../../control/globals.ts';
import { databasesOfCommand } from './mongodb-messages.ts';
import { loginIn } from './mysql-packets.ts';
import { databasesOfPacket } from './mysql-protocol.ts';
import { isNamedForTests, isNamedForWork } from './ownership.ts';
import { startupOf } from './postgres-messages.ts';
import { PostgresProtocol } from './postgres-protocol.ts';
import { otherDatabases } from './postgres-scope.ts';
import { anyDatabase, Backlog, showDatabase } from './server.ts';

/** Returns the databases that the next bytes of a connection use. */
type Follower = (bytes: Buffer) => readonly string[];

/** The beginning of a command of Redis, whose databases have no names. */
const redisCommand = /^\*\d+\r\n\$\d+\r\n[a-z]+\r\n/i;

function followPostgres(): Follower {
  const protocol = new PostgresProtocol();
  const backlog = new Backlog();
  return (bytes) => {
    backlog.add(bytes);
    const executions = protocol.split(backlog).flatMap((batch) => batch.executions);
    return executions.flatMap(({ sql }) => otherDatabases(sql));
  };
}

class EarlyConnections {
  /** The sockets that were connected during the check. */
  readonly opened = new WeakSet<Socket>();
  readonly #followers = new WeakMap<Socket, Follower>();

  /** Describes what these bytes would reach, unless that is the test's own. */
  foreignTarget(socket: Socket, bytes: Buffer): string | undefined {
    const isNew = this.opened.has(socket);
    if (isNew && redisCommand.test(bytes.toString('latin1', 0, 64))) return 'a Redis database';
    const databases = this.#databasesOf(socket, bytes);
    const isMongodb = !this.#followers.has(socket);
    // A client of MongoDB from before the check may be one that the test wraps as real.
    const isForeign = (name: string): boolean =>
      isMongodb && !isNew ? isNamedForWork(name) : !isNamedForTests(name, isMongodb);
    const foreign = databases.find(isForeign);
    return foreign === undefined ? undefined : showDatabase(foreign);
  }

  #databasesOf(socket: Socket, bytes: Buffer): readonly string[] {
    const follower = this.#followers.get(socket);
    if (follower !== undefined) return follower(bytes);
    const startup = startupOf(bytes);
    const login = startup ?? loginIn(bytes);
    if (login === undefined) return databasesOfCommand(bytes).filter((one) => one !== anyDatabase);
    this.#followers.set(socket, startup ? followPostgres() : databasesOfPacket);
    return login.database === undefined ? [] : [login.database];
  }
}

/** Returns the functions that stop watching. */
export function watchEarlyConnections(control: Control): readonly (() => void)[] {
  const connections = new EarlyConnections();
  const connect = around(Socket.prototype, 'connect', (original, socket: Socket) => {
    if (control.owner) connections.opened.add(socket);
    return original();
  });
  const write = around(Socket.prototype, 'write', (original, socket: Socket, [data]) => {
    const bytes = control.owner && (typeof data === 'string' ? Buffer.from(data) : data);
    const target = Buffer.isBuffer(bytes) ? connections.foreignTarget(socket, bytes) : undefined;
    if (target === undefined) return original();
    const text =
      `The test uses ${target} without env.database. No name says that this data is for tests, so the connection was stopped. ` +
      "Give the code the test's URL. If that is the one, call env.database first, or connect before the check.";
    control.reportEscape({ type: 'database', text, reasonCode: 'other-data', isFatal: true });
    socket.destroy(new Error(text));
    return false;
  });
  return [connect, write];
}
