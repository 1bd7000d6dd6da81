/**
 * Both ends in memory, with the same keys in each run: so a handshake can be recorded, and heard
 * again with something wrong in it.
 */
import { createHash, X509Certificate } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { credentialOf, suiteWith } from '../../../../impl/runtime/tls-stream.ts';
import { type Encoding, WireConnection } from '../../../../impl/tls/wire/connection.ts';
import { hostWith } from '../../../../impl/tls/wire/host.ts';
import { authority, ed25519 } from '../certificates.ts';
import { wireFields } from './messages.ts';

const today = 20_500;
const credentials = [credentialOf(ed25519.certificate, ed25519.key)];
const authorities = [new X509Certificate(authority)];

interface Options extends Partial<Parameters<typeof hostWith>[0]> {
  readonly encodingOf?: (encoding: Encoding) => Encoding;
}

/** One end, and what it has sent since it was last asked. */
function endOf(side: string, { encodingOf = (same) => same, ...setting }: Options = {}) {
  const sent: string[] = [];
  const random = (name: string) =>
    createHash('sha256')
      .update(side + name)
      .digest();
  const suiteOf = suiteWith({ authorities, random });
  const connection = new WireConnection({
    node: { host: hostWith({ today, credentials: [], groups: ['secp256r1'], ...setting }) },
    wireFields: { ...wireFields, random: random('hello').toString('latin1') },
    suiteOf: (encoding) => suiteOf(encodingOf(encoding)),
    transport: { send: (bytes) => sent.push(bytes), end: () => {} },
  });
  return { connection, said: () => sent.splice(0).join('') };
}

function client(options: Options = {}) {
  const end = endOf('client', options);
  end.connection.connect('localhost');
  return end;
}
const server = (options: Options = {}) => endOf('server', { credentials, ...options });

/** Both, when they have shaken hands. */
function connected(options: Options = {}) {
  const one = client(options);
  const other = server();
  other.connection.hear(one.said());
  one.connection.hear(other.said());
  other.connection.hear(one.said());
  one.connection.hear(other.said());
  expect([one.connection.isReady, other.connection.isReady]).toEqual([true, true]);
  return [one, other] as const;
}

/** The flights of a handshake: hello, answer, and what ends it. */
function recorded(): readonly [string, string, string] {
  const one = client();
  const other = server();
  const hello = one.said();
  other.connection.hear(hello);
  const answer = other.said();
  one.connection.hear(answer);
  return [hello, answer, one.said()];
}

const [hello, answer, finish] = recorded();
const flipped = (bytes: string, at: number) =>
  bytes.slice(0, at) +
  String.fromCharCode(bytes.charCodeAt(at) ^ (at % 2 === 0 ? 1 : 0x80)) +
  bytes.slice(at + 1);
/** The version field of a plaintext record is ignored. */
const isLookedAt = (at: number) => at !== 1 && at !== 2;

type End = ReturnType<typeof endOf>;
/** It has failed and says why, or waits for more. */
function isHeld({ connection, said }: End): boolean {
  return !connection.isReady && (connection.failure === undefined || said() !== '');
}

describe('a recorded handshake', () => {
  test('is the same each time', () => {
    expect(recorded()).toEqual([hello, answer, finish]);
  });

  test('is answered or refused by a server, whatever byte of the hello is wrong', () => {
    const reasons = new Set<string | undefined>();
    for (let at = 0; at < hello.length; at++) {
      const end = server();
      end.connection.hear(flipped(hello, at));
      reasons.add(end.connection.failure);
      expect(isHeld(end), `byte ${at}`).toBe(true);
    }
    expect(reasons).toContain(undefined);
    expect(reasons).toContain('decode_error');
  });

  test('convinces no client if a byte of the answer is wrong', () => {
    for (let at = 0; at < answer.length; at++) {
      const end = client();
      end.said();
      end.connection.hear(flipped(answer, at));
      if (isLookedAt(at)) expect(isHeld(end), `byte ${at}`).toBe(true);
    }
  });

  test('convinces no server if a byte of its end is wrong', () => {
    for (let at = 0; at < finish.length; at++) {
      const end = server();
      end.connection.hear(hello);
      end.said();
      end.connection.hear(flipped(finish, at));
      expect(isHeld(end), `byte ${at}`).toBe(true);
    }
  });

  test('is waited for, wherever it is cut, and goes on in pieces', () => {
    for (const size of [1, 7, 100]) {
      const one = client();
      const other = server();
      const listen = (end: End, flight: string) => {
        for (let at = 0; at < flight.length; at += size) {
          expect([end.connection.isReady, end.said()]).toEqual([false, '']);
          end.connection.hear(flight.slice(at, at + size));
        }
      };
      listen(other, one.said());
      listen(one, other.said());
      listen(other, one.said());
      expect([one.connection.isReady, other.connection.isReady]).toEqual([true, true]);
    }
  });

  test('is over when the transport ends', () => {
    const end = client();
    end.connection.cut();
    expect(end.connection.failure).toBe('peer: close_notify');
    const other = server();
    other.connection.cut();
    expect(other.connection.failure).toBe('there is no connection');
  });
});

test('a server without room says so', () => {
  const end = server({ handshakesMax: 0 });
  end.connection.hear(hello);
  expect(end.connection.failure).toBe('internal_error');
  expect(end.said()).toBe('\x15\x03\x03\0\x02\x02\x50');
});

test('a requested key update is performed', () => {
  // Our own client never asks.
  const asking = (encoding: Encoding): Encoding => ({
    ...encoding,
    contents: (contents) =>
      contents[0]?.type === 'KeyUpdate' ? '\x18\0\0\x01\x01\x16' : encoding.contents(contents),
  });
  const [one, other] = connected({ encodingOf: asking, recordsPerKey: 2 });
  const updateBytes = 5 + 4 + 1 + 1 + 16;
  const lengths = ['one', 'two', 'three'].map((word) => {
    one.connection.write(word);
    expect(other.connection.hear(one.said())).toBe(word);
    // Nothing is said before there is something to write: who asks and does not listen would fill
    // our memory.
    expect(other.said()).toBe('');
    other.connection.write(word);
    const answer = other.said();
    expect(one.connection.hear(answer)).toBe(word);
    return answer.length - (5 + word.length + 1 + 16);
  });
  expect(lengths).toEqual([0, 0, updateBytes]);
});

describe('a hello with a share of another group', () => {
  // It still says that it knows P-256.
  const other = hello.replace('\0\x17\0\x41', '\0\x18\0\x41');

  test('is asked for again by a server, once', () => {
    const end = server();
    end.connection.hear(other);
    expect([end.connection.failure, end.said().length > 0]).toEqual([undefined, true]);
    end.connection.hear(other);
    expect(end.connection.failure).toBe('handshake_failure');
  });

  test('is refused by a client, as any hello', () => {
    const end = client();
    end.said();
    end.connection.hear(other);
    expect(end.connection.failure).toBe('unexpected_message');
    expect(end.said()).toBe('\x15\x03\x03\0\x02\x02\x0a');
  });
});

test('what comes behind the end is not heard', () => {
  const [one, other] = connected();
  one.connection.close();
  expect(other.connection.hear(`${one.said()}GET / HTTP/1.1`)).toBe('');
  expect([other.connection.hasEnded, other.connection.failure]).toEqual([true, undefined]);
  other.connection.write('I still have something to say');
  expect(one.connection.hear(other.said())).toBe('I still have something to say');
});

test('what is not sealed ends a connection', () => {
  const [, other] = connected();
  other.connection.hear('\x15\x03\x03\0\x02\x01\0');
  expect(other.connection.failure).toBe('unexpected_message');
});
