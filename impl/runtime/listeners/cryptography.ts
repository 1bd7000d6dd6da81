/**
 * The `Cryptography` that real nodes give to programs: HMAC-SHA-256 and Ed25519 from node:crypto.
 */
import {
  createHash,
  createHmac,
  createPrivateKey,
  createPublicKey,
  type KeyObject,
  sign,
  timingSafeEqual,
  verify,
} from 'node:crypto';
import type { Cryptography } from '../../adapter.ts';

/** The PKCS #8 encoding of an Ed25519 key, up to its 32 bytes (RFC 8410, section 7). */
const privateKeyPrefix = Buffer.from('302e020100300506032b657004220420', 'hex');

const digestOf = (text: string): Buffer => createHash('sha256').update(text).digest();

function privateKeyOf(seed: string): KeyObject {
  const key = Buffer.concat([privateKeyPrefix, digestOf(seed)]);
  return createPrivateKey({ key, format: 'der', type: 'pkcs8' });
}

export const cryptography: Cryptography = {
  hmac: (key, text) => createHmac('sha256', key).update(text).digest('base64url'),
  equal: (one, other) => timingSafeEqual(digestOf(one), digestOf(other)),
  publicKey: (seed) => createPublicKey(privateKeyOf(seed)).export({ format: 'jwk' }).x as string,
  sign: (seed, text) => sign(null, Buffer.from(text), privateKeyOf(seed)).toString('base64url'),
  verify(publicKey, text, signature) {
    const bytes = Buffer.from(signature, 'base64url');
    // Node skips invalid characters, so one signature would have many spellings.
    if (bytes.toString('base64url') !== signature) return false;
    try {
      const key = { kty: 'OKP', crv: 'Ed25519', x: publicKey };
      return verify(null, Buffer.from(text), createPublicKey({ key, format: 'jwk' }), bytes);
    } catch {
      return false;
    }
  },
};
