/**
 * Encoded messages decode to themselves. Other input is decoded, or refused with the alert that RFC
 * 8446 names.
 */
import { test as anyTest } from '@fast-check/vitest';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Content } from '../../../../impl/tls/message.ts';
import {
  ContentReader,
  readRecord,
  recordPieces,
  writeContents,
  writeRecord,
} from '../../../../impl/tls/wire/records.ts';
import { Refusal } from '../../../../impl/tls/wire/refusal.ts';
import { messages, resumed } from '../rfc8448.ts';
import { contents, handshakes, wireFields } from './messages.ts';

const bytesOf = (hex: string) => Buffer.from(hex, 'hex').toString('latin1');
const data = 23;
const handshake = 22;

/** Without the bytes that a message came in. */
const said = (heard: readonly Content[]) =>
  heard.map((content) => {
    const { wire, ...rest } = content as Content & { wire?: string };
    return rest;
  });

/** The alert, if it is refused. Anything else that is thrown is a mistake of ours. */
function alertOf(act: () => unknown): string | undefined {
  try {
    act();
    return undefined;
  } catch (error) {
    if (error instanceof Refusal) return error.alert;
    throw error;
  }
}

anyTest.prop([contents, fc.nat(100)], { seed: 1 })(
  'what is written is read, whatever zeros stand behind it',
  (list, zeros) => {
    const inner = writeContents(list, wireFields) + '\0'.repeat(zeros);
    expect(said(new ContentReader().readSealed(inner))).toEqual(list);
  },
);

anyTest.prop(
  [fc.array(handshakes, { minLength: 1, maxLength: 4 }), fc.integer({ min: 1, max: 200 })],
  {
    seed: 2,
  },
)('messages arrive in records that are cut anywhere', (list, size) => {
  const reader = new ContentReader();
  const heard = list.flatMap((message) => {
    const bytes = writeContents([message], wireFields).slice(0, -1);
    const starts = Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) => at * size);
    return starts.flatMap((start) => reader.read(handshake, bytes.slice(start, start + size)));
  });
  expect(said(heard)).toEqual(list);
});

test('records arrive in pieces of any size', () => {
  const sealed = ['', 'a', 'b'.repeat(300), 'c'.repeat(2 ** 14 + 256)];
  const stream = sealed
    .map((one) => writeRecord({ type: 'sealed', sealed: one }, wireFields))
    .join('');
  for (const size of [1, 2, 7, 1000, stream.length]) {
    const pieces = recordPieces();
    const found: string[] = [];
    for (let at = 0; at < stream.length; at += size) {
      pieces.add(stream.slice(at, at + size));
      for (let next = pieces.next(); next !== undefined; next = pieces.next())
        found.push(readRecord(next).fragment);
    }
    expect(found).toEqual(sealed);
  }
});

const trace = Object.entries({ ...resumed, ...messages, resumedHello: resumed.ClientHello });
const whole = (bytes: string) => new ContentReader().read(handshake, bytes);

test.each(trace)('no beginning of %s is taken for the whole', (_, hex) => {
  const bytes = bytesOf(hex);
  for (let end = 1; end < bytes.length; end++) expect(whole(bytes.slice(0, end))).toEqual([]);
});

test.each(trace)('%s with one wrong byte is understood, refused, or waited for', (_, hex) => {
  const bytes = bytesOf(hex);
  const alerts = new Set<string | undefined>();
  for (let at = 0; at < bytes.length; at++) {
    for (const flip of [1, 0x80, 0xff]) {
      const wrong = String.fromCharCode(bytes.charCodeAt(at) ^ flip);
      alerts.add(alertOf(() => whole(bytes.slice(0, at) + wrong + bytes.slice(at + 1))));
    }
  }
  expect(alerts).toContain('unexpected_message');
});

anyTest.prop([fc.constantFrom(...trace), fc.nat(), fc.string({ unit: 'binary-ascii' })], {
  seed: 3,
  numRuns: 1000,
})('the same with anything in its midst', ([, hex], place, garbage) => {
  const bytes = bytesOf(hex);
  const at = 4 + (place % (bytes.length - 4));
  // Its length is right.
  const body = bytes.slice(4, at) + garbage + bytes.slice(at + garbage.length);
  const size = Buffer.from([body.length >> 8, body.length & 255]).toString('latin1');
  const answer = alertOf(() => whole(`${bytes.slice(0, 2)}${size}${body}`));
  expect(answer ?? '').toMatch(/^[a-z_]*$/);
});

/** Replaces one part of a message, which has to be there. */
function changed(hex: string, from: string, to: string): string {
  const parts = hex.split(from);
  expect(parts).toHaveLength(2);
  return parts.join(to);
}

const { ClientHello, ServerHello, Certificate, CertificateVerify, Finished } = messages;

describe('malformed input gets the right alert', () => {
  test.each([
    [
      'a hello without TLS 1.3',
      changed(ClientHello, '002b0003020304', '002b0003020303'),
      'protocol_version',
    ],
    [
      'a hello without our cipher suite',
      changed(ClientHello, '130113031302', '130413031302'),
      'handshake_failure',
    ],
    ['a hello with compression', changed(ClientHello, '13020100', '13020101'), 'illegal_parameter'],
    [
      'a hello without signature schemes',
      changed(ClientHello, '000d0020', 'aa0d0020'),
      'missing_extension',
    ],
    ['a hello without shares', changed(ClientHello, '00330026', 'aa330026'), 'missing_extension'],
    [
      'a hello with the same extension twice',
      changed(ClientHello, '001c0002', '002d0002'),
      'illegal_parameter',
    ],
    [
      'a list that is longer than its extension',
      changed(ClientHello, '001d0020', '001d0021'),
      'decode_error',
    ],
    [
      'a ticket without modes',
      changed(resumed.ClientHello, '002d00020101', 'aa2d00020101'),
      'missing_extension',
    ],
    [
      'a server with another version',
      changed(ServerHello, '002b00020304', '002b00020303'),
      'illegal_parameter',
    ],
    [
      'a server without a version',
      changed(ServerHello, '002b00020304', 'aa2b00020304'),
      'protocol_version',
    ],
    [
      'a server with another cipher suite',
      changed(ServerHello, '00130100', '00130200'),
      'illegal_parameter',
    ],
    [
      'a server with another group',
      changed(ServerHello, '0024001d', '0024001e'),
      'illegal_parameter',
    ],
    ['no certificate at all', '0b00000400000000', 'decode_error'],
    ['a certificate of a client', changed(Certificate, '0b0001b900', '0b0001b901'), 'decode_error'],
    [
      'a signature as of old',
      changed(CertificateVerify, '0f0000840804', '0f0000840401'),
      'illegal_parameter',
    ],
    ['a short Finished', '1400000401020304', 'decode_error'],
    ['more behind a Finished', `${Finished}${Finished}`, 'unexpected_message'],
    ['a request for a certificate without extensions', '0d00000401000000', 'decode_error'],
    ['a key update of a third kind', '1800000102', 'illegal_parameter'],
    ['an oversized message', '0bffffff', 'decode_error'],
    ['no message at all', '', 'unexpected_message'],
  ])('%s', (_, hex, alert) => {
    expect(alertOf(() => whole(bytesOf(hex)))).toBe(alert);
  });

  test('another hello is not wanted: we ask for no group without a share', () => {
    const random = 'cf21ad74e59a6111be1d8c021e65b891c2a211167abb8c5e079e09e2c8a8339c';
    const hello = ServerHello.slice(0, 12) + random + ServerHello.slice(76);
    expect(alertOf(() => whole(bytesOf(hello)))).toBe('illegal_parameter');
  });

  test.each([
    ['a record that is too long', '17030341ff', 'record_overflow'],
    ['an open record that is too long', '1603034001', 'record_overflow'],
    ['HTTP', Buffer.from('GET / HTTP/1.1').toString('hex'), 'unexpected_message'],
  ])('%s, before it has come', (_, hex, alert) => {
    const pieces = recordPieces();
    pieces.add(bytesOf(hex));
    expect(alertOf(() => pieces.next())).toBe(alert);
  });

  test.each([
    ['zeros and no type', '\0\0\0', 'unexpected_message'],
    ['a type that is sealed nowhere', 'x\x14', 'unexpected_message'],
    ['more than a record holds', `${'x'.repeat(2 ** 14 + 1)}\x17`, 'record_overflow'],
    ['half an alert', '\x01\x15', 'decode_error'],
  ])('%s', (_, inner, alert) => {
    expect(alertOf(() => new ContentReader().readSealed(inner))).toBe(alert);
  });

  test('data between the parts of a message', () => {
    const reader = new ContentReader();
    reader.read(handshake, '\x14');
    expect(alertOf(() => reader.read(data, 'data'))).toBe('unexpected_message');
  });
});

test('user_canceled is only a warning', () => {
  expect(new ContentReader().readSealed('\x01\x5a\x15')).toEqual([]);
});

test('a ticket that has no place in a hello is passed over', () => {
  const ticket = {
    type: 'NewSessionTicket',
    nonce: '',
    identity: 'x'.repeat(2 ** 13 + 1),
  } as const;
  expect(new ContentReader().readSealed(writeContents([ticket], wireFields))).toEqual([]);
});
