/**
 * A real MySQL or MariaDB server. Connections of Lockstep's own reset the data, and ask which
 * statements wait for locks.
 */
import { MysqlAdmin, quoted } from './mysql-admin.ts';
import { MysqlRows, type SavedRows } from './mysql-rows.ts';
import { stringLiteral, tableFilter } from './mysql-schema.ts';
import { examine, MysqlSession, type Settings, timeSetting } from './mysql-session.ts';
import type { Catalogue } from './mysql-text.ts';
import { countedRowsMax, migrationLogs } from './ownership.ts';
import { Refusal, type RunContext, realYears, type Server } from './server.ts';

/**
 * MySQL has no comment on a database, so the mark is that of an empty procedure. It names the
 * server and the database, so a copy is not marked.
 */
const markName = 'lockstep_disposable';
const markQueries = `select concat('Lockstep: tests may reset ', database(), ' (', sha2(concat(@@hostname, @@datadir), 256), ').');
  select routine_comment from information_schema.routines where routine_schema = database() and routine_name = '${markName}'`;

/** Drivers and ORMs read the system's databases. */
const catalogueQuery = `select schema_name, table_name from information_schema.schemata
  left join information_schema.tables on table_schema = schema_name
  where schema_name not in ('information_schema', 'performance_schema', 'sys', database())`;

async function readCatalogue(admin: MysqlAdmin): Promise<Catalogue> {
  const catalogue = new Map<string, Set<string>>();
  for (const row of await admin.rows(catalogueQuery)) {
    const [database = '', table = ''] = row.map((name) => name?.toLowerCase());
    catalogue.set(database, (catalogue.get(database) ?? new Set<string>()).add(table));
  }
  return catalogue;
}

const definitionsQuery = `select view_definition from information_schema.views
    where table_schema = database() and is_updatable = 'YES'
  union all select action_statement from information_schema.triggers where trigger_schema = database()`;

/** The other databases whose tables an updatable view or a trigger names. */
async function linkedDatabases(admin: MysqlAdmin): Promise<readonly string[]> {
  const definitions = (await admin.rows(definitionsQuery)).join(' ').toLowerCase();
  if (definitions === '') return [];
  const catalogue = await readCatalogue(admin);
  return [...definitions.matchAll(/(`[^`]+`|[\w$]+)\s*\.\s*(`[^`]+`|[\w$]+)/g)]
    .map((names) => names.map((name) => name.replaceAll('`', '')))
    .flatMap(([, database = '', table = '']) =>
      catalogue.get(database)?.has(table) ? [database] : [],
    );
}

async function readMark(admin: MysqlAdmin): Promise<{ identity: string; isMarked: boolean }> {
  const [identity = '', mark] = (await admin.all(markQueries)).map(String);
  return { identity, isMarked: mark === identity };
}

async function writeMark(admin: MysqlAdmin): Promise<void> {
  const { identity, isMarked } = await readMark(admin);
  if (isMarked) return;
  await admin.all(`drop procedure if exists ${markName}`);
  await admin.all(`create procedure ${markName}() comment ${stringLiteral(identity)} do 0`);
}

function hasRealDates({ rows }: SavedRows): boolean {
  const date = new RegExp(`^${realYears()}-\\d\\d-\\d\\d`);
  return [...rows].some(
    ([name, all]) => !migrationLogs.test(name) && all.flat().some((one) => date.test(`${one}`)),
  );
}

async function countRows(admin: MysqlAdmin): Promise<number> {
  const tables = await admin.rows(
    `select table_name from information_schema.tables where ${tableFilter}`,
  );
  let total = 0;
  for (const name of tables.map(String)) {
    if (migrationLogs.test(name) || total >= countedRowsMax) continue;
    const query = `select count(*) from (select 1 from ${quoted(name)} limit ${countedRowsMax}) t`;
    total += Number(await admin.rows(query));
  }
  return total;
}

export function openMysql(url: string, hasRealClock: boolean): Server {
  const rows = new MysqlRows(url);
  const { admin } = rows;
  /** The test's `reset` has the server's usual settings, and may change them. */
  const setup = new MysqlAdmin(url);
  const settings: Settings = { hasRealClock, catalogue: new Map(), hasReadClock: false };
  const sessions: MysqlSession[] = [];
  let catalogue: Promise<Catalogue> | undefined;
  let run: RunContext;
  /** A counter cannot go back below the ids in its table, so the rows go back too. */
  let unmarked: SavedRows | undefined;
  const unmark = async (): Promise<void> => {
    const saved = unmarked;
    unmarked = undefined;
    if (saved !== undefined) await rows.restore(saved);
  };
  const save = (): Promise<SavedRows> => {
    rows.forgetSchema();
    return rows.save();
  };
  return {
    name: 'mysql',
    address: admin.address,
    database: admin.database,
    realTimeout: "the server's lock timeout",
    usage: async () => ({
      size: await countRows(admin),
      linked: await linkedDatabases(admin),
      unit: 'row',
      clientPorts: await admin.clientPorts(),
      ...(await readMark(admin)),
    }),
    mark: () => writeMark(admin),
    async reset(commands, context) {
      run = context;
      sessions.length = 0;
      catalogue ??= readCatalogue(admin);
      settings.catalogue = await catalogue;
      await unmark();
      const sql = String(commands);
      examine(sql, settings, run);
      await setup.all(`use ${quoted(admin.database)}`);
      if (!hasRealClock) await setup.all(timeSetting(run.clock.now()));
      if (sql.trim() !== '') await setup.all(sql);
      await setup.all('commit; unlock tables');
    },
    connect() {
      sessions.push(new MysqlSession(admin.address, settings, run));
      return sessions.at(-1)!;
    },
    areBlocked: (busy) =>
      admin.areWaiting(
        busy.map(({ id }) => id),
        sessions.filter(({ isClosed }) => isClosed).map(({ id }) => id),
      ),
    // The session may have ended meanwhile.
    kill: ({ id }) => admin.all(`kill ${id}`).catch(() => {}),
    tables: async () => (await save()).tables,
    async markSequences() {
      const saved = await save();
      await rows.rehearse().catch(({ message }) => {
        throw new Refusal(
          `'serial' changes the counters and restores the rows. ${message}`,
          'database-setup',
        );
      });
      unmarked = saved;
      await rows.restore(saved, true);
    },
    hasRealDates: async () => settings.hasReadClock && hasRealDates(await save()),
    restore: unmark,
    close: () => void Promise.all([admin.close(), setup.close()]),
  };
}
