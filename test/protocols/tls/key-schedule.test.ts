/** The key schedule gives the secrets of RFC 8448. */
import { expect, test } from 'vitest';
import { type Encoding, tlsCrypto } from '../../../impl/runtime/tls-crypto.ts';
import {
  applicationTraffic,
  finishedKey,
  handshakeTraffic,
  resumptionSecret,
  ticketKeyOf,
} from '../../../impl/tls/key-schedule.ts';
import type { Handshake } from '../../../impl/tls/message.ts';
import { messages, records, secrets } from './rfc8448.ts';

const bytesOf = (hex: string) => Buffer.from(hex, 'hex').toString('latin1');
const hexOf = (bytes: string) => Buffer.from(bytes, 'latin1').toString('hex');

/** The messages of the trace, by their types. The client's Finished has a MAC of its own. */
const clientFinished = { type: 'Finished', mac: 'client' } as const;
const encoding: Encoding = {
  message: (message) =>
    Buffer.from(
      message === clientFinished ? messages.clientFinished : messages[message.type as 'Finished'],
      'hex',
    ),
  contents: ([content]) =>
    content === clientFinished
      ? Buffer.from(`${messages.clientFinished}16`, 'hex')
      : Buffer.from('010015', 'hex'),
  read: (inner) => [{ type: 'data', bytes: Buffer.from(inner).toString('hex') }],
};
const crypto = tlsCrypto({ encoding, authorities: [] });

const transcript = [
  'ClientHello',
  'ServerHello',
  'EncryptedExtensions',
  'Certificate',
  'CertificateVerify',
  'Finished',
].map((type) => ({ type }) as Handshake);

const keys = { ticketKey: crypto.zeros, agreed: bytesOf(secrets.agreed) };
const handshake = handshakeTraffic(crypto, keys, transcript.slice(0, 2));
const application = applicationTraffic(crypto, handshake.secret, transcript);

test('both sides agree on the secret of the trace', () => {
  const secret = bytesOf(secrets.clientSecret);
  expect(hexOf(crypto.shareOf('x25519', secret))).toBe(secrets.clientShare);
  const agreed = crypto.agree('x25519', secret, bytesOf(secrets.serverShare));
  expect(hexOf(agreed ?? '')).toBe(secrets.agreed);
});

test.each([
  ['clientHandshake', handshake.client],
  ['serverHandshake', handshake.server],
  ['clientApplication', application.client],
  ['serverApplication', application.server],
  ['resumption', resumptionSecret(crypto, application.secret, [...transcript, clientFinished])],
] as const)('%s is the secret of the trace', (name, secret) => {
  expect(hexOf(secret)).toBe(secrets[name]);
});

test('the key of the ticket is that of the trace', () => {
  const key = ticketKeyOf(crypto, bytesOf(secrets.resumption), '\0\0');
  expect(hexOf(key)).toBe(secrets.ticketKey);
});

test('both Finished are those of the trace', () => {
  const macOf = (traffic: string, heard: readonly Handshake[]) =>
    hexOf(crypto.mac(finishedKey(crypto, traffic), crypto.hash(heard)));
  // Behind four bytes of type and length.
  expect(macOf(handshake.server, transcript.slice(0, -1))).toBe(messages.Finished.slice(8));
  expect(macOf(handshake.client, transcript)).toBe(messages.clientFinished.slice(8));
});

test('records are sealed as in the trace, also the second one of a key', () => {
  expect(hexOf(crypto.seal(handshake.client, 0, [clientFinished]))).toBe(records.clientFinished);
  const alert = { type: 'alert', alert: 'close_notify' } as const;
  expect(hexOf(crypto.seal(application.client, 1, [alert]))).toBe(records.secondClientAlert);
});

test('a record is opened with its own key and number alone, and as it was', () => {
  const sealed = bytesOf(records.clientFinished);
  const opened = [{ type: 'data', bytes: `${messages.clientFinished}16` }];
  expect(crypto.open(handshake.client, 0, sealed)).toEqual(opened);
  expect(crypto.open(handshake.client, 1, sealed)).toBeUndefined();
  expect(crypto.open(handshake.server, 0, sealed)).toBeUndefined();
  expect(crypto.open(handshake.client, 0, `${sealed.slice(0, -1)}x`)).toBeUndefined();
  expect(crypto.open(handshake.client, 0, 'short')).toBeUndefined();
});
