/** The adapter for MongoDB. */

import { lasting } from '../../services/databases/checksums.ts';
import { openMongo } from '../../services/databases/mongodb.ts';
import { MongoAdmin } from '../../services/databases/mongodb-admin.ts';
import {
  reasonOf,
  rehearseDocuments,
  type SavedDocuments,
  saveDocuments,
} from '../../services/databases/mongodb-documents.ts';
import {
  databasesOf,
  endsTransaction,
  isChore,
  listOf,
  type Message,
  messagesOf,
} from '../../services/databases/mongodb-messages.ts';
import { counted, described, outcomeOf } from '../../services/databases/mongodb-text.ts';
import { Backlog, Refusal } from '../../services/databases/server.ts';
import { serverKey } from '../protocol.ts';
import type { Adapter, Statement, Wire } from './adapter.ts';
import { MongoContents } from './mongodb-contents.ts';
import { MongoRestorer } from './mongodb-restorer.ts';
import { Upserts } from './mongodb-upserts.ts';
import { namespacesOf, WriteLog } from './mongodb-writes.ts';

const onlyReads =
  /^(find|getMore|count|distinct|aggregate|killCursors|list\w+|(coll|db)Stats|explain)$/;

/** The collections that the stages of a pipeline read, at any depth. */
function joinedBy(pipeline: unknown): readonly string[] {
  if (typeof pipeline !== 'object' || pipeline === null) return [];
  const { $lookup, $graphLookup, $unionWith } = Object(pipeline);
  const name = ($lookup ?? $graphLookup)?.from ?? $unionWith?.coll ?? $unionWith;
  return [
    ...(typeof name === 'string' ? [name] : []),
    ...Object.values(pipeline).flatMap(joinedBy),
  ];
}

/** A command that changes the catalogue or the server, in the text of its statement. */
const definitionCommand =
  /^(?:start transaction; )?(?:[^{[]*\.)?((?:create|drop|grant|revoke)\w*|collMod|convertToCapped|renameCollection|update(?:User|Role))(?: |$)/;

/** Whether a command may write. An aggregation does so if it ends with `$out` or `$merge`. */
function mayWrite({ name, body }: Message): boolean {
  const { $out, $merge } = listOf(body.pipeline).at(-1) ?? {};
  return !onlyReads.test(name) || ($out ?? $merge) !== undefined;
}

/** The databases that each statement names. */
const databasesByStatement = new WeakMap<Statement, readonly string[]>();

/**
 * Describes the first of these cursors' namespaces that gets the database's changes. A stream of
 * `admin` has the changes of all databases, as does the log in `local`.
 */
function streamAmong(namespaces: readonly string[], database: string): string | undefined {
  const found = namespaces.find((namespace) =>
    [database, 'admin', 'local'].includes(namespace.split('.')[0]!),
  );
  return found && `a change stream or tailable cursor on ${found.replace(/\.\$cmd.*/, '')}`;
}

/** What the wires and the adapters of one server share. */
interface ServerState {
  /** The sessions that have an open transaction, which may use any connection. */
  readonly transactions: Set<string>;
  /**
   * The namespaces of the *tailing* cursors, which wait for changes, by their ids. A closed one
   * stays here, because the suite may resume it from a position before a race.
   */
  readonly tailingCursors: Map<unknown, string>;
  readonly upserts: Upserts;
  readonly writes: WriteLog;
}

/** A pipeline has the collections that it joins or fills as values, but the text must name them. */
function textOf(command: Message): string {
  const { pipeline } = command.body;
  const filled = pipeline ? namespacesOf(command).map((one) => one.replace(/.*?\./, '')) : [];
  const names = [...joinedBy(pipeline), ...filled];
  return described(command, (value) => names.find((name) => name === value) ?? '?');
}

/** By `serverKey`. The adapter of a database must know what any connection has sent to it. */
const servers = new Map<string, ServerState>();

function stateOf(key: string): ServerState {
  const state = servers.get(key) ?? {
    transactions: new Set(),
    tailingCursors: new Map(),
    upserts: new Upserts(),
    writes: new WriteLog(),
  };
  servers.set(key, state);
  return state;
}

class MongoWire implements Wire {
  id = 0;
  isOpaque = false;
  result = '';
  readonly #transactions: Set<string>;
  readonly #messages = new WeakMap<Statement, Message>();
  /** The messages to which the server owes an answer, by their ids. */
  readonly #unanswered = new Map<number, Message>();
  readonly #writes: WriteLog;
  readonly #tailingCursors: ServerState['tailingCursors'];
  readonly #upserts: Upserts;
  /** The unanswered messages that open a tailing cursor. */
  readonly #tailingRequests = new Set<number>();
  readonly #fromClient = new Backlog();
  readonly #fromServer = new Backlog();
  /** The session of the last message that was forwarded. */
  #session = '';

  constructor({ transactions, tailingCursors, upserts, writes }: ServerState) {
    this.#writes = writes;
    this.#transactions = transactions;
    this.#tailingCursors = tailingCursors;
    this.#upserts = upserts;
  }

  get isBusy(): boolean {
    return this.#unanswered.size > 0;
  }

  get isInTransaction(): boolean {
    return this.#transactions.has(this.#session);
  }

  split(bytes: Buffer): readonly Statement[] {
    this.#fromClient.add(bytes);
    return [...messagesOf(this.#fromClient)].map((message) => {
      this.isOpaque ||= message.opacity !== undefined;
      const isStatement = !this.isOpaque && !isChore(message) && !this.#waitsOnPurpose(message);
      const statement: Statement = {
        bytes: message.bytes,
        text: isStatement ? textOf(message) : undefined,
        mayWrite: isStatement && mayWrite(message),
        database: isStatement ? databasesOf(message).findLast((name) => name !== '*') : undefined,
      };
      this.#messages.set(statement, message);
      if (statement.mayWrite) databasesByStatement.set(statement, databasesOf(message));
      if (statement.mayWrite) this.#upserts.note(statement.text!, message);
      return statement;
    });
  }

  sent(statement: Statement): void {
    const message = this.#messages.get(statement)!;
    const { id, body, hasMoreToCome } = message;
    if (!hasMoreToCome && !this.#waitsOnPurpose(message)) this.#unanswered.set(id, message);
    if (statement.mayWrite) this.#writes.noteCommand(message);
    this.#noteCursorRequest(message);
    this.#session = JSON.stringify(body.lsid) ?? '';
    const leavesTransactionOpen = body.autocommit === false && !endsTransaction(message);
    if (leavesTransactionOpen) this.#transactions.add(this.#session);
    else this.#transactions.delete(this.#session);
    this.result = '';
  }

  received(bytes: Buffer): Buffer {
    this.#fromServer.add(bytes);
    for (const reply of messagesOf(this.#fromServer)) {
      const { connectionId, cursor } = reply.body;
      if (typeof connectionId === 'number') this.id = connectionId;
      const { id, ns } = Object(cursor);
      if (this.#tailingRequests.delete(reply.responseTo) && id) this.#tailingCursors.set(id, ns);
      const command = this.#unanswered.get(reply.responseTo);
      if (command === undefined) continue;
      this.#unanswered.delete(reply.responseTo);
      this.#writes.noteReply(command, reply);
      if (mayWrite(command)) this.#upserts.note(textOf(command), command, reply);
      // The message of an error may quote a value.
      const { error, count } = outcomeOf(reply);
      this.result = error
        ? `error: ${error.code === 11_000 ? 'DuplicateKey' : error.code}`
        : counted(count);
    }
    return bytes;
  }

  #noteCursorRequest({ id, body }: Message): void {
    if (body.tailable || listOf(body.pipeline)[0]?.$changeStream) this.#tailingRequests.add(id);
  }

  /**
   * Whether the server delays its answer on purpose, as for a driver's monitor or a change stream.
   */
  #waitsOnPurpose({ name, body }: Message): boolean {
    return (
      'maxAwaitTimeMS' in body || (name === 'getMore' && this.#tailingCursors.has(body.getMore))
    );
  }
}

export function mongoAdapter(url: string): Adapter<SavedDocuments> {
  const admin = new MongoAdmin(url);
  const shared = stateOf(serverKey(admin.address));
  const restorer = new MongoRestorer(admin, shared.writes);
  const contents = new MongoContents(admin, shared.transactions);
  const rehearsed = new WeakSet<readonly Buffer[]>();
  const save = async (): Promise<SavedDocuments> => {
    await contents.requireSmallEnough();
    return saveDocuments(admin, await contents.reader());
  };
  const refuse = (error: Error): Promise<never> => Promise.reject(new Refusal(reasonOf(error)));
  return {
    name: 'MongoDB',
    address: admin.address,
    database: admin.database,
    wire: () => new MongoWire(shared),
    server: async () => openMongo(url, true),
    // A connection belongs to no database.
    clientPorts: async () => [],
    areWaiting: (ids) => admin.areWaiting(ids),
    save: () => save().catch(refuse),
    async indirections() {
      const views = await (await admin.db())
        .listCollections({ type: 'view' }, { nameOnly: false })
        .toArray();
      const definitions = views.map(({ name, options }) => ({
        name,
        sql: `from ${[options?.viewOn, ...joinedBy(options?.pipeline)]}`,
      }));
      // A `getMore` may continue a join, whose collections the request's `aggregate` has named.
      return [...definitions, { name: 'getMore', sql: '' }];
    },
    namedDatabases: (statement) =>
      databasesByStatement.get(statement)?.filter((name) => name !== '*') ?? [],
    lastingEffect(before, { definitions }) {
      const [name] =
        [...before.definitions].find(([key, old]) => definitions.get(key) !== old) ?? [];
      return lasting(name && `the definition of ${name}`);
    },
    lastingEffectOf({ text = '' }) {
      const [, command] = definitionCommand.exec(text) ?? [];
      return command && `the schema (${command})`;
    },
    interference: () => restorer.changedByOthers && `changed ${restorer.changedByOthers}`,
    keeping(state, now, kept) {
      const current = [...kept.keys()].map(
        (name) => [name, now.documents.get(name) ?? []] as const,
      );
      return { ...state, documents: new Map([...state.documents, ...current]) };
    },
    async changeStream() {
      // A server before version 4.2 does not list cursors.
      const open = await admin.tailedNamespaces().catch(() => []);
      return streamAmong([...shared.tailingCursors.values(), ...open], admin.database);
    },
    racesInServer: (texts) => shared.upserts.racesOf(texts, admin),
    async rehearse(state) {
      await rehearseDocuments(admin, state, rehearsed).catch(refuse);
      await restorer.begin(state).catch(refuse);
    },
    restore: (state) =>
      contents
        .reader()
        .then((reader) => restorer.restore(state, reader))
        .catch(refuse),
    reorder: (state) => restorer.dropNewCollections(state),
    verify: () => restorer.verify().catch(refuse),
    reconnect: () => admin.close().then(() => admin.db()),
    release() {
      restorer.end();
      return admin.close();
    },
  };
}
