/**
 * The retrying client, alone and with a deduplicating server over a network that loses, duplicates
 * and reorders messages.
 */
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { backoffTicks, jitteredTicks } from '../../impl/lib/client/backoff.ts';
import type { BlockTaken } from '../../impl/lib/client/request-numbers.ts';
import {
  isNewRequest,
  type RequestTable,
  recordRequest,
  requestStatus,
} from '../../impl/lib/client/request-table.ts';
import {
  type ClientDefinition,
  type ClientState,
  nextServer,
  retryingClient,
} from '../../impl/lib/client/retrying-client.ts';
import { cancelTimer, complete, persist, send, setTimer } from '../../impl/lib/effects.ts';
import type { Effect, Envelope, Step } from '../../impl/protocol.ts';

interface Message extends Envelope {
  readonly number: number;
  readonly text: string;
}

interface Client extends ClientState<string> {
  readonly server: string;
}

const request = (dest: string, number = 1, text = 'put'): Message => ({
  type: 'Request',
  source: 'c1',
  dest,
  number,
  text,
});
const reply = (type: string, number: number, text: string): Message => ({
  type,
  source: 's1',
  dest: 'c1',
  number,
  text,
});
const noAnswer = complete({ type: 'info', reason: 'no answer' });

function program(changes: Partial<ClientDefinition<Client, Message, string>> = {}) {
  return retryingClient<Client, Message, string>({
    initial: { server: 's1' },
    retryTicks: 10,
    request: ({ server, number }, text) => request(server, number, text),
    failover: (state) => ({ ...state, server: nextServer(['s1', 's2', 's3'], state.server) }),
    redirect: (state, { type, number, text }) =>
      type === 'Redirect' && number === state.number ? { ...state, server: text } : undefined,
    outcome: (state, { type, number, text }) =>
      type === 'Reply' && number === state.number ? { type: 'ok', output: text } : undefined,
    ...changes,
  });
}

/**
 * A started client. Each method returns the effects of its input, or undefined if the input is
 * ignored.
 */
function driver(changes: Parameters<typeof program>[0] = {}) {
  const client = program(changes);
  const records: BlockTaken[] = [];
  let { state } = client.start('c1', records, new Map());
  const take = (step: Step<Client, Effect<Message, BlockTaken, string>> | undefined) => {
    state = step?.state ?? state;
    for (const effect of step?.effects ?? [])
      if (effect.kind === 'persist') records.push(effect.record);
    return step?.effects;
  };
  return {
    state: () => state,
    call: (text = 'put') => take(client.call(state, text)),
    receive: (message: Message) => take(client.receive(state, message)),
    timeout: (timer = 'retry') => take(client.timeout(state, timer)),
    giveUp: () => take(client.input(state, { type: 'give up' })),
    restart: () => take(client.start('c1', records, new Map())),
  };
}

test('a request is numbered durably, retried at the next server, and completed once', () => {
  const client = driver();
  expect(client.call()).toEqual([
    persist('block of numbers'),
    send(request('s1')),
    setTimer('retry', 10),
  ]);
  expect(client.timeout()).toEqual([send(request('s2')), setTimer('retry', 10)]);
  expect(client.receive(reply('Reply', 1, 'done'))).toEqual([
    complete({ type: 'ok', output: 'done' }),
    cancelTimer('retry'),
  ]);
  expect([client.receive(reply('Reply', 1, 'done')), client.timeout(), client.giveUp()]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect(client.call()).toEqual([send(request('s2', 2)), setTimer('retry', 10)]);
});

test('an attempt may go to several servers, and an infinite wait sets no timer', () => {
  const both = [request('s1'), request('s2')];
  const client = driver({ request: () => both, retryTicks: Number.POSITIVE_INFINITY, jitter: 1 });
  expect(client.call()?.slice(1)).toEqual(both.map(send));
});

test('the wait doubles up to its cap, and starts again with the next request', () => {
  const client = driver({ retryTicksMax: 50 });
  const steps = [
    client.call(),
    client.timeout(),
    client.timeout(),
    client.timeout(),
    client.timeout(),
  ];
  client.giveUp();
  expect([...steps, client.call()].map((effects) => effects?.at(-1))).toEqual(
    [10, 20, 40, 50, 50, 10].map((ticks) => setTimer('retry', ticks)),
  );
});

test.each([
  [undefined, 0],
  [50, 3],
])('with the cap %s, retries are counted only up to %i', (retryTicksMax, retries) => {
  const client = driver({ retryTicksMax });
  client.call();
  for (let count = 0; count < 10; count++) client.timeout();
  expect(client.state().retries).toBe(retries);
  client.giveUp();
  expect(client.state().retries).toBe(0);
});

test('the client gives up after its last attempt', () => {
  const client = driver({ attemptsMax: 2 });
  client.call();
  expect(client.timeout()).toContainEqual(send(request('s2')));
  expect(client.timeout()).toEqual([noAnswer, cancelTimer('retry')]);
});

test('retries do not extend the deadline, and a protocol chooses the outcome at the deadline', () => {
  const failed = { type: 'fail', reason: 'a read has no effect' } as const;
  const client = driver({ deadlineTicks: 25, unanswered: () => failed });
  expect(client.call()?.at(-1)).toEqual(setTimer('deadline', 25));
  expect(client.timeout()).toHaveLength(2);
  expect(client.timeout('deadline')).toEqual([
    complete(failed),
    cancelTimer('retry'),
    cancelTimer('deadline'),
  ]);
});

test('one redirect is followed between two timeouts, and it is not counted as an attempt', () => {
  const client = driver({ attemptsMax: 2 });
  client.call();
  expect(client.receive(reply('Redirect', 1, 's3'))).toContainEqual(send(request('s3')));
  expect(client.receive(reply('Redirect', 1, 's2'))).toBeUndefined();
  expect(client.timeout()).toContainEqual(send(request('s1')));
  expect(client.receive(reply('Redirect', 1, 's2'))).toContainEqual(send(request('s2')));
});

test.prop([
  fc.integer({ min: 1, max: 1000 }),
  fc.nat(2000),
  fc.double({ min: 0, max: 1, noNaN: true }),
  fc.string(),
])(
  'a jittered wait is a positive integer within the jitter of the nominal wait',
  (retryTicks, retries, jitter, text) => {
    const backoff = { retryTicks, retryTicksMax: 5000, jitter };
    const ticks = jitteredTicks(backoff, retries, text);
    const nominal = backoffTicks(backoff, retries);
    expect(Number.isInteger(ticks)).toBe(true);
    expect(ticks).toBeGreaterThanOrEqual(Math.max(1, nominal - nominal * jitter));
    expect(ticks).toBeLessThanOrEqual(nominal);
  },
);

test('jitter spreads clients that call at the same time', () => {
  const client = program({ retryTicks: 1000, jitter: 0.5 });
  const timers = Array.from({ length: 20 }, (_, index) =>
    JSON.stringify(
      client.call(client.start(`c${index}`, [], new Map()).state, 'put')?.effects.at(-1),
    ),
  );
  expect(new Set(timers).size).toBeGreaterThan(15);
});

test('the table tells new, duplicate and stale requests apart, and never goes back', () => {
  const empty: RequestTable<{ number: number }> = new Map();
  const table = recordRequest(recordRequest(empty, 'c1', { number: 5 }), 'c1', { number: 3 });
  expect([4, 5, 6].map((number) => requestStatus(table, 'c1', number))).toEqual([
    'stale',
    'duplicate',
    'new',
  ]);
  expect(isNewRequest(table, 'c2', 1)).toBe(true);
});

const event = fc.tuple(
  fc.constantFrom('call', 'deliver', 'deliver', 'deliver', 'timeout', 'give up', 'crash'),
  fc.nat(),
);

test.prop([fc.array(event, { maxLength: 80, size: 'max' })])(
  'each operation is executed at most once, and an ok has the result of its own execution',
  (events) => {
    const client = driver({ numbersAtOnce: 2, attemptsMax: 3 });
    const network: Message[] = [];
    const executed: string[] = [];
    let table: RequestTable<Message> = new Map();
    const serve = ({ source, number, text }: Message): undefined => {
      if (isNewRequest(table, source, number)) executed.push(text);
      table = recordRequest(table, source, reply('Reply', number, text));
      network.push(table.get(source) as Message);
    };
    for (const [index, [type, choice]] of events.entries()) {
      const { open } = client.state();
      const message = network.at(-1 - (choice % Math.min(network.length, 4)));
      const effects = {
        call: () => (open === undefined ? client.call(`put ${index}`) : undefined),
        deliver: () =>
          message && (message.dest === 'c1' ? client.receive(message) : serve(message)),
        timeout: client.timeout,
        'give up': client.giveUp,
        crash: client.restart,
      }[type]();
      for (const effect of effects ?? []) {
        if (effect.kind === 'send') network.push(effect.message);
        if (effect.kind === 'complete' && effect.outcome.type === 'ok')
          expect(effect.outcome.output).toBe(open);
      }
    }
    expect(new Set(executed).size).toBe(executed.length);
  },
);

test('other timers run from the call to its outcome', () => {
  const client = driver({ otherTimers: new Map([['look', 30]]) });
  expect(client.call()?.slice(1)).toEqual([
    send(request('s1')),
    setTimer('retry', 10),
    setTimer('look', 30),
  ]);
  expect(client.timeout()).toEqual([send(request('s2')), setTimer('retry', 10)]);
  expect(client.giveUp()).toEqual([noAnswer, cancelTimer('retry'), cancelTimer('look')]);
});
