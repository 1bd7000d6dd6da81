/**
 * The messages of RFC 8448 are read, and written as they were. What another implementation has put
 * into them is kept.
 */
import { describe, expect, test } from 'vitest';
import { tlsCrypto } from '../../../../impl/runtime/tls-crypto.ts';
import { binderKey } from '../../../../impl/tls/key-schedule.ts';
import type { ClientHello, Handshake } from '../../../../impl/tls/message.ts';
import { type Extension, extend, find, kinds } from '../../../../impl/tls/wire/extensions.ts';
import { readAll } from '../../../../impl/tls/wire/format.ts';
import {
  encryptedExtensions,
  newSessionTicket,
  readHandshake,
  writeHandshake,
} from '../../../../impl/tls/wire/handshake.ts';
import { clientHello } from '../../../../impl/tls/wire/hello.ts';
import { messages, resumed, secrets } from '../rfc8448.ts';
import { wireFields } from './messages.ts';

const bytesOf = (hex: string) => Buffer.from(hex, 'hex').toString('latin1');
const hexOf = (bytes: string) => Buffer.from(bytes, 'latin1').toString('hex');
/** Behind type and length. */
const bodyOf = (hex: string) => bytesOf(hex).slice(4);

/** Only what the state machines know, and the random number of the trace. */
function writtenAgain(hex: string): string {
  const { wire, ...message } = readHandshake(bytesOf(hex));
  const random = wire.slice(6, 38);
  return hexOf(writeHandshake(message as Handshake, { ...wireFields, random }));
}

test.each([
  'ServerHello',
  'Certificate',
  'CertificateVerify',
  'Finished',
  'clientFinished',
] as const)('%s is written as in the trace', (name) => {
  expect(writtenAgain(messages[name])).toBe(messages[name]);
});

/** Each extension that we know, taken apart and put together. */
function again(extensions: readonly Extension[]): readonly Extension[] {
  const { serverName, supportedGroups, signatureAlgorithms, preSharedKeys, ...others } = kinds;
  const { earlyData, supportedVersions, pskModes, keyShares } = others;
  return extensions.map((one) => {
    const rewrite = <Value>(kind: Parameters<typeof extend<Value>>[0]) =>
      one.type === kind.type ? [extend(kind, find([one], kind) as Value)] : [];
    const known = [
      ...rewrite(serverName),
      ...rewrite(supportedGroups),
      ...rewrite(signatureAlgorithms),
      ...rewrite(preSharedKeys),
      ...rewrite(earlyData),
      ...rewrite(supportedVersions),
      ...rewrite(pskModes),
      ...rewrite(keyShares),
    ];
    return known[0] ?? one;
  });
}

describe('with the extensions of others', () => {
  test.each([
    ['the first hello', messages.ClientHello],
    ['the second hello', resumed.ClientHello],
  ])('%s is written as in the trace', (_, hex) => {
    const hello = readAll(clientHello, bodyOf(hex));
    const written = clientHello.write({ ...hello, extensions: again(hello.extensions) });
    expect(hexOf(written)).toBe(hex.slice(8));
  });

  test('so is the ticket', () => {
    const ticket = readAll(newSessionTicket, bodyOf(resumed.NewSessionTicket));
    expect(hexOf(newSessionTicket.write(ticket))).toBe(resumed.NewSessionTicket.slice(8));
  });

  test('so is what the server says of the extensions, which our client has not asked for', () => {
    // An empty name stands among them: the server has taken it.
    const extensions = readAll(encryptedExtensions, bodyOf(messages.EncryptedExtensions));
    expect(extensions.map(({ type }) => type)).toEqual([10, 28, 0]);
    expect(hexOf(encryptedExtensions.write(extensions))).toBe(
      messages.EncryptedExtensions.slice(8),
    );
    expect(() => readHandshake(bytesOf(messages.EncryptedExtensions))).toThrow(
      'unsupported_extension',
    );
  });
});

const read = (hex: string) => readHandshake(bytesOf(hex));

test('the hellos say what the state machines need', () => {
  const shares = [{ group: 'x25519', share: bytesOf(secrets.clientShare) }];
  expect(read(messages.ClientHello)).toMatchObject({
    type: 'ClientHello',
    name: 'server',
    shares,
    identities: [],
    binders: [],
    hasEarlyData: false,
  });
  expect(read(messages.ServerHello)).toMatchObject({
    share: { group: 'x25519', share: bytesOf(secrets.serverShare) },
    isResumed: false,
  });
});

test('the binder of the trace covers the hello that comes with the ticket', () => {
  const suite = tlsCrypto({
    authorities: [],
    encoding: {
      message: (message) => Buffer.from(writeHandshake(message, wireFields), 'latin1'),
      contents: () => Buffer.alloc(0),
      read: () => undefined,
    },
  });
  const hello = read(resumed.ClientHello) as ClientHello;
  expect(hello).toMatchObject({ hasEarlyData: true });
  expect(read(resumed.NewSessionTicket)).toMatchObject({
    identity: hello.identities[0],
    nonce: '\0\0',
  });
  const hash = suite.hash([{ ...hello, binders: [] }]);
  expect(suite.mac(binderKey(suite, bytesOf(secrets.ticketKey)), hash)).toBe(hello.binders[0]);
});
