/**
 * What the suite's connections have written to a MongoDB server. The server does not say who else
 * uses a database, so a restore needs this to tell its own changes from another program's.
 */
import type { Document } from '../../services/databases/bson.ts';
import { listOf, type Message } from '../../services/databases/mongodb-messages.ts';

type Command = Pick<Message, 'name' | 'body'>;

/** The writes to one collection. */
export interface Written {
  /** The documents that were inserted, by `keyOf`. */
  readonly inserted: Set<string>;
  /** Whether a command may have inserted a document whose `_id` is not known. */
  mayInsertAny: boolean;
  /** The filters of the updates and deletes. */
  readonly filters: Document[];
  /** Whether a command may have changed or deleted a document that none of `filters` matches. */
  mayChange: boolean;
}

export const keyOf = (id: unknown): string => JSON.stringify(id);

/** The namespaces that a command writes to. */
export function namespacesOf({ name, body }: Command): readonly string[] {
  if (name === 'bulkWrite') return listOf(body.nsInfo).map(({ ns }) => String(ns));
  const { $out, $merge } = listOf(body.pipeline).at(-1) ?? {};
  const { replace, merge, reduce } = Object(body.out);
  const output = $out ?? Object($merge).into ?? $merge ?? replace ?? merge ?? reduce ?? body.out;
  const target = output ?? body[name];
  const { db = body.$db, coll = target } = Object(target);
  return typeof coll === 'string' ? [`${db}.${coll}`] : [];
}

/** The `_id` of each document that an upsert has inserted. */
function upsertedIds({ upserted, lastErrorObject }: Document): readonly unknown[] {
  const one = Object(lastErrorObject).upserted;
  return [...listOf(upserted).map(({ _id }) => _id), ...(one === undefined ? [] : [one])];
}

/** With a collation, different texts can be equal, so such a filter counts as matching all. */
function filtersOf({ name, body }: Command): readonly Document[] {
  const parts = /^findAndModify$/i.test(name) ? [body] : listOf(body.updates ?? body.deletes);
  return parts.map(({ q, query, collation }) => (collation ? {} : Object(q ?? query)));
}

/** Whether a decoded value equals only itself. A regular expression and a decimal do not. */
const isExact = (value: unknown): boolean =>
  typeof value === 'number' || (typeof value === 'string' && !/^\/|^-?\d+e-?\d+$/.test(value));

/** False only if the filter asks for another plain value than the document has in a field. */
export function mayMatch(filter: Document, document: Document): boolean {
  return Object.entries(filter).every(([name, wanted]) => {
    const found = document[name];
    const areComparable = isExact(wanted) && isExact(found) && typeof wanted === typeof found;
    return !areComparable || wanted === found;
  });
}

/** Stands for the operations of a command whose number is not known, such as a `$merge`. */
export const manyOperations = 1e9;

/** The most write operations that the server counts for a command in one collection. */
function operationsOf({ name, body }: Command): number {
  if (/^(insert|findAndModify)$/i.test(name)) return 1;
  return listOf(body.updates ?? body.deletes ?? body.ops).length || manyOperations;
}

export class WriteLog {
  /** For each namespace that was ever written to, the sum of `operationsOf`. */
  readonly #operations = new Map<string, number>();
  readonly #recent = new Map<string, Written>();

  noteCommand(command: Command): void {
    const { name, body } = command;
    const ids = listOf(body.documents).map(({ _id }) => _id);
    const isPlain = /^(insert|update|delete|findAndModify)$/i.test(name);
    const filters = filtersOf(command);
    for (const namespace of namespacesOf(command))
      this.#operations.set(namespace, this.operationsIn(namespace) + operationsOf(command));
    for (const written of this.#entriesOf(command)) {
      for (const id of ids) written.inserted.add(keyOf(id));
      // A write that asks for no answer does not learn the `_id` of its upsert.
      const isUnacknowledged = Object(body.writeConcern).w === 0 && name === 'update';
      written.mayInsertAny ||= !isPlain || isUnacknowledged || ids.includes(undefined);
      for (const filter of filters) written.filters.push(filter);
      written.mayChange ||= name !== 'insert' && filters.length === 0;
    }
  }

  noteReply(command: Command, { body }: Pick<Message, 'body'>): void {
    for (const id of upsertedIds(body))
      for (const { inserted } of this.#entriesOf(command)) inserted.add(keyOf(id));
  }

  /** The most write operations that the server can have counted for all commands so far. */
  operationsIn(namespace: string): number {
    return this.#operations.get(namespace) ?? 0;
  }

  /** The writes to the namespace since the last `clear`, if there were any. */
  recentIn(namespace: string): Written | undefined {
    return this.#recent.get(namespace);
  }

  clear(namespace: string): void {
    this.#recent.delete(namespace);
  }

  #entriesOf(command: Command): readonly Written[] {
    return namespacesOf(command).map((namespace) => {
      const written = this.#recent.get(namespace) ?? {
        inserted: new Set<string>(),
        filters: [],
        mayInsertAny: false,
        mayChange: false,
      };
      this.#recent.set(namespace, written);
      return written;
    });
  }
}
