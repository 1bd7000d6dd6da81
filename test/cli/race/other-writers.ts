/** The tests of what a race on an SQL database does with another program's writes. */
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import type { Adapter } from '../../../concurrent/race/databases/adapter.ts';
import { keepingOthersWrites } from '../../../concurrent/race/databases/other-writers.ts';
import { putBack } from '../../../concurrent/race/databases/undo.ts';
import { DatabaseProxy } from '../../../concurrent/race/proxy.ts';
import { open } from './restoring.ts';

interface Client {
  query(sql: string): Promise<unknown>;
  end(): Promise<void>;
}

interface Server {
  /** Whether the user may read how many rows are written to each table. */
  readonly hasProof: boolean;
  /** SQL for a trigger that logs each update of `items` in the table `log`. */
  readonly trigger: string;
  create(schema: string): Promise<string>;
  connect(database: string): Promise<Client>;
}

const schema = `create table items (id int primary key, n int, code int unique);
  insert into items values (1, 0, 1), (2, 0, 2)`;
const increment = 'update items set n = n + 1 where id = 1';

export function testOtherWriters({ hasProof, trigger, create, connect }: Server): void {
  const logged = `${schema}; create table log (n int); ${trigger}`;

  async function once(database: string, sql: string): Promise<unknown> {
    const client = await connect(database);
    return client.query(sql).finally(() => client.end());
  }

  /** Runs the SQL on a new connection through the proxy, which then cuts that connection. */
  async function dropAfter(sql: string, proxied: string, proxy: DatabaseProxy): Promise<void> {
    await (await connect(proxied)).query(sql);
    [...proxy.links].at(-1)!.destroy();
    await sleep(50);
  }

  /** Begins a race from the rows before the suite has inserted the item 3. */
  async function begin(
    tables = schema,
    wrap = (adapter: Adapter) => adapter,
    insert = 'insert into items values (3, 0, 3)',
  ) {
    const database = await create(tables);
    const plain = open(database);
    const proxy = new DatabaseProxy();
    const before = await proxy.history.save(plain);
    const { port } = await proxy.listen({ url: database, adapter: plain }, '');
    const proxied = database.replace(/:\d+\//, `:${port.slice('tcp '.length)}/`);
    const own = await connect(proxied);
    onTestFinished(() => own.end().finally(() => proxy.close()));
    await own.query(insert);
    const adapter = keepingOthersWrites(wrap(plain), proxy, []);
    const suiteRows = await adapter.save();
    await adapter.rehearse(suiteRows);
    const start = await proxy.history.startFrom(adapter, before, suiteRows);
    await adapter.restore(start);
    /** Returns `id:n` of each item. */
    async function end(): Promise<string> {
      await putBack(adapter, suiteRows);
      const rows = await own.query('select id, n from items order by id');
      return (rows as { id: number; n: number }[]).map(({ id, n }) => `${id}:${n}`).join(' ');
    }
    return { database, proxied, proxy, adapter, own, start, end };
  }

  test("keeps another program's update of a repetition's row", async () => {
    const { database, adapter, own, end } = await begin();
    await own.query(increment);
    await once(database, 'update items set n = 50 where id = 1');
    await own.query(increment);
    expect(await end()).toBe('1:51 2:0 3:0');
    expect(adapter.interference!()).toBe(hasProof ? 'changed items' : 'may have changed items');
  });

  test("keeps another program's update although the service has closed a connection", async () => {
    const { database, proxied, end } = await begin();
    await once(database, 'update items set n = 50 where id = 1');
    await once(proxied, increment);
    expect(await end()).toBe('1:51 2:0 3:0');
  });

  test("keeps another program's update although the service has dropped a connection", async () => {
    const { database, proxied, proxy, end } = await begin();
    await once(database, 'update items set n = 50 where id = 1');
    await dropAfter(increment, proxied, proxy);
    expect(await end()).toBe('1:51 2:0 3:0');
  });

  test("keeps another program's update that has waited for a restore", async () => {
    let write: (() => Promise<unknown>) | undefined;
    let written: Promise<unknown> | undefined;
    const { database, adapter, own, start, end } = await begin(schema, (plain) => ({
      ...plain,
      async clientPorts() {
        const ports = await plain.clientPorts();
        written ??= write?.();
        await (write && sleep(50));
        return ports;
      },
    }));
    write = () => once(database, 'update items set n = 50 where id = 1');
    await adapter.restore(start);
    await written;
    await own.query(increment);
    expect(await end()).toBe('1:51 2:0 3:0');
  });

  test("keeps another program's TRUNCATE", async () => {
    const { database, adapter, own, end } = await begin();
    await own.query(increment);
    await own.query(increment);
    await own.query('delete from items where id = 2');
    await own.query('insert into items values (4, 0, 4)');
    await own.query('delete from items where id = 4');
    await once(database, 'truncate items');
    expect(await end()).toBe('3:0');
    expect(adapter.interference!()).toMatch(/changed items$/);
  });

  test("keeps another program's update that follows a run", async () => {
    const { database, adapter, own, end } = await begin();
    await own.query(increment);
    await adapter.save();
    await once(database, 'update items set n = 50 where id = 1');
    expect(await end()).toBe('1:50 2:0 3:0');
    expect(adapter.interference!()).toBe('changed items');
  });

  test('keeps the update of a program that connects during a race, and stays', async () => {
    const { database, adapter, own, end } = await begin();
    const other = await connect(database);
    onTestFinished(() => other.end());
    await own.query(increment);
    await other.query('update items set n = 50 where id = 1');
    expect(await end()).toBe('1:50 2:0 3:0');
    expect(adapter.interference!()).toBeDefined();
  });

  test("keeps another program's insert that comes while a restore is running", async () => {
    let write: (() => Promise<unknown>) | undefined;
    let written: Promise<unknown> | undefined;
    const { database, adapter, own, start, end } = await begin(schema, (plain) => ({
      ...plain,
      async restore(state) {
        written ??= write?.();
        await (write && sleep(50));
        return plain.restore(state);
      },
    }));
    await own.query(increment);
    write = () => once(database, 'insert into items values (9, 9, 9)');
    await adapter.restore(start);
    await written;
    expect(await end()).toBe('1:0 2:0 3:0 9:9');
    expect(adapter.interference!()).toBe('changed items');
  });

  test("keeps another program's row that a unique index does not allow beside the suite's", async () => {
    const { database, end } = await begin();
    await once(database, 'insert into items values (9, 9, 3)');
    expect(await end()).toBe('1:0 2:0 9:9');
  });

  test('does not give another program the id of a row that the suite has inserted', async () => {
    const tables = 'create table items (id serial primary key, n int)';
    const { database, end } = await begin(tables, undefined, 'insert into items (n) values (7)');
    await once(database, 'insert into items (n) values (8)');
    expect(await end()).toBe('1:7 2:8');
  });

  test.each([
    ['a new column', 'alter table items add z int default 7', 'items'],
    [
      'a new table',
      'create table notes (id int, z int, foreign key (id) references items (id) on delete cascade)',
      'notes',
    ],
  ])('keeps the values that another program writes to %s', async (_, definition, table) => {
    const { database, adapter, own, end } = await begin(logged);
    await own.query(increment);
    await once(database, definition);
    if (table === 'notes') await once(database, 'insert into notes values (1, 0), (2, 0)');
    await once(database, `update ${table} set z = 42`);
    await expect(end()).rejects.toThrow(`the definition of ${table} changed during the race`);
    expect(await own.query(`select z from ${table} where id < 3`)).toEqual([{ z: 42 }, { z: 42 }]);
    expect(adapter.interference!()).toBe(`may have changed the definition of ${table}`);
  });

  test("takes back the suite's own transaction that was open when the rows were saved", async () => {
    const { adapter, proxy, own } = await begin();
    await own.query('begin');
    await own.query(increment);
    const before = await proxy.history.save(adapter);
    await own.query('commit');
    const start = await proxy.history.startFrom(adapter, before, await adapter.save());
    expect(start.tables).toEqual(before.tables);
  });

  test('restores all rows despite a reader, a writer elsewhere and a closed connection', async () => {
    const elsewhere = await create(schema);
    const { database, proxied, adapter, own, start, end } = await begin();
    await own.query(increment);
    await once(database, 'select * from items');
    await once(elsewhere, increment);
    await adapter.restore(start);
    await own.query(increment);
    await once(proxied, increment);
    expect(await end()).toBe('1:0 2:0 3:0');
    expect(adapter.interference!()).toBeUndefined();
  });

  test("restores all rows despite a health check beside the service's own ways to write", async () => {
    const { database, proxied, proxy, adapter, own, start, end } = await begin(logged);
    for (const write of [
      () => own.query(increment),
      () => once(proxied, increment),
      () => own.query('truncate items'),
      () => own.query('create temporary table copy as select * from items'),
      () => own.query(increment).then(() => own.query('update copy set n = 1')),
      () => dropAfter('delete from items', proxied, proxy),
    ]) {
      await adapter.restore(start);
      await write();
      await once(database, 'select count(*) from information_schema.tables group by table_type');
    }
    expect(await end()).toBe('1:0 2:0 3:0');
    expect(adapter.interference!()).toBeUndefined();
  });

  test('restores all rows despite a steady writer and a TRUNCATE elsewhere', async () => {
    const elsewhere = await create(schema);
    const steady = await connect(elsewhere);
    onTestFinished(() => steady.end());
    const { adapter, own, start, end } = await begin();
    for (const client of [own, steady, steady, steady]) await client.query(increment);
    await adapter.restore(start);
    await own.query(increment);
    await once(elsewhere, 'truncate items');
    expect(await end()).toBe('1:0 2:0 3:0');
    expect(adapter.interference!()).toBeUndefined();
  });

  test("keeps another program's update beside writes elsewhere, even the suite's", async () => {
    const elsewhere = await create(schema);
    const ofWorker = await create(schema);
    const { database, proxied, own, end } = await begin();
    await once(elsewhere, increment);
    await once(ofWorker.replace(new URL(ofWorker).host, new URL(proxied).host), increment);
    await once(database, 'update items set n = 50 where id = 1');
    await own.query(increment);
    expect(await end()).toBe('1:51 2:0 3:0');
  });
}
