/**
 * Starts a database server in a temporary folder, for the benchmark and the tests of
 * `env.database`.
 */

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, realpathSync } from 'node:fs';
import { connect } from 'node:net';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { openPostgres } from '../../../concurrent/services/databases/postgres.ts';
import { system as postgres } from '../../../examples/systems/postgres.ts';
import { system as redis } from '../../../examples/systems/redis.ts';
import type { System } from '../../../harness/system.ts';
import { temporary, temporaryFolder } from '../../command/evidence.ts';
import { removeOwned } from '../../command/owned-path.ts';
import { Deployment } from '../../test-drive/system/deployment.ts';

export interface Database {
  readonly url: string;
  close(): Promise<void>;
}

export function isInstalled(program: string): boolean {
  const look = `command -v ${program} || ls /usr/lib/postgresql/*/bin/${program}`;
  return process.platform === 'linux' && spawnSync('sh', ['-c', look]).status === 0;
}

const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'lockstep');
/** Debian keeps mariadbd outside a user's PATH, and has neither MongoDB nor MySQL. */
const serverFolders = [
  ...(process.env.PATH ?? '').split(':'),
  '/usr/sbin',
  join(cache, 'mongodb/bin'),
  join(cache, 'mysql/bin'),
];

/** MariaDB installs a link named `mysqld`, which does not count. */
export function findServer(program: 'mariadbd' | 'mongod' | 'mysqld'): string | undefined {
  if (process.platform !== 'linux') return undefined;
  if (program === 'mysqld' && process.env.MYSQLD) return process.env.MYSQLD;
  const isProgram = (path: string): boolean =>
    existsSync(path) && (program !== 'mysqld' || !realpathSync(path).endsWith('/mariadbd'));
  return serverFolders.map((folder) => join(folder, program)).find(isProgram);
}

/** A server of one node, which is ready when it accepts a connection. */
const single: System = {
  nodes: ['n1'],
  async connect(node, site) {
    const socket = connect(site.port(node), '127.0.0.1');
    await once(socket, 'connect');
    return { invoke() {}, close: () => socket.destroy() };
  },
};

async function start(system: System, urlOf: (port: number) => string): Promise<Database> {
  const logs = temporaryFolder('database');
  const deployment = new Deployment(system, logs, () => {});
  const close = () => deployment.close().finally(() => removeOwned(logs, temporary));
  await deployment.open().catch((error) => close().then(() => Promise.reject(error)));
  return { url: urlOf(deployment.site.port(system.nodes[0]!)), close };
}

/** The database is marked as a test's, because its name does not say so. */
export async function startPostgres(): Promise<Database> {
  const system = postgres({ workload: 'list-append' });
  const database = await start(system, (port) => `postgres://lockstep@127.0.0.1:${port}/postgres`);
  const server = openPostgres(database.url, true);
  await server.usage();
  await server.mark().finally(() => server.close());
  return database;
}

export function startRedis(): Promise<Database> {
  const system: System = {
    ...redis({ workload: 'register' }),
    nodes: ['r1'],
    ready: (site) => spawnSync('redis-cli', ['-p', `${site.port('r1')}`, 'ping']).status === 0,
  };
  return start(system, (port) => `redis://127.0.0.1:${port}`);
}

/** The URL's user is `root`, without a password. */
export function startMariadb(...flags: readonly string[]): Promise<Database> {
  const settings = (folder: string): readonly string[] => [
    '--no-defaults',
    `--datadir=${folder}/data`,
    // A server that starts deletes all temporary tables in this folder, even another server's.
    `--tmpdir=${folder}`,
    '--innodb-log-file-size=4M',
    '--innodb-flush-log-at-trx-commit=0',
    '--debug-no-sync',
  ];
  const system: System = {
    ...single,
    refusesRoot: true,
    prepare: (node, site) =>
      site.run(node, [
        'mariadb-install-db',
        ...settings(site.folder(node)),
        '--auth-root-authentication-method=normal',
        '--skip-test-db',
      ]),
    start: (node, site) => [
      findServer('mariadbd')!,
      ...settings(site.folder(node)),
      `--socket=${site.folder(node)}/socket`,
      `--port=${site.port(node)}`,
      '--bind-address=127.0.0.1',
      ...flags,
    ],
  };
  return start(system, (port) => `mysql://root@127.0.0.1:${port}/mysql`);
}

/** MySQL 8 or later. The URL's user is `root`, without a password. */
export function startMysql(): Promise<Database> {
  const command = (folder: string): readonly [string, ...string[]] => [
    findServer('mysqld')!,
    '--no-defaults',
    `--datadir=${folder}/data`,
    `--tmpdir=${folder}`,
    '--innodb-flush-log-at-trx-commit=0',
    '--sync-binlog=0',
    // Another user could not run a server that is installed in root's cache folder.
    `--user=${userInfo().username}`,
  ];
  const system: System = {
    ...single,
    prepare: (node, site) =>
      site.run(node, [...command(site.folder(node)), '--initialize-insecure']),
    start: (node, site) => [
      ...command(site.folder(node)),
      `--socket=${site.folder(node)}/socket`,
      `--port=${site.port(node)}`,
      '--bind-address=127.0.0.1',
      '--mysqlx=OFF',
    ],
  };
  return start(system, (port) => `mysql://root@127.0.0.1:${port}/mysql`);
}

/** The two servers of MySQL's protocol. */
export const mysqlServers = [
  { name: 'MariaDB', isPresent: findServer('mariadbd') !== undefined, start: startMariadb },
  { name: 'MySQL', isPresent: findServer('mysqld') !== undefined, start: startMysql },
] as const;

/** A replica set of one member, because transactions need one. */
export function startMongo(): Promise<Database> {
  const system: System = {
    ...single,
    start: (node, site) => [
      findServer('mongod')!,
      ...['--dbpath', site.folder(node), '--port', site.port(node), '--bind_ip', '127.0.0.1'],
      ...['--replSet', 'tests', '--nounixsocket', '--wiredTigerCacheSizeGB', '0.25'],
    ],
    async setup(site) {
      const host = `127.0.0.1:${site.port('n1')}`;
      const { MongoClient } = await import('mongodb');
      const client = await MongoClient.connect(`mongodb://${host}`, { directConnection: true });
      const admin = client.db('admin');
      const set = {
        _id: 'tests',
        members: [{ _id: 0, host }],
        writeConcernMajorityJournalDefault: false,
      };
      await admin.command({ replSetInitiate: set });
      while (!(await admin.command({ hello: 1 })).isWritablePrimary) await sleep(20);
      await client.close();
    },
  };
  return start(system, (port) => `mongodb://127.0.0.1:${port}/lockstep`);
}
