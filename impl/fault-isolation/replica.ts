/** The durable state of a cell's store: what it has of each tenant. */
import { withEntry } from '../lib/collections/sorted-map.ts';
import { persist } from '../lib/effects.ts';
import type { Effect, NodeId, Step } from '../protocol.ts';
import { type Change, changesAfter, emptyFeed, type Feed, withChange } from './change-feed.ts';
import type { Message, Row } from './message.ts';

interface Stage {
  readonly status: 'absent' | 'importing' | 'active' | 'exporting' | 'fenced';
  /**
   * The epoch in which the tenant came. It outlasts the data, so that a delayed import is refused.
   */
  readonly epoch: number;
  /** The version at which the export began, or 0. */
  readonly mark: number;
}

export interface Replica extends Stage {
  readonly rows: Feed<Row>;
}

export interface Store {
  readonly self: NodeId;
  readonly replicas: ReadonlyMap<string, Replica>;
}

export type StoreRecord = { readonly tenant: string } & (
  | ({ readonly type: 'stage' } & Stage)
  | { readonly type: 'rows'; readonly changes: readonly Change<Row>[] }
);

export type StoreStep = Step<Store, Effect<Message, StoreRecord, never>>;

export function replicaOf({ replicas }: Store, tenant: string): Replica {
  return replicas.get(tenant) ?? { status: 'absent', epoch: 0, mark: 0, rows: emptyFeed };
}

function updated(replica: Replica, record: StoreRecord): Replica {
  if (record.type === 'stage') {
    const { status, epoch, mark } = record;
    return { status, epoch, mark, rows: status === 'absent' ? emptyFeed : replica.rows };
  }
  const isFollowed = replica.status === 'exporting' || replica.status === 'fenced';
  return {
    ...replica,
    rows: record.changes.reduce(
      (rows, change) => withChange(rows, change, isFollowed),
      replica.rows,
    ),
  };
}

function withRecord(store: Store, record: StoreRecord): Store {
  const replica = updated(replicaOf(store, record.tenant), record);
  return { ...store, replicas: withEntry(store.replicas, record.tenant, replica) };
}

export function recorded(store: Store, record: StoreRecord): StoreStep {
  return { state: withRecord(store, record), effects: [persist(record)] };
}

export function staged(store: Store, tenant: string, change: Partial<Stage>): StoreStep {
  const { status, epoch, mark } = replicaOf(store, tenant);
  return recorded(store, { type: 'stage', tenant, status, epoch, mark, ...change });
}

export function restore(self: NodeId, records: readonly StoreRecord[]): Store {
  return records.reduce(withRecord, { self, replicas: new Map() });
}

export function compacted(self: NodeId, records: readonly StoreRecord[]): readonly StoreRecord[] {
  return [...restore(self, records).replicas].flatMap(
    ([tenant, { rows, ...stage }]): StoreRecord[] => {
      const changes = changesAfter(rows, 0);
      // An imported change may have consisted of a tombstone alone. Its version still is the
      // cursor.
      const last =
        rows.version > (changes.at(-1)?.version ?? 0)
          ? [{ version: rows.version, entries: [] }]
          : [];
      const stored = [...changes, ...last].map(
        (change) => ({ type: 'rows', tenant, changes: [change] }) as const,
      );
      return [{ type: 'stage', tenant, ...stage }, ...stored];
    },
  );
}
