/** The adapter for PostgreSQL. */
import type pg from 'pg';
import { unknownChecksum } from '../../services/databases/checksums.ts';
import { driverModules } from '../../services/databases/drivers.ts';
import { openPostgres } from '../../services/databases/postgres.ts';
import { Refusal } from '../../services/databases/server.ts';
import { statementsOf, unquoted } from '../../services/databases/sql-text.ts';
import { mentions } from '../write.ts';
import { type Adapter, type Kept, type Sharing, withKept } from './adapter.ts';
import { HiddenChanges, type Lexer } from './hidden-changes.ts';
import { callsDblink, consequencesQuery, readIndirections } from './postgres-links.ts';
import {
  lastingEffect,
  Memory,
  PostgresRows,
  type PostgresState,
  reasonOf,
} from './postgres-rows.ts';
import { readTableDefinitions, type Schema } from './postgres-schema.ts';
import { PostgresWire } from './postgres-wire.ts';
import { missingCounts, PostgresWitness } from './postgres-witness.ts';
import { schemaChangeOf } from './schema-changes.ts';

/**
 * The settings of Lockstep's own connection. Values must survive their text form, and a lock of the
 * suite must not block Lockstep for ever.
 */
const settings = `set extra_float_digits = 3; set datestyle = iso; set timezone = utc; set jit = off;
  set synchronous_commit = off; set statement_timeout = 0; set lock_timeout = '5s'`;
const portsQuery = `select coalesce(client_port, 0) as port from pg_stat_activity
  where datname = current_database() and usesysid is not null and coalesce(backend_type, 'client backend') = 'client backend'`;
const waitingQuery = `select bool_and(cardinality(pg_blocking_pids(id) || pg_safe_snapshot_blocking_pids(id)) > 0) as waits
  from unnest($1::int[]) id`;
const terminateQuery = `select pg_terminate_backend(pid) from pg_stat_activity
  where pid = any ($1::int[]) and datname = current_database()`;
const slotsQuery = 'select slot_name from pg_replication_slots where database = current_database()';
const noSuchDatabase = '3D000';

const lex: Lexer = (sql) =>
  statementsOf(sql)
    .flatMap((tokens) => [...tokens, { text: ';' }])
    .slice(0, -1)
    .map(({ text }) => ({ text, content: unquoted(text)?.code }));

/** These have no known name, so a message says "the database behind" the table or `dblink`. */
function databasesBehind(text: string, schema: Schema | undefined): readonly string[] {
  const tables = schema?.linkedNames.filter((name) => mentions(text, name)) ?? [];
  return [...tables, ...(callsDblink(text) ? ['dblink'] : [])].map((name) => `behind ${name}`);
}

/** Describes the rows that the statement may write, if they are of a table that is not restored. */
function otherRowsWrittenBy(text: string, schema: Schema | undefined): string | undefined {
  if (!/\b(insert|update|delete|merge|truncate|copy)\b/i.test(text)) return undefined;
  const table = schema?.otherTables.find((name) => mentions(text, name));
  return table && `the rows of ${table}`;
}

/** No sequence goes back, because a kept row may have one of its numbers. */
function keeping(state: PostgresState, now: PostgresState, kept: Kept): PostgresState {
  const sequences = state.sequences.map((saved) => {
    const current = now.sequences.find(({ name }) => name === saved.name);
    return current?.isCalled && BigInt(current.value) >= BigInt(saved.value) ? current : saved;
  });
  const contents = new Map(state.contents);
  for (const { name, root } of now.schema.tables) {
    const isKept = kept.get(root);
    const saved = contents.get(name);
    const current = now.contents.get(name)!;
    if (isKept === undefined) continue;
    if (isKept === 'all' || saved === undefined) contents.set(name, current);
    else {
      const records = withKept(
        [saved.records, saved.rows],
        [current.records, current.rows],
        isKept,
      );
      contents.set(name, { digest: unknownChecksum, records, rows: [] });
    }
  }
  return { ...state, contents, sequences };
}

function sharingOf(
  admin: () => Promise<pg.Client>,
  withRows: <T>(use: (rows: PostgresRows) => Promise<T>) => Promise<T>,
  database: string,
): Omit<Sharing<PostgresState>, 'forgetSchema'> {
  return {
    consequences: async () => (await (await admin()).query(consequencesQuery)).rows,
    definitions: async () => readTableDefinitions(await admin()),
    witness: (connections) => new PostgresWitness(admin, connections, database),
    terminate: async (ids) => (await admin()).query(terminateQuery, [ids]),
    exclusively: (action) => withRows((rows) => rows.exclusively(action)),
    plainTables: ({ tables }) => tables,
  };
}

async function connect(client: pg.Client): Promise<pg.Client> {
  await client.connect();
  await client.query(settings);
  return client;
}

export function postgresAdapter(url: string): Adapter<PostgresState> {
  const { Client }: typeof pg = driverModules('pg', 'PostgreSQL')('pg');
  const newClient = (): pg.Client => new Client({ connectionString: url }).on('error', () => {});
  const { host, port, database = '' } = newClient();
  let connection: Promise<pg.Client> | undefined;
  let reader: Promise<PostgresRows> | undefined;
  const memory = new Memory();
  const hidden = new HiddenChanges(lex);
  let schema: Schema | undefined;
  const admin = (): Promise<pg.Client> => (connection ??= connect(newClient()));
  const withRows = <T>(use: (rows: PostgresRows) => Promise<T>): Promise<T> => {
    reader ??= admin().then((client) => PostgresRows.open(client, memory));
    return reader.then(use).catch((error) => {
      throw new Refusal(reasonOf(error));
    });
  };
  const forgetSchema = (): undefined => (reader = undefined);
  const release = async (): Promise<void> => {
    const open = connection;
    connection = undefined;
    forgetSchema();
    await open?.then((client) => client.end()).catch(() => {});
  };
  return {
    name: 'PostgreSQL',
    address: host.startsWith('/')
      ? { host: 'localhost', port: `${host}/.s.PGSQL.${port}` }
      : { host, port: `tcp ${port}` },
    database,
    wire: () => new PostgresWire(),
    server: () =>
      admin()
        .finally(release)
        .then(
          () => openPostgres(url, true),
          (error) => (error.code === noSuchDatabase ? undefined : Promise.reject(error)),
        ),
    clientPorts: async () => (await (await admin()).query(portsQuery)).rows.map((row) => row.port),
    areWaiting: async (ids) => (await (await admin()).query(waitingQuery, [ids])).rows[0].waits,
    async save() {
      const state = await withRows((rows) => rows.save());
      ({ schema } = state);
      return state;
    },
    indirections: async () => hidden.remember(await readIndirections(await admin())),
    namedDatabases: ({ text = '' }) => databasesBehind(text, schema),
    lastingEffect,
    lastingEffectOf: ({ text = '' }, original) =>
      otherRowsWrittenBy(text, schema) ??
      schemaChangeOf(text, original) ??
      hidden.of(text, original),
    sharing: { ...sharingOf(admin, withRows, database), forgetSchema },
    missingCounts: () => admin().then(missingCounts).finally(release),
    keeping,
    async changeStream() {
      const [slot] = (await (await admin()).query(slotsQuery)).rows;
      return slot && `the replication slot ${slot.slot_name}`;
    },
    rehearse: (state) => withRows((rows) => rows.rehearse(state)),
    restore: (state, marks = false) => withRows((rows) => rows.restore(state, marks)),
    reorder: (state) => withRows((rows) => rows.reorder(state)),
    verify(state) {
      forgetSchema();
      return withRows((rows) => rows.verify(state));
    },
    reconnect: () => release().then(admin),
    release,
  };
}
