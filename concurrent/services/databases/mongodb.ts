/**
 * A real MongoDB server. A connection of Lockstep's own resets the data, and asks which commands
 * wait.
 */
import { randomBytes } from 'node:crypto';
import { showAddress } from '../network.ts';
import { isMigrationLog, mayBeMigrationLog } from './migration-logs.ts';
import { MongoAdmin } from './mongodb-admin.ts';
import { collectionsOf, markName, saveDocuments } from './mongodb-documents.ts';
import { listOf } from './mongodb-messages.ts';
import { MongoSession, type Run } from './mongodb-session.ts';
import { conditionsOf, fixedFields, meetsNone } from './mongodb-upserts.ts';
import { countedRowsMax } from './ownership.ts';
import type { Server } from './server.ts';

/** Lists the names of the fields that occur in a collection. */
const fieldsPipeline = [
  { $limit: countedRowsMax },
  { $project: { field: { $objectToArray: '$$ROOT' } } },
  { $unwind: '$field' },
  { $group: { _id: '$field.k' } },
];

async function listsMigrations(admin: MongoAdmin, collection: string): Promise<boolean> {
  // migrate-mongo uses `changelog`, which is as generic a name as `migrations`.
  const name = collection.replace(/^changelog/, 'migrations');
  if (!mayBeMigrationLog(name)) return false;
  const fields = (await admin.db()).collection(collection).aggregate(fieldsPipeline);
  return isMigrationLog(name, await fields.map(({ _id }) => String(_id)).toArray());
}

async function countDocuments(admin: MongoAdmin): Promise<number> {
  const db = await admin.db();
  let total = 0;
  for (const { name } of await collectionsOf(admin))
    if (total < countedRowsMax && !(await listsMigrations(admin, name)))
      total += await db.collection(name).countDocuments({}, { limit: countedRowsMax });
  return total;
}

/**
 * The server runs an upsert as a query and an insert, between which Lockstep cannot run another
 * one.
 */
async function checkUpserts(admin: MongoAdmin, run: Run): Promise<void> {
  for (const upsert of run.upserts.splice(0)) {
    const { collection, filter, insertion } = upsert;
    const key = JSON.stringify([collection, filter]);
    const isRival = run.isLeftOut.has(key);
    if (fixedFields(filter).includes('_id') || (!isRival && insertion === undefined)) continue;
    // A transaction that is still open may have created the collection.
    const indexes = await (await admin.db())
      .collection(collection)
      .indexes()
      .catch(() => []);
    const conditions = conditionsOf(filter, indexes);
    const isPartial = conditions.length > 0 && conditions.every(Boolean);
    if (isRival && (conditions.length === 0 || (isPartial && run.isLeftOut.get(key))))
      run.doubt(
        'indivisible-step',
        `Two upserts into ${collection} have the same filter, and ${isPartial ? 'the partial unique index leaves their document out' : 'no unique index covers it'}. ` +
          'At the same moment both may insert, but Lockstep runs each command as a whole. Add an index that covers it.',
      );
    // Later updates may move the document into an index or out of it, so it is looked up at once.
    if (insertion !== undefined)
      run.isLeftOut.set(key, isPartial && (await meetsNone(admin, upsert, conditions)));
  }
}

export function openMongo(url: string, hasRealClock: boolean): Server {
  const admin = new MongoAdmin(url);
  const { address, database } = admin;
  const identity = `Tests may reset ${database} at ${showAddress(address)}.`;
  const marks = async () => (await admin.db()).collection(markName);
  let run: Run | undefined;
  /** A transaction belongs to a session, and outlives its connection. */
  const abortTransactions = async (): Promise<void> => {
    const killSessions = [...(run?.transactions.values() ?? [])].map((id) => admin.exact(id));
    run?.transactions.clear();
    if (killSessions.length > 0) await (await admin.db('admin')).command({ killSessions });
  };
  return {
    name: 'mongodb',
    address,
    database,
    realTimeout: 'transactionLifetimeLimitSeconds',
    usage: async () => ({
      size: await countDocuments(admin),
      unit: 'document',
      clientPorts: await admin.clientPorts(),
      identity,
      isMarked: (await (await marks()).findOne({ identity })) !== null,
    }),
    mark: async () => void (await (await marks()).replaceOne({}, { identity }, { upsert: true })),
    async reset(collections, context) {
      await abortTransactions();
      const salt = randomBytes(6);
      run = {
        ...context,
        hasRealClock,
        salt,
        transactions: new Map(),
        upserts: [],
        isLeftOut: new Map(),
      };
      const db = await admin.db();
      await db.command({ ping: 1 });
      for (const [name, documents] of Object.entries(collections)) {
        await db.collection(name).deleteMany({});
        // The driver adds `_id` to the objects that it gets.
        const copies = listOf(documents).map((one) => ({ ...one }));
        if (copies.length > 0) await db.collection(name).insertMany(copies);
      }
    },
    connect: () => new MongoSession(address, run!),
    areBlocked: (busy) => admin.areWaiting(busy.map(({ id }) => id)),
    afterRequest: async () => run && checkUpserts(admin, run),
    kill: abortTransactions,
    tables: async () => (await saveDocuments(admin)).tables,
    restore: abortTransactions,
    close: () => void admin.close(),
  };
}
