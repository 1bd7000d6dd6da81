/**
 * A client whose operations are whole transactions. If the store aborts one or loses it in a crash,
 * the client executes all of it again under the next number, since its earlier reads may be stale.
 * After sending `Commit` it waits for the outcome.
 *
 * A restarted client asks the store to abort its open transaction. If that request is lost, the
 * client's next transaction or the store's idle timeout aborts it.
 */
import type { Effect, GiveUp, NamedValues, Outcome, Program, Step } from '../../protocol.ts';
import type { BlockTaken } from '../client/request-numbers.ts';
import {
  beginRequest,
  type ClientState,
  endRequest,
  sendRequest,
  startClient,
} from '../client/retrying-client.ts';
import { send } from '../effects.ts';
import type { Value } from './keys.ts';
import {
  type Access,
  isReading,
  type Message,
  type Reply,
  type StepName,
  storeName,
} from './message.ts';

export interface Operation {
  readonly accesses: readonly Access[];
}

/** What each access gave: a value, the keys and values of a range, null for what was written. */
export type Output = readonly (Value | null | NamedValues<Value>)[];

/** Each attempt at an operation is a transaction with a number of its own. */
export interface Client extends ClientState<Operation> {
  readonly attempts: number;
  readonly step: StepName;
  readonly outputs: Output;
  /** The incarnation of the store in which this attempt began, if the store names it. */
  readonly incarnation: number | undefined;
}

export interface ClientOptions {
  readonly attemptsMax: number;
  readonly numbersAtOnce: number;
}

type ClientEffect = Effect<Message, BlockTaken>;

type ClientStep = Step<Client, ClientEffect> | undefined;

const retryTicks = 30;
const rules = { retryTicks, request: ask };
const idle = { attempts: 0, step: 'begin', outputs: [], incarnation: undefined } as const;

export function clientProgram(
  options: ClientOptions,
): Program<Client, Message, BlockTaken, Operation, GiveUp, ClientEffect> {
  return {
    start(self, records) {
      const state = { ...startClient(self, records, options.numbersAtOnce), ...idle };
      return { state, effects: state.number === 0 ? [] : [abort(state)] };
    },
    call: (client, operation) =>
      client.open === undefined ? attempt(options, client, operation) : undefined,
    receive: (client, message) =>
      message.type === 'Reply' ? hear(options, client, message) : undefined,
    timeout: (client) => sendRequest(client, rules),
    input: giveUp,
  };
}

/** The whole transaction, from the start. */
function attempt(
  { numbersAtOnce }: ClientOptions,
  client: Client,
  operation: Operation,
): ClientStep {
  const state: Client = {
    ...client,
    attempts: client.attempts + 1,
    step: 'begin',
    incarnation: undefined,
  };
  return beginRequest(state, operation, { ...rules, numbersAtOnce });
}

function abort({ self: source, number }: Client): ClientEffect {
  return send({ type: 'Abort', source, dest: storeName, number });
}

function ask(
  { self: source, number, step, incarnation }: Client,
  { accesses }: Operation,
): Message {
  const envelope = { source, dest: storeName, number, ...(incarnation && { incarnation }) };
  // A store that knows at the beginning that a transaction only reads need not watch it for as
  // long.
  if (step === 'begin') return { type: 'Begin', ...envelope, readOnly: accesses.every(isReading) };
  if (step === 'end') return { type: 'Commit', ...envelope };
  return { type: 'Access', ...envelope, step, access: accesses[step] as Access };
}

function hear(options: ClientOptions, client: Client, reply: Reply): ClientStep {
  const { number, step, result, incarnation } = reply;
  if (client.open === undefined || number !== client.number) return undefined;
  // An earlier incarnation may have ended a transaction under this number.
  if ((incarnation ?? 0) < (client.incarnation ?? 0)) return undefined;
  if (result.type === 'committed') return end(client, { type: 'ok', output: client.outputs });
  if (result.type === 'rejected' || result.type === 'gone') {
    if (client.attempts < options.attemptsMax) return attempt(options, client, client.open);
    return end(client, { type: 'fail', reason: result.type });
  }
  if (step !== client.step) return undefined;
  const outputs = result.type === 'begun' ? [] : [...client.outputs, result.value];
  const next = outputs.length < client.open.accesses.length ? outputs.length : 'end';
  return sendRequest<Client, Message>({ ...client, step: next, outputs, incarnation }, rules);
}

/** The outcome is unknown once `Commit` was sent. */
function giveUp(client: Client): ClientStep {
  if (client.step === 'end') return end(client, { type: 'info', reason: 'no answer' });
  const ended = end(client, { type: 'fail', reason: 'given up' });
  return ended && { ...ended, effects: [abort(client), ...ended.effects] };
}

function end(client: Client, outcome: Outcome<Output>): ClientStep {
  return endRequest<Client, Output>({ ...client, ...idle }, outcome);
}
