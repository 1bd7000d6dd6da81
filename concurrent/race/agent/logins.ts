/**
 * Tells whether a socket belongs to a database driver, and how that driver logs in. The clients of
 * pg, mysql, mysql2 and mongodb are event emitters, so they are found without a hook in a module
 * loader, and therefore also inside Jest and Vitest.
 */
import EventEmitter from 'node:events';
import { Stream } from 'node:stream';
import { isLoopback } from '../../services/network.ts';
import type { Scheme } from '../protocol.ts';
import type { ConnectOptions } from './outside-calls.ts';
import { patch } from './work.ts';

// biome-ignore lint/suspicious/noExplicitAny: these are the private fields of several drivers.
type Client = any;

export interface Login {
  readonly scheme: Scheme;
  /** The server, the user, the password and the first database of the connection. */
  readonly url: string;
  readonly isEncrypted: boolean;
}

/**
 * The number of new emitters that may wait to be examined. An emitter is seen in its constructor,
 * when it has no fields yet, so it must be examined later.
 */
const unexaminedMax = 100;
const defaultPorts: Readonly<Record<Scheme, number>> = {
  postgres: 5432,
  mysql: 3306,
  mongodb: 27_017,
};
const asksForTls = /[?&]((ssl|tls)=(?!false)|sslmode=(require|verify))|^mongodb\+srv:/i;

const unexamined: Client[] = [];
/** The clients of pg, by their sockets. */
const postgresClients = new WeakMap<object, Client>();
/** The clients of MySQL and MongoDB, the oldest first. */
let clients: WeakRef<Client>[] = [];

/** Reads an own data property. An ordinary read could run a getter of the application. */
const fieldOf = (object: unknown, name: string): Client =>
  Object.getOwnPropertyDescriptor(Object(object), name)?.value;

const isOfMysql = (client: Client): boolean =>
  !!fieldOf(fieldOf(client, 'config'), 'charsetNumber');
const isOfMongo = (client: Client): boolean =>
  String(fieldOf(fieldOf(client, 's'), 'url')).startsWith('mongodb');

/** Remembers the emitter if it is a database client. */
function examine(emitter: Client): void {
  const socket = fieldOf(emitter, 'connectionParameters') && emitter.connection?.stream;
  if (socket) postgresClients.set(socket, emitter);
  else if (isOfMysql(emitter) || isOfMongo(emitter)) clients.push(new WeakRef(emitter));
}

/** Watches the construction of every event emitter, to find the database clients among them. */
export function watchClients(): void {
  patch(
    EventEmitter,
    'init',
    (init) =>
      function (...args) {
        if (!(this instanceof Stream)) unexamined.push(this);
        if (unexamined.length > unexaminedMax) examine(unexamined.shift());
        return init.apply(this, args);
      },
  );
}

export const isSameHost = (first: string, second: string): boolean =>
  first === second || (isLoopback(first) && isLoopback(second));

/** The part `user:password@host:port` of a URL. */
function authorityOf(user: unknown, password: unknown, target: ConnectOptions): string {
  const { host = 'localhost', port, path } = target;
  const words = [user, password].filter((word) => typeof word === 'string' && word !== '');
  const login = words.map((word) => encodeURIComponent(word as string)).join(':');
  const server = path ? 'localhost' : `${host.includes(':') ? `[${host}]` : host}:${port}`;
  return user ? `${login}@${server}` : server;
}

function postgresLogin(client: Client, target: ConnectOptions): Login {
  const { user, database = user, host, port, ssl } = client.connectionParameters;
  const query = target.path ? `?${new URLSearchParams({ host, port })}` : '';
  const authority = authorityOf(user, client.password, target);
  const url = `postgres://${authority}/${encodeURI(database)}${query}`;
  return { scheme: 'postgres', url, isEncrypted: !!ssl };
}

/**
 * The login of a MySQL client. If it names no database, `information_schema` stands in, which every
 * user may open.
 */
function mysqlLogin({ config }: Client, target: ConnectOptions): Login {
  const database = encodeURIComponent(config.database || 'information_schema');
  const settings = new URLSearchParams({
    ...(target.path && { socketPath: target.path }),
    // MySQL's default authentication needs this whenever the server has not cached the login.
    ...(config.allowPublicKeyRetrieval === true && { allowPublicKeyRetrieval: 'true' }),
  });
  const query = settings.size > 0 ? `?${settings}` : '';
  const url = `mysql://${authorityOf(config.user, config.password, target)}/${database}${query}`;
  return { scheme: 'mysql', url, isEncrypted: !!config.ssl };
}

/** The login of a MongoDB client. Version 3 of the driver has it only in the URL or in `auth`. */
function mongoLogin(
  { s: { url, options }, options: parsed }: Client,
  target: ConnectOptions,
): Login {
  const [, name = '', secret = '', database, query] =
    /\/\/(?:([^/:]*):?([^/]*)@)?[^/?]*\/?([^?]*)(.*)/.exec(url)!;
  const credentials = parsed?.credentials ?? options?.auth ?? {};
  const user = credentials.username ?? credentials.user ?? decodeURIComponent(name);
  const authority = authorityOf(user, credentials.password ?? decodeURIComponent(secret), target);
  const source =
    credentials.source ?? options?.authSource ?? new URLSearchParams(query).get('authSource');
  const search = user ? `?authSource=${source ?? (database || 'admin')}` : '';
  return {
    scheme: 'mongodb',
    url: `mongodb://${authority}/${database}${search}`,
    isEncrypted: !!parsed?.tls || asksForTls.test(url),
  };
}

/** The login of the newest MySQL or MongoDB client that is configured for this server. */
function loginOfClient(target: ConnectOptions): Login | undefined {
  const { host = 'localhost', port, path } = target;
  clients = clients.filter((client) => client.deref() !== undefined);
  const liveClients = clients.map((client) => client.deref());
  const isTarget = ({ config }: Client): boolean =>
    path ? config.socketPath === path : `${config.port}` === `${port}` && config.host === host;
  const mysql = liveClients.findLast((client) => isOfMysql(client) && isTarget(client));
  if (mysql !== undefined) return mysqlLogin(mysql, target);
  // A member of a replica set may announce another host name than the URL has.
  const atPort = liveClients.filter(
    (client) => isOfMongo(client) && serversIn(client.s.url).some(([, at]) => at === `${port}`),
  );
  const mongo =
    atPort.findLast(({ s }) => serversIn(s.url).some(([name]) => isSameHost(name, host))) ??
    atPort.at(-1);
  return mongo && mongoLogin(mongo, target);
}

function schemeOf(url: string): Scheme | undefined {
  const name = /^(postgres(?=(ql)?:)|mysql(?=:)|mariadb(?=:)|mongodb(?=[:+]))/.exec(url)?.[0];
  return name === 'mariadb' ? 'mysql' : (name as Scheme | undefined);
}

function serversIn(url: string): readonly (readonly [host: string, port: string])[] {
  const servers = /\/\/(?:[^/]*@)?([^/?]*)/.exec(url)?.[1]?.split(',') ?? [];
  return servers.map((server) => {
    const [, host = '', port] = /^\[?(.*?)]?(?::(\d+))?$/s.exec(server)!;
    return [host, port ?? String(defaultPorts[schemeOf(url)!])];
  });
}

/** The login in an environment variable's URL, where drivers such as `postgres` usually get it. */
function loginInEnvironment({ host = 'localhost', port }: ConnectOptions): Login | undefined {
  const isTarget = ([name, at]: readonly [string, string]): boolean =>
    isSameHost(name, host) && at === `${port}`;
  const url = Object.values(process.env).find(
    (value = '') => schemeOf(value) && URL.canParse(value) && serversIn(value).some(isTarget),
  );
  if (url === undefined) return undefined;
  return { scheme: schemeOf(url)!, url, isEncrypted: asksForTls.test(url) };
}

/** The login with which the socket will connect, or undefined if it belongs to no known driver. */
export function loginOf(socket: object, target: ConnectOptions): Login | undefined {
  try {
    for (const emitter of unexamined.splice(0)) examine(emitter);
    const postgres = postgresClients.get(socket);
    if (postgres !== undefined) return postgresLogin(postgres, target);
    return loginOfClient(target) ?? loginInEnvironment(target);
  } catch {
    // A driver with other fields must still be able to connect.
    return undefined;
  }
}
