/**
 * A service with its test, for `lockstep race`. Each route adds one row to `users`, and no request
 * touches `uploads`.
 *
 * - `node service.js <url> fill <rows> <bytes>` creates both tables, and fills `uploads`.
 * - `node service.js <url> test <routes>` sends one request to each route.
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';

const [url, task, amount, bytes] = process.argv.slice(2);

function sqlStore(pool, textType) {
  return {
    async create() {
      await pool.query('drop table if exists users, uploads');
      await pool.query('create table users (id serial primary key, name text)');
      await pool.query(`create table uploads (id int primary key, body ${textType})`);
    },
    upload: (rows) =>
      pool.query(
        `insert into uploads values ${rows.map(({ _id, body }) => `(${_id}, '${body}')`)}`,
      ),
    addUser: () => pool.query("insert into users (name) values ('ann')"),
    close: () => pool.end(),
  };
}

const stores = {
  'postgres:': async () =>
    sqlStore(new (await import('pg')).Pool({ connectionString: url }), 'text'),
  'mysql:': async () => sqlStore((await import('mysql2/promise')).createPool(url), 'longtext'),
  async 'mongodb:'() {
    const client = await (await import('mongodb')).MongoClient.connect(url);
    const db = client.db();
    return {
      create: () => db.dropDatabase().then(() => db.createCollection('users')),
      upload: (rows) => db.collection('uploads').insertMany(rows),
      addUser: () => db.collection('users').insertOne({ name: 'ann' }),
      close: () => client.close(),
    };
  },
};

async function fill(store, rows, length) {
  await store.create();
  const bodyOf = (id) =>
    createHash('shake128', { outputLength: length / 2 })
      .update(String(id))
      .digest('hex');
  const batch = Math.ceil(1e6 / length);
  for (let first = 0; first < rows; first += batch) {
    const ids = Array.from({ length: Math.min(batch, rows - first) }, (_, at) => first + at);
    await store.upload(ids.map((_id) => ({ _id, body: bodyOf(_id) })));
  }
}

async function test(store, routes) {
  const service = createServer((request, response) => {
    request.resume();
    store.addUser().then(
      () => response.writeHead(201).end(),
      () => response.writeHead(500).end(),
    );
  }).listen(0, '127.0.0.1');
  await once(service, 'listening');
  for (let route = 0; route < routes; route++) {
    // A number in a path would count as an id, and not as another route.
    const path = String(route).replace(/\d/g, (digit) => 'ghijklmnop'[digit]);
    const address = `http://127.0.0.1:${service.address().port}/${path}`;
    const { status } = await fetch(address, { method: 'POST', body: '{}' });
    if (status !== 201) throw new Error(`the service answers ${status}`);
  }
  service.close().closeAllConnections();
}

const store = await stores[new URL(url).protocol]();
await (task === 'fill' ? fill : test)(store, Number(amount), Number(bytes));
await store.close();
