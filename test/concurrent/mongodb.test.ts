/**
 * `env.database` and the adapter of `lockstep race` on a real MongoDB. The tests are skipped
 * without mongod.
 */
import { type Collection, Decimal128, Double, Long, MongoClient, ObjectId, UUID } from 'mongodb';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Env } from '../../concurrent/concurrent.ts';
import { adapterFor } from '../../concurrent/race/databases/adapters.ts';
import { findServer, startMongo } from '../../scripts/dev/bench/databases.ts';
import { cases, isNightly } from '../effort.ts';
import { count, serve, throughWire, url, useEmptyCache } from './servers.ts';
import { check, simulate, summary } from './support.ts';

describe.runIf(findServer('mongod'))('MongoDB', () => {
  useEmptyCache();
  serve(startMongo);
  const reset = { counter: [{ n: 0 }] };
  const few = { runs: cases(40, 6), earlyTimersMax: 0 };
  // biome-ignore lint/suspicious/noExplicitAny: the documents have no schema
  type Body<T> = (counter: Collection<any>, client: MongoClient) => Promise<T>;
  const using =
    (body: Body<unknown>, to = url) =>
    async () => {
      const client = await MongoClient.connect(to);
      return () => body(client.db().collection('counter'), client);
    };
  async function directly<T>(body: Body<T>, to = url): Promise<T> {
    const client = await MongoClient.connect(to);
    return body(client.db().collection('counter'), client).finally(() => client.close());
  }
  const atomic: Body<number> = async (counter) =>
    (await counter.findOneAndUpdate({}, { $inc: { n: 1 } })).n + 1;

  test('a lost update is found, and $inc closes it, in every run anew', async () => {
    const lossy = using(async (counter) => {
      const { n } = await counter.findOne();
      await counter.updateOne({}, { $set: { n: n + 1 } });
      return n + 1;
    });
    expect(await count({ reset }, lossy, few)).toMatch(
      /^\[violation].*counter.find {} -> {n: 0}.*counter.update {} {\$set: {n: 1}} -> 1 document/s,
    );
    expect(await count({ reset }, using(atomic), few)).toBe('[ok]');
  });

  test('a write waits for an open transaction, and none is left for the next run', async () => {
    async function create(env: Env) {
      await env.database(url, { reset });
      const client = await MongoClient.connect(url);
      const counter = client.db().collection('counter');
      const session = client.startSession();
      session.startTransaction();
      await counter.updateOne({}, { $inc: { n: 10 } }, { session });
      async function commitLater() {
        for (let left = 2; left > 0; left--) await counter.findOne();
        await session.commitTransaction();
      }
      async function act() {
        await Promise.all([atomic(counter, client), commitLater()]);
        env.assert(false, 'the report');
      }
      return { act };
    }
    const options = { create, calls: { act: {} }, clients: 1, callsMax: 1, shrink: false, ...few };
    expect(summary(await check(options))).toMatch(
      /findAndModify.* waits.*commitTransaction.*{n: 10}/s,
    );
    const result = await check({
      ...options,
      create: (env) => create(env).then(() => ({ act: () => env.work() })),
      clients: 2,
      runs: 2,
    });
    expect(summary(result)).toBe('[ok]');
    expect(await directly(atomic)).toBe(1);
  });

  const once = (body: Body<unknown>, to = url) =>
    simulate(async (env) => {
      await env.database(url, { reset });
      await (await using(body, to)())();
    });

  test.each<[string, Body<unknown>, string?]>([
    ['a change stream', (counter) => counter.watch().next()],
    ['compression', (counter) => counter.findOne(), '?compressors=zlib'],
    ['\\$currentDate reads', (counter) => counter.updateOne({}, { $currentDate: { at: true } })],
    ['database "other"', (_, client) => client.db('other').dropDatabase()],
    [
      'database "other"',
      (counter) => counter.aggregate([{ $out: { db: 'other', coll: 'a' } }]).toArray(),
    ],
    ['any database', (_, client) => client.db('admin').command({ profile: -1 })],
    [
      'no unique index',
      async (counter) => {
        for (const n of [1, 2])
          await counter.updateOne({ day: 1 }, { $inc: { n } }, { upsert: true });
      },
    ],
  ])('%s gives unknown', async (name, body, parameters = '') => {
    expect(await once(body, url + parameters)).toMatch(new RegExp(`^\\[unknown].*${name}`));
  });

  test.each([
    ['a partial index without their document', { partialFilterExpression: { n: 5 } }, 'unknown'],
    ['a partial index with their new document', { partialFilterExpression: { n: 1 } }, 'ok'],
    ['a sparse index', { sparse: true }, 'ok'],
  ])('two upserts under %s', async (_, options, expected) => {
    await directly((counter) => counter.createIndex({ day: 1 }, { unique: true, ...options }));
    onTestFinished(() => directly((counter) => counter.dropIndex('day_1')).then(() => {}));
    const upserts: Body<void> = async (counter) => {
      for (const [day, method] of (['updateOne', 'findOneAndUpdate'] as const).entries())
        for (const n of [1, 2]) await counter[method]({ day }, { $inc: { n } }, { upsert: true });
    };
    async function create(env: Env) {
      await env.database(url, { reset });
      await (await using(upserts)())();
      return { act: () => env.work() };
    }
    const { verdict, remarks = [] } = await check({ create, calls: { act: {} }, runs: 4 });
    expect([verdict, remarks.join().includes('index')]).toEqual([expected, false]);
  });

  test('a write without acknowledgement takes effect in its step', async () => {
    let seen: unknown;
    const write: Body<void> = async (counter) => {
      await counter.updateOne({}, { $set: { n: 4 } }, { writeConcern: { w: 0 } });
      seen = (await counter.findOne()).n;
    };
    expect([await once(write, `${url}?maxPoolSize=1`), seen]).toEqual(['[ok]', 4]);
  });

  test("a database that looks like somebody's work is refused, unless it was disposable", async () => {
    const to = url.replace(/lockstep$/, 'shop');
    const fill = () =>
      directly((counter) => counter.insertMany(Array.from({ length: 3 }, () => ({}))), to);
    const use = (more = {}) => simulate((env) => env.database(to, { reset, ...more }));
    await fill();
    await expect(use()).rejects.toThrow(/somebody's work: it has 3 documents/);
    expect(await directly((counter) => counter.countDocuments(), to)).toBe(3);
    expect([await use({ disposable: true }), await fill().then(() => use())]).toEqual([
      '[ok]',
      '[ok]',
    ]);
    expect(await simulate(() => directly(atomic, to))).toMatch(/^\[unknown].*"shop" without/);
  });

  test.each([
    ['migrations', { name: 'init', state: 'up', createdAt: 1, __v: 0 }],
    ['changelog', { fileName: 'init.js', appliedAt: 1 }],
  ])("%s counts, unless all documents have a migration tool's fields", async (name, entry) => {
    const to = url.replace(/lockstep$/, name);
    const add = (one: object) =>
      directly((_, client) => client.db().collection(name).insertOne(one), to);
    const use = () => simulate((env) => env.database(to, { reset: {} }));
    await add(entry);
    expect(await use()).toBe('[ok]');
    await add({ name: 'stork', route: 'Africa' });
    await expect(use()).rejects.toThrow('2 documents');
  });

  test('the database of a URL that names none is not taken for a test database', async () => {
    const to = url.replace(/lockstep$/, '');
    await directly((counter) => counter.insertOne({ n: 0 }), to);
    await expect(simulate((env) => env.database(to, { reset }))).rejects.toThrow('1 document');
    expect(await simulate(() => directly(atomic, to))).toMatch(/^\[unknown].*"test" without/);
    expect(await directly((counter) => counter.findOne(), to)).toMatchObject({ n: 0 });
  });

  test.runIf(isNightly).each([
    [false, 'violation'],
    [true, 'ok'],
  ])("'serial' ignores ids, and finds a duplicate: %j", async (isAtomic, verdict) => {
    async function create(env: Env) {
      await env.database(url, { reset: { counter: [] } });
      const register = await using(async (counter) => {
        if (isAtomic || !(await counter.findOne())) await counter.insertOne({ at: new Date() });
      })();
      return { register };
    }
    const result = await check({
      create,
      calls: { register: {} },
      object: 'serial',
      clients: 2,
      callsMax: 1,
      shrink: false,
      ...few,
    });
    expect(summary(result)).toContain(`[${verdict}]`);
  });

  test('the adapter puts back the same bytes in the same order', async () => {
    const to = url.replace(/lockstep$/, 'kinds_test');
    const id = new ObjectId();
    const kinds = {
      _id: id,
      numbers: [1, new Double(1), Long.fromNumber(1), new Decimal128('1.50'), Long.MAX_VALUE],
      ordered: new Map([
        ['b', 1],
        ['1', 2],
      ]),
      others: [new Date(0), /a/i, null, new UUID(), Buffer.from('a'), { $ref: 'a', $id: 1 }],
    };
    const bytes = () =>
      directly(
        async (counter, client) => [
          (await counter.find({}, { raw: true }).toArray()).map((one) =>
            Buffer.from(one).toString('hex'),
          ),
          await client.db().collection('later').countDocuments(),
        ],
        to,
      );
    await directly((counter) => counter.insertMany([kinds, { _id: 1 }]), to);
    const before = await bytes();
    const adapter = adapterFor(to);
    onTestFinished(adapter.release);
    const saved = await adapter.save();
    await adapter.rehearse(saved);
    expect(saved.tables.counter![0]).toMatchObject({
      _id: String(id),
      numbers: [1, 1, 1, '150e-2', '9223372036854775807'],
    });
    // The adapter restores only what has been written through one of its wires.
    await throughWire(`${to}?directConnection=true`, (proxied) =>
      directly(
        (counter, client) =>
          counter.deleteOne().then(() => client.db().collection('later').insertOne({})),
        proxied,
      ),
    );
    await adapter.restore(saved);
    expect(await bytes()).toEqual(before);
  });

  test('the wire shows commands and errors without their values', async () => {
    const seen = await throughWire(`${url}?directConnection=true`, (to) =>
      directly(async (counter) => {
        await counter.insertMany([{ _id: 'secret' }, { _id: 'secret' }]).catch(() => {});
        await counter.findOne({ _id: 'secret' });
      }, to),
    );
    expect(seen).toEqual([
      'writes counter.insert {_id: ?} {_id: ?} -> error: DuplicateKey',
      'reads counter.find {_id: ?} -> 1 document',
    ]);
  });
});
