/**
 * A stub resolver resolves one name at a time, and retries until its recursive resolver replies. It
 * has no cache.
 */
import {
  type ClientState,
  type RetryingClient,
  retryingClient,
} from '../lib/client/retrying-client.ts';
import { type DnsRecord, type Message, type Operation, questionFor } from './message.ts';
import type { Setting } from './options.ts';

export type Stub = ClientState<Extract<Operation, { type: 'resolve' }>>;

export type StubProgram = RetryingClient<Stub, Message, readonly DnsRecord[]>;

export function stubProgram({ resolver: dest, secondTicks, numbersAtOnce }: Setting): StubProgram {
  return retryingClient<Stub, Message, readonly DnsRecord[]>({
    initial: {},
    retryTicks: secondTicks,
    numbersAtOnce,
    request: ({ self: source, number }, question) => ({
      type: 'Resolve',
      source,
      dest,
      number,
      ...questionFor(question.name, question),
    }),
    outcome({ number }, message) {
      if (message.type !== 'Resolved' || message.number !== number) return undefined;
      if (message.records.length > 0) return { type: 'ok', output: message.records };
      return { type: 'fail', reason: 'SERVFAIL: the resolver found no answer' };
    },
    unanswered: () => ({ type: 'fail', reason: 'the caller has given up' }),
  });
}
