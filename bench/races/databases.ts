/** Races in packages that run on a real PostgreSQL or Redis server. */
import { ignore, load, type Race, type Untyped } from './race.ts';

/** The table of the migration lock has one row, however many instances start together. */
const knex: Race = {
  name: 'knex',
  server: 'postgres',
  report: /the lock has 2 rows/,
  async test(url) {
    const { default: open } = await load('knex');
    const reset = `create table if not exists m (id serial, name text, batch int, migration_time timestamptz);
      create table if not exists m_lock (index serial primary key, is_locked int); truncate m_lock restart identity`;
    const migrationSource = { getMigrations: async () => [], getMigrationName: String };
    const connect = () => open({ client: 'pg', connection: url });
    return {
      async create(env) {
        await env.database(url, { reset });
        return { start: () => connect().migrate.list({ tableName: 'm', migrationSource }) };
      },
      calls: { start: {} },
      async atEnd(_, env) {
        const { length } = await connect()('m_lock');
        env.assert(length <= 1, `the lock has ${length} rows`);
      },
      clients: 2,
      callsMax: 1,
      earlyTimersMax: 0,
    };
  },
};

/** `findOrCreate` finds the row or creates it, and does not throw. */
const sequelize: Race = {
  name: 'sequelize',
  server: 'postgres',
  report: /UniqueConstraintError/,
  async test(url) {
    const { Sequelize, DataTypes } = await load('sequelize');
    const reset =
      'create table if not exists users (id serial primary key, name text unique); truncate users restart identity';
    return {
      async create(env) {
        await env.database(url, { reset });
        const columns = { name: { type: DataTypes.TEXT, unique: true } };
        const database = new Sequelize(url, { logging: false });
        const users = database.define('user', columns, { timestamps: false });
        return {
          findOrCreate: async () => void (await users.findOrCreate({ where: { name: 'a' } })),
          destroy: () => users.destroy({ where: { name: 'a' } }),
        };
      },
      calls: { findOrCreate: {}, destroy: {} },
      clients: 2,
      earlyTimersMax: 0,
    };
  },
};

/** A request that starts after the logout has returned has no user. */
const session: Race = {
  name: 'express-session',
  server: 'redis',
  report: /the user is logged in after the logout/,
  async test(url) {
    const { default: express } = await load('express');
    const { default: sessions } = await load('express-session');
    const { RedisStore } = await load('connect-redis');
    const { createClient } = await load('redis');
    async function serve(): Promise<void> {
      const store = new RedisStore({ client: await createClient({ url }).connect() });
      express()
        .use(sessions({ store, secret: 'unused', resave: false, saveUninitialized: false }))
        .get('/:page', ({ params: { page }, session }: Untyped, response: Untyped) => {
          if (page === 'logout') return session.destroy(() => response.json(null));
          if (page === 'login') Object.assign(session, { user: 'alice', visits: 0 });
          if (session.user) session.visits++;
          return response.json(session.user ?? null);
        })
        .listen(8080);
    }
    return {
      async create(env) {
        await env.database(url, { reset: 'FLUSHDB' });
        await env.host('web', serve);
        const login = await fetch('http://web:8080/login');
        await login.text();
        const headers = { cookie: login.headers.get('set-cookie')!.split(';')[0]! };
        const get = async (page: string) =>
          (await fetch(`http://web:8080/${page}`, { headers })).json();
        let isOut = false;
        return {
          async visit() {
            const wasOut = isOut;
            const user = await get('visit');
            env.assert(!wasOut || user === null, 'the user is logged in after the logout');
          },
          async logout() {
            await get('logout');
            isOut = true;
          },
        };
      },
      calls: { visit: {}, logout: {} },
      earlyTimersMax: 0,
    };
  },
};

/** Each call consumes at most one point. */
const limiter: Race = {
  name: 'rate-limiter-flexible',
  server: 'redis',
  report: /more points than calls/,
  async test(url) {
    const { RateLimiterRedis } = await load('rate-limiter-flexible');
    const { Redis } = await load('ioredis');
    return {
      async create(env) {
        await env.database(url, { reset: 'FLUSHDB', faults: ['disconnect'] });
        const storeClient = new Redis(url, { disableClientInfo: true }).on('error', ignore);
        const limits = new RateLimiterRedis({ storeClient, points: 100, duration: 3600 });
        let calls = 0;
        return {
          async consume() {
            calls++;
            const { consumedPoints } = await limits.consume('user');
            env.assert(consumedPoints <= calls, 'more points than calls are consumed');
          },
        };
      },
      calls: { consume: {} },
      earlyTimersMax: 0,
    };
  },
};

export const databaseRaces: readonly Race[] = [knex, sequelize, session, limiter];
