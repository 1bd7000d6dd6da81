/** The runtime's cryptography, against jose. */
import { compactVerify, importJWK } from 'jose';
import { expect, test } from 'vitest';
import { cryptography } from '../../../impl/runtime/listeners/cryptography.ts';

const { hmac, equal, publicKey, sign, verify } = cryptography;
const signed = (alg: string): string =>
  [JSON.stringify({ alg }), 'payload']
    .map((part) => Buffer.from(part).toString('base64url'))
    .join('.');

test('jose accepts its signatures as HS256 and EdDSA', async () => {
  await compactVerify(`${signed('HS256')}.${hmac('key', signed('HS256'))}`, Buffer.from('key'));
  const key = await importJWK({ kty: 'OKP', crv: 'Ed25519', x: publicKey('seed') }, 'EdDSA');
  await compactVerify(`${signed('EdDSA')}.${sign('seed', signed('EdDSA'))}`, key);
});

test('a signature holds only for its key, its text and its exact spelling', () => {
  const key = publicKey('seed');
  const signature = sign('seed', 'text');
  expect(verify(key, 'text', signature)).toBe(true);
  expect(verify(key, 'test', signature)).toBe(false);
  for (const other of [publicKey('other'), '', 'x'])
    expect(verify(other, 'text', signature)).toBe(false);
  for (const other of [`${signature}=`, signature.slice(2), ''])
    expect(verify(key, 'text', other)).toBe(false);
  expect([equal('a', 'a'), equal('a', 'ab')]).toEqual([true, false]);
});
