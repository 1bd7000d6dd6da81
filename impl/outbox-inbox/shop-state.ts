/** The state of the shop's database, and how each record of its log changes it. */
import { type RequestTable, recordRequest } from '../lib/client/request-table.ts';
import { sortedMap, withEntry, without } from '../lib/collections/sorted-map.ts';
import type { NodeId } from '../protocol.ts';
import type { MessageOf, OrderEvent, Requester, Setting, ShopRecord } from './message.ts';

export interface Row {
  readonly version: number;
  readonly value: string;
}

interface Transaction {
  /** With log tailing its number is 0 until the commit. */
  readonly event: OrderEvent;
  /** Absent if the shop itself makes the change. */
  readonly asker?: Requester | undefined;
}

export interface Shop {
  readonly setting: Setting;
  /** The last number that an event was given. */
  readonly last: number;
  /** The open transactions, by the order that each has locked. A crash rolls them back. */
  readonly open: ReadonlyMap<string, Transaction>;
  /**
   * The requests that wait for the lock of their order, oldest first. At most one of each client.
   * Volatile.
   */
  readonly waiting: readonly MessageOf<'Change'>[];
  readonly rows: ReadonlyMap<string, Row>;
  /** The last committed request of each client. */
  readonly requests: RequestTable;
  /**
   * The committed events after the cursor, by number: the outbox table, or the retained part of the
   * log.
   */
  readonly outbox: ReadonlyMap<number, OrderEvent>;
  /** The cursor: the broker has confirmed every event up to this number. */
  readonly done: number;
  /** The relays that have reached the end of the log, and wait for the next commit. Volatile. */
  readonly tailing: ReadonlySet<NodeId>;
}

/** Replaces all records before it. */
export interface Snapshot extends Pick<Shop, 'last' | 'rows' | 'requests' | 'done'> {
  readonly type: 'snapshot';
  readonly outbox: readonly OrderEvent[];
}

export function withRecord(state: Shop, record: ShopRecord | Snapshot): Shop {
  switch (record.type) {
    case 'begun':
      return { ...state, last: record.number };
    case 'placed': {
      const { asker, event } = record;
      const { number, order, version, value } = event;
      const { requests } = state;
      return {
        ...state,
        last: Math.max(state.last, number),
        rows: withEntry(state.rows, order, { version, value }),
        requests: asker ? recordRequest(requests, asker.client, asker.request) : requests,
        outbox: withEntry(state.outbox, number, event),
      };
    }
    case 'marked': {
      let { outbox } = state;
      for (const number of state.outbox.keys()) {
        if (number > record.number) break;
        outbox = without(outbox, number);
      }
      return { ...state, done: record.number, outbox };
    }
    case 'snapshot': {
      const { type: _, outbox, ...stored } = record;
      return {
        ...state,
        ...stored,
        outbox: sortedMap(outbox.map((one) => [one.number, one] as const)),
      };
    }
  }
}

export function restored(setting: Setting, records: readonly (ShopRecord | Snapshot)[]): Shop {
  return records.reduce<Shop>(withRecord, {
    setting,
    last: 0,
    open: new Map(),
    waiting: [],
    rows: new Map(),
    requests: new Map(),
    outbox: new Map(),
    done: 0,
    tailing: new Set(),
  });
}
