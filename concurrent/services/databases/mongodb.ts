/**
 * A real MongoDB server. A connection of Lockstep's own resets the data, and asks which commands
 * wait.
 */
import { randomBytes } from 'node:crypto';
import { showAddress } from '../network.ts';
import type { Document } from './bson.ts';
import { MongoAdmin } from './mongodb-admin.ts';
import { collectionsOf, markName, saveDocuments } from './mongodb-documents.ts';
import { listOf } from './mongodb-messages.ts';
import { MongoSession, type Run } from './mongodb-session.ts';
import { countedRowsMax, migrationLogs } from './ownership.ts';
import type { Server } from './server.ts';

/** migrate-mongo lists what it has applied here. */
const changeLogs = /^changelog(_lock)?$/;

async function countDocuments(admin: MongoAdmin): Promise<number> {
  const db = await admin.db();
  let total = 0;
  for (const { name } of await collectionsOf(admin))
    if (!migrationLogs.test(name) && !changeLogs.test(name) && total < countedRowsMax)
      total += await db.collection(name).countDocuments({}, { limit: countedRowsMax });
  return total;
}

/** The fields that a filter sets equal to a value, which an upsert copies into its document. */
function fixedFields(filter: Document): readonly string[] {
  return Object.entries(filter).flatMap(([name, value]) => {
    if (name === '$and') return listOf(value).flatMap(fixedFields);
    const [first = ''] = typeof value === 'object' ? Object.keys(value ?? {}) : [];
    return first === '$eq' || !first.startsWith('$') ? [name] : [];
  });
}

/**
 * The server runs an upsert as a query and an insert, between which Lockstep cannot run another
 * one.
 */
async function checkUpserts(admin: MongoAdmin, run: Run): Promise<void> {
  for (const [name, filter] of run.rivals.splice(0)) {
    const fields = fixedFields(filter);
    if (fields.includes('_id')) continue;
    // A transaction that is still open may have created the collection.
    const indexes = await (await admin.db())
      .collection(name)
      .indexes()
      .catch(() => []);
    const matching = indexes.filter(
      ({ unique, key }) => unique && Object.keys(key).every((field) => fields.includes(field)),
    );
    if (matching.length === 0)
      run.doubt(
        'indivisible-step',
        `Two upserts into ${name} have the same filter, and no unique index covers it. ` +
          'At the same moment both may insert, but Lockstep runs each command as a whole. Add the index.',
      );
    // A sparse index has the new document, because the filter gives it every field of the index.
    else if (matching.every((index) => index.partialFilterExpression))
      run.remark(
        `Two upserts into ${name} have the same filter, and its unique index is partial. ` +
          'If the index leaves their document out, both may insert, which no schedule shows.',
      );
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
        inserted: new Set(),
        rivals: [],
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
