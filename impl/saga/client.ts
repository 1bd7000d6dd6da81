/** A client books trips at the agency and queries companies. It retries until it gets a reply. */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { type ClientState, retryingClient } from '../lib/client/retrying-client.ts';
import { complete } from '../lib/effects.ts';
import type { GiveUp, Outcome, Program } from '../protocol.ts';
import type { Availability, Ending, Message, Operation, SagaEffect, Setting } from './message.ts';

export type Client = ClientState<Operation>;

function outcome({ number }: Client, message: Message): Outcome<Ending | Availability> | undefined {
  if (message.type !== 'Ended' && message.type !== 'Seen') return undefined;
  if (message.request !== number) return undefined;
  return { type: 'ok', output: message.type === 'Ended' ? message.ending : message.seen };
}

/**
 * An invalid request would never get a reply. A retriable step cannot be refused, so its item must
 * exist.
 */
function isValid(operation: Operation, { companies }: Setting): boolean {
  if (operation.type === 'look') return companies.has(operation.company);
  const { trip, afterPivot = [] } = operation;
  return (
    trip.length > 0 &&
    afterPivot.every(({ company, item }) => companies.get(company)?.has(item)) &&
    [...trip, ...afterPivot].every(
      ({ company, amount }) => companies.has(company) && Number.isSafeInteger(amount) && amount > 0,
    )
  );
}

export type ClientProgram = Program<Client, Message, BlockTaken, Operation, GiveUp, SagaEffect>;

export function clientProgram(setting: Setting): ClientProgram {
  const client = retryingClient<Client, Message, Ending | Availability>({
    initial: {},
    retryTicks: setting.ticks.retry,
    request: ({ self: source, number: request }, open) =>
      open.type === 'book'
        ? { ...open, type: 'Book', source, dest: setting.agency, request }
        : { type: 'Look', source, dest: open.company, request, item: open.item },
    outcome,
  });
  return {
    ...client,
    call(state, operation) {
      if (isValid(operation, setting)) return client.call(state, operation);
      return { state, effects: [complete({ type: 'fail', reason: 'the request makes no sense' })] };
    },
  };
}
