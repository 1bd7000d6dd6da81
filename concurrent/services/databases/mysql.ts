/**
 * A real MySQL or MariaDB server. Connections of Lockstep's own reset the data, and ask which
 * statements wait for locks.
 */
import { holdsMigrationLog, isMigrationLog } from './migration-logs.ts';
import { MysqlAdmin, quoted } from './mysql-admin.ts';
import { linkedDatabases, markName, readCatalogue } from './mysql-catalogue.ts';
import { MysqlRows, type SavedRows } from './mysql-rows.ts';
import { readSchema } from './mysql-schema.ts';
import { examine, MysqlSession, type Settings, timeSetting } from './mysql-session.ts';
import type { Catalogue } from './mysql-text.ts';
import { stringLiteral, withHistory } from './mysql-values.ts';
import { countedRowsMax } from './ownership.ts';
import { Refusal, type RunContext, realYears, type Server } from './server.ts';

/**
 * MySQL has no comment on a database, so the mark is that of an empty procedure. It names the
 * server and the database, so a copy is not marked.
 */
const markQueries = `select concat('Lockstep: tests may reset ', database(), ' (', sha2(concat(@@hostname, @@datadir), 256), ').');
  select routine_comment from information_schema.routines where routine_schema = database() and routine_name = '${markName}'`;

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

function hasRealDates({ rows, tables }: SavedRows): boolean {
  const date = new RegExp(`^${realYears()}-\\d\\d-\\d\\d`);
  return [...rows].some(
    ([name, all]) =>
      !holdsMigrationLog(name, tables[name]!) && all.flat().some((one) => date.test(`${one}`)),
  );
}

async function countRows(admin: MysqlAdmin): Promise<number> {
  let total = 0;
  for (const table of (await readSchema(admin)).tables) {
    const columns = table.columns.map(({ name }) => name);
    if (isMigrationLog(table.name, columns) || total >= countedRowsMax) continue;
    const query = `select count(*) from (select 1 from ${withHistory(table)} limit ${countedRowsMax}) t`;
    total += Number(await admin.rows(query));
  }
  return total;
}

function requireRestorable(rows: MysqlRows): Promise<void> {
  return rows.requirePrivileges().catch(({ message }) => {
    throw new Refusal(
      `'serial' changes the counters and restores the rows, but ${message}.`,
      'database-setup',
    );
  });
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
  let unmarked: SavedRows | undefined;
  const unmark = async (): Promise<void> => {
    const saved = unmarked;
    unmarked = undefined;
    if (saved !== undefined) await rows.unmark(saved);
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
      await requireRestorable(rows);
      unmarked = saved;
      await rows.findSequences();
      await rows.setSequences(saved, true);
    },
    hasRealDates: async () => settings.hasReadClock && hasRealDates(await save()),
    restore: unmark,
    close: () => void Promise.all([admin.close(), setup.close()]),
  };
}
