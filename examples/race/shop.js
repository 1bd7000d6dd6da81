/** A shop with two races: it can sell the last item twice, and give one address two accounts. */
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

export const schema = `drop table if exists orders, items, users;
  create table users (id serial primary key, email text not null);
  create table items (name text primary key, stock integer not null);
  create table orders (id serial primary key, item text not null references items)`;

async function signUp(db, { email }) {
  const known = await db.query('select id from users where email = $1', [email]);
  if (known.rowCount > 0) return 409;
  await db.query('insert into users (email) values ($1)', [email]);
  return 201;
}

async function order(db, { item }) {
  const { rows } = await db.query('select stock from items where name = $1', [item]);
  if (!(rows[0]?.stock > 0)) return 409;
  await db.query('update items set stock = stock - 1 where name = $1', [item]);
  await db.query('insert into orders (item) values ($1)', [item]);
  return 201;
}

const routes = { 'POST /users': signUp, 'POST /orders': order };

export function createShop(db) {
  return createServer(async (request, response) => {
    const route = routes[`${request.method} ${request.url}`];
    const status = await json(request)
      .then((body) => route?.(db, body) ?? 404)
      .catch(() => 500);
    response.writeHead(status).end();
  });
}
