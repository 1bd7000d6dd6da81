/**
 * A real PostgreSQL server. A connection of Lockstep's own resets the data, and asks which
 * statements wait for locks.
 */
import type { Client } from 'pg';
import { driverModules } from './drivers.ts';
import { PostgresClock } from './postgres-clock.ts';
import { readMark, writeMark } from './postgres-mark.ts';
import { otherDatabases } from './postgres-scope.ts';
import { PostgresSession, type Settings } from './postgres-session.ts';
import {
  countRows,
  hasRealDates,
  linkedDatabases,
  markSequences,
  readTables,
} from './postgres-tables.ts';
import { type RunContext, requireNamed, type Server, type Session } from './server.ts';

function clientFor(url: string): Client {
  const driver = driverModules('pg', 'PostgreSQL')('pg');
  return new driver.Client({ connectionString: url }).on('error', () => {});
}

/**
 * Whether each waiter leads to a session of the run that is idle. The server itself ends a cycle,
 * as a deadlock.
 */
function areStuck(
  waits: readonly { id: number; blockers: number[] }[],
  own: readonly number[],
): boolean {
  const stuck = new Set(own.filter((id) => !waits.some((wait) => wait.id === id)));
  for (const _ of waits)
    for (const { id, blockers } of waits)
      if (blockers.length > 0 && blockers.every((other) => stuck.has(other))) stuck.add(id);
  return waits.every(({ id }) => stuck.has(id));
}

const blockersQuery = {
  name: 'blockers',
  text: 'select id, pg_blocking_pids(id) || pg_safe_snapshot_blocking_pids(id) as blockers from unnest($1::int[]) id',
};

async function areBlocked(
  admin: Client,
  sessions: readonly PostgresSession[],
  busy: readonly Session[],
): Promise<boolean> {
  if (busy.some(({ id }) => id === 0)) return false;
  const ask = async (): Promise<boolean> => {
    const { rows } = await admin.query({
      ...blockersQuery,
      values: [busy.map(({ id }) => id)],
    });
    // The waiter has its snapshot by now. With a second waiter, the server would choose their
    // order.
    const holder = sessions.find(
      ({ id, isUncommitted }) =>
        isUncommitted && rows.some(({ blockers }) => blockers.includes(id)),
    );
    holder?.commit();
    return (
      holder === undefined &&
      areStuck(
        rows,
        sessions.map(({ id }) => id),
      )
    );
  };
  // The rows of one answer are not one snapshot.
  return (await ask()) && (busy.length === 1 || ask());
}

const settingsQuery = `select usename as "superuser" from pg_user where usename = current_user and usesuper;
  select name from pg_settings where name ~ '^(lock|statement|transaction|idle_in_transaction_session)_timeout$' and setting <> '0'`;

/**
 * A name that is not valid must reach the server, which refuses it. So this only ignores quotes and
 * case.
 */
const proceduresQuery = `select prosrc from pg_proc where prokind = 'p' and lower(translate(proname, '"', '')) = lower(translate($1, '"', '')::name)`;

/** The type of another user's connection is hidden. */
const connectionsQuery = `select client_port from pg_stat_activity where datname = current_database() and usesysid is not null
  and coalesce(backend_type, 'client backend') = 'client backend'`;

export function openPostgres(url: string, hasRealClock: boolean): Server {
  const admin = clientFor(url);
  const { host, port, database = '' } = admin;
  const address = host.startsWith('/')
    ? { host: 'localhost', port: `${host}/.s.PGSQL.${port}` }
    : { host, port: `tcp ${port}` };
  const clock = new PostgresClock(admin, hasRealClock);
  const settings: Settings = {
    clock,
    procedures: async (name) =>
      (await admin.query(proceduresQuery, [name])).rows.map(({ prosrc }) => prosrc),
    keys: new Map(),
    superuser: undefined,
    realTimeout: undefined,
  };
  const ready = admin.connect().then(async () => {
    const [users, timeouts] = [await admin.query(settingsQuery)].flat();
    settings.superuser = users!.rows[0]?.superuser;
    settings.realTimeout = timeouts!.rows[0]?.name;
  });
  const sessions: PostgresSession[] = [];
  let run: RunContext;
  const undo: (() => unknown)[] = [];
  const unmark = async (): Promise<unknown> => undo.pop()?.();
  return {
    name: 'postgres',
    address,
    database,
    async usage() {
      await ready;
      const { rows } = await admin.query(connectionsQuery);
      return {
        size: await countRows(admin),
        linked: await linkedDatabases(admin),
        unit: 'row',
        clientPorts: rows.map((row) => row.client_port ?? 0),
        ...(await readMark(admin)),
      };
    },
    mark: () => writeMark(admin),
    hasRealDates: async () => clock.isUsed && hasRealDates(admin),
    get realTimeout() {
      return settings.realTimeout;
    },
    async reset(commands, context) {
      run = context;
      sessions.length = 0;
      for (const other of otherDatabases(String(commands))) requireNamed(run.named, other);
      await ready;
      await unmark();
      await clock.reset(String(commands), run.clock);
    },
    connect() {
      sessions.push(new PostgresSession(address, settings, run));
      return sessions.at(-1)!;
    },
    areBlocked: (busy) => areBlocked(admin, sessions, busy),
    kill: ({ id }) => admin.query('select pg_terminate_backend($1)', [id]),
    tables: () => readTables(admin),
    markSequences: async () => void undo.push(await markSequences(admin, clientFor(url))),
    restore: () => unmark().then(() => clock.restore()),
    close: () => void admin.end().catch(() => {}),
  };
}
