/**
 * One PostgreSQL server. It needs the server programs (Debian: postgresql) and the npm package
 * `pg`.
 *
 *     --set isolation="read committed" | "repeatable read" | serializable
 *     --set sync=off      acknowledges commits before they are written, so a crash loses some
 */
import { existsSync, readdirSync } from 'node:fs';
import { defineSystem, type MicroOperation, type Site } from 'lockstep';
import pg from 'pg';

/** Debian keeps the server programs off the PATH. */
function program(name: string): string {
  const home = '/usr/lib/postgresql';
  const versions = existsSync(home) ? readdirSync(home).sort((a, b) => Number(b) - Number(a)) : [];
  return versions.map((version) => `${home}/${version}/bin/${name}`).find(existsSync) ?? name;
}

async function open(site: Site): Promise<pg.Client> {
  const client = new pg.Client({
    host: '127.0.0.1',
    port: site.port('db'),
    user: 'lockstep',
    password: 'unused',
    database: 'postgres',
    ssl: false,
  });
  await client.on('error', () => {}).connect();
  return client;
}

const writes = {
  append:
    'insert into t values ($1, array[$2::int]) on conflict (k) do update set v = t.v || excluded.v',
  w: 'insert into t values ($1, array[$2::int]) on conflict (k) do update set v = excluded.v',
};

/**
 * Serialization failure and deadlock. Not all of class 40: 40003 means that the outcome is unknown.
 */
const aborted: readonly unknown[] = ['40001', '40P01'];

export const system = defineSystem(({ isolation = 'serializable', sync = 'on', workload }) => {
  if (!/^(read committed|repeatable read|serializable)$/i.test(isolation))
    throw new Error('isolation is "read committed", "repeatable read" or serializable');

  async function access(
    client: pg.Client,
    [type, key, value]: MicroOperation,
  ): Promise<MicroOperation> {
    if (type !== 'r')
      return client.query(writes[type], [key, value]).then(() => [type, key, value]);
    const { rows } = await client.query<{ v: number[] }>('select v from t where k = $1', [key]);
    return [type, key, (workload === 'list-append' ? rows[0]?.v : rows[0]?.v[0]) ?? null];
  }

  async function transact(
    client: pg.Client,
    accesses: readonly MicroOperation[],
  ): Promise<MicroOperation[]> {
    const results: MicroOperation[] = [];
    try {
      await client.query(`begin isolation level ${isolation}`);
      for (const one of accesses) results.push(await access(client, one));
    } catch (error) {
      await client.query('rollback').catch(() => {});
      throw Object.assign(error as Error, { isBeforeCommit: true });
    }
    await client.query('commit');
    return results;
  }

  return {
    nodes: ['db'],
    workloads: ['list-append', 'rw-register'],
    refusesRoot: true,
    prepare: (node, site) =>
      site.run(node, [
        program('initdb'),
        '--pgdata=data',
        '--username=lockstep',
        '--auth=trust',
        '--no-sync',
        '--no-locale',
      ]),
    // Killing a process loses nothing that it has written, so fsync would only slow the test down.
    start: (node, site) => [
      program('postgres'),
      '-Ddata',
      '--listen_addresses=127.0.0.1',
      `--port=${site.port(node)}`,
      '--unix_socket_directories=',
      '--deadlock_timeout=20ms',
      '--fsync=off',
      `--synchronous_commit=${sync}`,
    ],
    async setup(site) {
      const client = await open(site);
      await client.query('create table t (k int primary key, v int[])');
      await client.query('checkpoint');
      await client.end();
    },
    async connect(_node, site) {
      const client = await open(site);
      return {
        invoke: (input) => transact(client, input.type === 'txn' ? input.accesses : []),
        close: () => client.end(),
      };
    },
    isDefinite: (error) => 'isBeforeCommit' in error || aborted.includes(error.code),
  };
});
