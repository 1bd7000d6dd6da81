/**
 * A cell's store executes the requests of the tenants that it serves. It ignores all others, and
 * their clients retry.
 */
import { send } from '../lib/effects.ts';
import type { Answer, Value } from '../lib/key-value.ts';
import { andThen } from '../lib/steps.ts';
import type { Program } from '../protocol.ts';
import { type Change, valueAt } from './change-feed.ts';
import type { Message, Request, Row } from './message.ts';
import { receiveBatch, receiveDrop, receiveImport, receivePull } from './migration.ts';
import type { Config } from './options.ts';
import {
  compacted,
  recorded,
  replicaOf,
  restore,
  type Store,
  type StoreRecord,
  type StoreStep,
} from './replica.ts';

function reply(store: Store, { client: dest, number }: Request, answer: Answer): StoreStep {
  return {
    state: store,
    effects: [send({ type: 'Reply', source: store.self, dest, number, answer })],
  };
}

/** The new value and the answer are one change, so they are durable and copied together.
 *  @spec Cells!Write */
function write(
  store: Store,
  request: Request,
  { answer, entries }: { answer: Answer; entries: Change<Row>['entries'] },
): StoreStep {
  const { client, number, operation } = request;
  const { tenant } = operation;
  const version = replicaOf(store, tenant).rows.version + 1;
  const change: Change<Row> = {
    version,
    entries: [...entries, [`client ${client}`, { number, answer }]],
  };
  return andThen(recorded(store, { type: 'rows', tenant, changes: [change] }), (state) =>
    reply(state, request, answer),
  );
}

function execute(store: Store, request: Request): StoreStep | undefined {
  const { client, number, operation } = request;
  const { status, rows } = replicaOf(store, operation.tenant);
  if (status !== 'active' && status !== 'exporting') return undefined;

  const name = `key ${operation.key}`;
  const value = valueAt(rows, name) as Value;
  if (operation.type === 'get') return reply(store, request, value);
  const last = valueAt(rows, `client ${client}`) as Exclude<Row, Value> | null;
  if (last !== null && number <= last.number)
    return number === last.number ? reply(store, request, last.answer) : undefined;
  if (operation.type === 'put')
    return write(store, request, { answer: null, entries: [[name, operation.value]] });
  const answer = value === operation.from;
  return write(store, request, { answer, entries: answer ? [[name, operation.to]] : [] });
}

export function storeProgram(config: Config): Program<Store, Message, StoreRecord> {
  return {
    start: (self, records) => ({ state: restore(self, records), effects: [] }),
    receive(store, message) {
      if (message.type === 'Import') return receiveImport(store, message);
      if (message.type === 'Pull') return receivePull(store, message, config);
      if (message.type === 'Batch') return receiveBatch(store, message, config);
      if (message.type === 'Drop') return receiveDrop(store, message);
      return message.type === 'Execute' ? execute(store, message.request) : undefined;
    },
    compacted,
  };
}
