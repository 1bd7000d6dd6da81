import { Db, MongoClient, Timestamp } from 'mongodb';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { putBack } from '../../../concurrent/race/databases/undo.ts';
import { scratchName } from '../../../concurrent/services/databases/server.ts';
import { findServer, startMongo } from '../../../scripts/dev/bench/databases.ts';
import { serve, throughWire, url } from '../../concurrent/servers.ts';
import { open, rehearsed, savesOnlyChanges, undo, useSmallHeap } from './restoring.ts';
import { fixture, race, resultOf, workingFolder } from './support.ts';

const folder = workingFolder();

describe.runIf(findServer('mongod'))('MongoDB', () => {
  serve(startMongo);
  let count = 0;
  async function create() {
    const database = `${url}${++count}_test`;
    const client = await MongoClient.connect(database);
    onTestFinished(() => client.close());
    await client.db().collection('users').insertOne({ name: 'ann' });
    return { database, db: client.db(), users: client.db().collection('users') };
  }

  /** Makes changes as a repetition does, on a connection that Lockstep follows. */
  const repeat = (database: string, change: (db: Db) => Promise<unknown>) =>
    throughWire(database, async (followed) => {
      const client = await MongoClient.connect(followed, { directConnection: true });
      await change(client.db()).finally(() => client.close());
    });

  test("keeps another program's writes, and undoes those of the repetitions", async () => {
    const { database, db, users } = await create();
    const notes = db.collection('notes');
    await notes.insertMany([{ n: 1 }, { n: 2 }]);
    const { adapter, state } = await rehearsed(database);
    await repeat(database, async (own) => {
      await own.collection('users').insertOne({ name: 'copy' });
      await own.collection('users').updateOne({ name: 'x' }, { $set: { n: 1 } }, { upsert: true });
    });
    await users.insertOne({ name: 'bob' });
    await notes.updateOne({ n: 1 }, { $set: { n: 3 } });
    await notes.deleteOne({ n: 2 });
    await db.collection('fresh').insertOne({});
    await putBack(adapter, state);
    expect(await users.distinct('name')).toEqual(['ann', 'bob']);
    expect(await notes.distinct('n')).toEqual([3]);
    expect(await db.collection('fresh').countDocuments()).toBe(1);
    expect(adapter.interference!()).toBeDefined();
  });

  test("keeps another program's update in a collection that a repetition updates", async () => {
    const { database, users } = await create();
    await users.insertMany([{ name: 'bob' }, { name: 'cy' }]);
    const { adapter, state } = await rehearsed(database);
    await repeat(database, async (own) => {
      await own.collection('users').updateMany({ name: { $lt: 'b' } }, { $set: { seen: true } });
      await own.collection('users').insertOne({ name: 'copy' });
    });
    await users.updateMany({}, { $set: { n: 99 } });
    await users.deleteOne({ name: 'cy' });
    await putBack(adapter, state);
    expect(await users.distinct('name', { n: 99 })).toEqual(['ann', 'bob']);
    expect(await users.countDocuments()).toBe(2);
    expect(adapter.interference!()).toBe('changed users');
  });

  test.each(['$merge', '$out'])("keeps another program's %s", async (stage) => {
    const { database, users } = await create();
    const { adapter, state } = await rehearsed(database);
    await repeat(database, (own) => own.collection('users').updateOne({}, { $set: { n: 1 } }));
    await users.aggregate([{ $set: { n: 99 } }, { [stage]: 'users' }]).toArray();
    await putBack(adapter, state);
    expect(await users.distinct('n')).toEqual([99]);
    expect(adapter.interference!()).toBe('changed users');
  });

  test.each(['$merge', '$out'])("undoes a repetition's %s beside one elsewhere", async (stage) => {
    const { database, db, users } = await create();
    const { adapter, state } = await rehearsed(database);
    const pipeline = [{ $set: { n: 1 } }, { [stage]: 'users' }];
    await repeat(database, (own) => own.collection('users').aggregate(pipeline).toArray());
    await adapter.restore(state);
    await repeat(database, (own) => own.collection('users').updateOne({}, { $set: { n: 1 } }));
    await db.client.db('elsewhere').collection('users').aggregate(pipeline).toArray();
    await putBack(adapter, state);
    expect(await users.distinct('n')).toEqual([]);
    expect(adapter.interference!()).toBeUndefined();
  });

  test("keeps another program's update that comes while a restore is running", async () => {
    const { database, users } = await create();
    const { adapter, state } = await rehearsed(database);
    await repeat(database, (own) => own.collection('users').updateOne({}, { $set: { n: 1 } }));
    const { command } = Db.prototype;
    const spy = vi.spyOn(Db.prototype, 'command').mockImplementation(async function (
      this: Db,
      sent,
    ) {
      if (sent.update || sent.delete) await users.updateOne({}, { $set: { n: 99 } });
      return command.call(this, sent);
    });
    await putBack(adapter, state).finally(() => spy.mockRestore());
    expect(await users.distinct('n')).toEqual([99]);
    expect(adapter.interference!()).toBe('changed users');
  });

  test('undoes batches and transactions while another program reads', async () => {
    const { database, db, users } = await create();
    await users.insertMany([{ name: 'bob' }, { name: 'cy' }]);
    await users.createIndex('name', { unique: true });
    const before = await users.find().toArray();
    const { adapter, state } = await rehearsed(database);
    await repeat(database, async (own) => {
      const rename = (from: string, name: string) => ({
        updateOne: { filter: { name: from }, update: { $set: { name } } },
      });
      const swap = [rename('bob', 'x'), rename('cy', 'bob'), rename('x', 'cy')];
      await own.client.withSession((session) =>
        session.withTransaction(() => own.collection('users').bulkWrite(swap, { session })),
      );
      await own.collection('users').findOneAndDelete({ name: 'ann' });
    });
    await users.findOne();
    await db.client.db('elsewhere').collection('users').insertOne({});
    await putBack(adapter, state);
    expect(await users.find().toArray()).toEqual(before);
    expect(adapter.interference!()).toBeUndefined();
  });

  test('leaves no collection of a repetition or of the rehearsal', async () => {
    const { database, db, users } = await create();
    await undo(database, () =>
      repeat(database, async (own) => {
        await own.collection('users').deleteMany();
        await own.collection('new').insertOne({});
      }),
    );
    expect(await db.listCollections().toArray()).toMatchObject([{ name: 'users' }]);
    expect(await users.find().toArray()).toMatchObject([{ name: 'ann' }]);
  });

  test("drops a killed run's scratch collection, and no collection of the user's", async () => {
    const { database, db } = await create();
    await db.collection(scratchName).insertOne({});
    await db.collection('lockstep_rehearsal').insertOne({ n: 7 });
    await undo(database, async () => {});
    expect(await db.collection('lockstep_rehearsal').distinct('n')).toEqual([7]);
    expect(await db.listCollections().toArray()).toHaveLength(2);
  });

  test('does not read an unchanged collection again', async () => {
    const { database, db } = await create();
    await db.collection('untouched').insertOne({});
    const insert = () => db.collection('changed').insertOne({});
    expect(await savesOnlyChanges(database, insert)).toBe(true);
  });

  test('refuses a database that is too large', async () => {
    useSmallHeap();
    const { database, db } = await create();
    await db.collection('uploads').insertOne({ body: 'a'.repeat(2_000_000) });
    await expect(open(database).save()).rejects.toThrow(/more than 1 MB.* uploads/);
  });

  test('refuses too many documents before it reads them', async () => {
    const { database, db } = await create();
    await db.collection('cities').insertMany(Array.from({ length: 100_001 }, () => ({})));
    await db.setProfilingLevel('all');
    await expect(open(database).save()).rejects.toThrow('more than 100,000 rows');
    expect(await db.collection('system.profile').findOne({ 'command.find': 'cities' })).toBeNull();
  });

  test('refuses a document that an insert would change, and leaves it', async () => {
    const { database, users } = await create();
    const empty = new Timestamp({ t: 0, i: 0 });
    // An insert replaces an empty timestamp with the time, and an update does not.
    await users.updateOne({}, { $set: { at: empty } });
    await expect(rehearsed(database)).rejects.toThrow(/documents of users could not be put back/);
    expect((await users.findOne())!.at).toEqual(empty);
  });

  test('a difference after the last restore is an error that names the collection', async () => {
    const { database, users } = await create();
    await expect(undo(database, () => users.createIndex('name'))).rejects.toThrow(/ of users$/);
  });

  test('sees a change stream for as long as it is open', async () => {
    const { database, users } = await create();
    const stream = users.watch([], { maxAwaitTimeMS: 1 });
    await stream.tryNext();
    expect(await open(database).changeStream!()).toMatch(/change stream .*_test\.users/);
    expect(await open(`${url}_other`).changeStream!()).toBeUndefined();
    await stream.close();
    expect(await open(database).changeStream!()).toBeUndefined();
  });

  test('lockstep race skips the pairs once the service has read a change stream', async () => {
    const ran = await race(folder, `${url}_test`, fixture('change-stream'), '--json');
    expect(resultOf(ran)).toMatchObject({
      command: { exitCode: 0 },
      pairs: [
        { name: 'POST /unwatched', outcome: 'ok' },
        { name: 'POST /watched', reason: expect.stringContaining('change stream') },
        { name: 'POST /missed', reason: expect.stringContaining('change stream') },
      ],
    });
  });
});
