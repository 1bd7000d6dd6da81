/**
 * Symbolic cryptography: a MAC or a signature is the term that describes it. An attacker builds
 * terms only from public values and keys of its own, and never takes one apart.
 */
import type { Cryptography } from 'lockstep/model';
import { decodePart, encodePart, type Payload, seedOf } from '../../impl/api-gateway/jwt.ts';
import type { Tokens } from '../../impl/api-gateway/message.ts';
import type { Settings } from '../../impl/api-gateway/options.ts';
import { cached } from '../lib/cached.ts';

export const symbolic: Cryptography = {
  hmac: (key, text) => `hmac(${key},${text})`,
  equal: (one, other) => one === other,
  publicKey: (seed) => `public(${seed})`,
  sign: (seed, text) => `sign(${seed},${text})`,
  verify: (publicKey, text, signature) =>
    publicKey.startsWith('public(') && signature === `sign(${publicKey.slice(7, -1)},${text})`,
};

export function partsOf(token: string) {
  const [header = '', payload = '', ...rest] = token.split('.');
  const key = Number(decodePart<{ kid: string }>(header)?.kid);
  return { key, payload: decodePart<Payload>(payload) as Payload, signature: rest.join('.') };
}

/** The length of a second in all simulated clusters. Its fractions are not exact in binary. */
export const secondTicks = 7;

/** What a pair of tokens stands for, as a grant of the specification. */
export const grantOf = cached(({ accessToken, refreshToken }: Tokens) => {
  const [, session = 0, serial = 0] = refreshToken.split('.').map(Number);
  const [use, , , expires] = accessToken.split('.');
  if (use === 'opaque')
    return { session, serial, kind: 'opaque', key: 0, expires: Number(expires), lead: 0 };
  const { key, payload } = partsOf(accessToken);
  return {
    session,
    serial,
    kind: 'signed',
    key,
    expires: Math.round(payload.exp * secondTicks),
    lead: Math.round((payload.lead ?? 0) * secondTicks),
  };
});

/**
 * Tokens that resemble a genuine JWT. The last three have the server's signature, but are not meant
 * for this API.
 */
export function forgeriesOf(settings: Settings, token: string) {
  const { cryptography } = settings;
  const { key, payload, signature } = partsOf(token);
  const seed = seedOf(settings, key);
  const make = (header: object, claims: object, sign: (text: string) => string): string => {
    const parts = [
      { alg: 'EdDSA', typ: 'at+jwt', kid: `${key}`, ...header },
      { ...payload, ...claims },
    ];
    const text = parts.map(encodePart).join('.');
    return `${text}.${sign(text)}`;
  };
  const own = (text: string): string => cryptography.sign('attacker', text);
  const genuine = (text: string): string => cryptography.sign(seed, text);
  return {
    none: make({ alg: 'none' }, {}, () => ''),
    HS256: make({ alg: 'HS256' }, {}, (text) =>
      cryptography.hmac(cryptography.publicKey(seed), text),
    ),
    'own key': make({}, {}, own),
    'future key': make({ kid: '999' }, {}, own),
    'other user': make({}, { sub: 'root' }, () => signature),
    'other audience': make({}, { aud: 'https://other.example' }, genuine),
    'other issuer': make({}, { iss: 'https://other.example' }, genuine),
    'other algorithm': make({ alg: 'ES256' }, {}, genuine),
  };
}
