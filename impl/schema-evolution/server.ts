/**
 * A server maintains the index as far as its schema version requires. It may use an old version
 * until the store refuses that. Then it adopts the newest one and retries, unnoticed by its caller.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  type ClientState,
  endRequest,
  type RequestRules,
  retryingClient,
  sendRequest,
} from '../lib/client/retrying-client.ts';
import type { GiveUp, Program, Step } from '../protocol.ts';
import type { Message, MessageOf, Operation, SchemaEffect, Setting, Stage } from './message.ts';

export interface Server extends ClientState<Operation> {
  readonly setting: Setting;
  /** The version of its schema, or 0 until the first reply. The store refuses version 0. */
  readonly version: number;
  /** What its schema says of the index. */
  readonly stage: Stage;
}

type ServerStep = Step<Server, SchemaEffect>;

/** What a server does with the index, by what its schema says of it. */
const indexUse = {
  absent: { drops: false, adds: false, reads: false },
  'delete-only': { drops: true, adds: false, reads: false },
  'write-only': { drops: true, adds: true, reads: false },
  public: { drops: true, adds: true, reads: true },
} as const satisfies Record<Stage, object>;

/** The row and its entries, in one transaction.
 *  @spec OnlineSchemaChange!Change */
export function change(
  { setting, self: source, version, stage, number }: Server,
  { key, value }: Extract<Operation, { type: 'put' }>,
): MessageOf<'Change'> {
  const { drops, adds } = indexUse[stage];
  return {
    type: 'Change',
    source,
    dest: setting.store,
    number,
    version,
    key,
    value,
    drops,
    add: adds && value !== null ? [[key, value]] : [],
  };
}

function requestOf(state: Server, operation: Operation): Message {
  const { setting, self: source, version, stage, number } = state;
  const about = { source, dest: setting.store, number, version };
  switch (operation.type) {
    case 'put':
      return change(state, operation);
    case 'get':
      return { type: 'Read', ...about, key: operation.key };
    case 'find': {
      const by = indexUse[stage].reads ? 'index' : 'table';
      return { type: 'Find', ...about, value: operation.value, by };
    }
  }
}

/**
 * Adopts the schema of every reply. A delayed reply may bring an old version, which the store will
 * refuse.
 */
function receive(
  before: Server,
  message: Message,
  rules: RequestRules<Server, Message>,
): ServerStep | undefined {
  const { open, number } = before;
  if (open === undefined) return undefined;
  if (!('stage' in message) || message.number !== number) return undefined;
  const state = { ...before, version: message.version, stage: message.stage };
  switch (message.type) {
    case 'Refused':
      return sendRequest(state, rules);
    case 'Done':
      return endRequest(state, { type: 'ok', output: null });
    case 'Found':
      return endRequest(state, { type: 'ok', output: message.keys });
    case 'Row':
      return endRequest(state, { type: 'ok', output: message.value });
  }
}

export type ServerProgram = Program<Server, Message, BlockTaken, Operation, GiveUp, SchemaEffect>;

export function serverProgram(setting: Setting): ServerProgram {
  const retryTicks = setting.retry[0]?.ticks ?? Number.POSITIVE_INFINITY;
  const rules = { retryTicks, numbersAtOnce: setting.numbersAtOnce, request: requestOf };
  const initial = { setting, version: 0, stage: 'absent' } as const;
  return {
    ...retryingClient<Server, Message, never>({ ...rules, initial }),
    receive: (state, message) => receive(state, message, rules),
  };
}
