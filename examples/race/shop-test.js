/** The shop's ordinary tests. They pass, and know nothing of Lockstep. */
import assert from 'node:assert';
import { once } from 'node:events';
import { after, test } from 'node:test';
import pg from 'pg';
import { createShop, schema } from './shop.js';

const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
await db.query(schema);
const shop = createShop(db).listen(0, '127.0.0.1');
await once(shop, 'listening');
after(() => Promise.all([shop.close(), db.end()]));

async function post(path, body) {
  const url = `http://127.0.0.1:${shop.address().port}${path}`;
  return (await fetch(url, { method: 'POST', body: JSON.stringify(body) })).status;
}

test('an address gets one account', async () => {
  assert.equal(await post('/users', { email: 'ann@example.com' }), 201);
  assert.equal(await post('/users', { email: 'ann@example.com' }), 409);
});

test('the last item is sold once', async () => {
  await db.query("insert into items values ('lamp', 1)");
  assert.equal(await post('/orders', { item: 'lamp' }), 201);
  assert.equal(await post('/orders', { item: 'lamp' }), 409);
});
