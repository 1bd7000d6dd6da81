/**
 * The cryptography for impl/tls on real nodes, from node:crypto: X25519 and P-256, HKDF and HMAC
 * with SHA-256, AES-128-GCM, and signatures with Ed25519, ECDSA or RSA-PSS. The cipher suite is
 * TLS_AES_128_GCM_SHA256. The caller supplies the wire encoding of messages (RFC 8446, section 4).
 */
import {
  constants,
  createCipheriv,
  createDecipheriv,
  createECDH,
  createHash,
  createHmac,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  type KeyObject,
  randomBytes,
  sign,
  timingSafeEqual,
  verify,
  type X509Certificate,
} from 'node:crypto';
import type { Bytes } from '../protocol.ts';
import type { CipherSuite } from '../tls/cipher-suite.ts';
import type { Content, Group, Handshake } from '../tls/message.ts';
import { inspect } from './tls-chain.ts';

export interface Encoding {
  /** The wire bytes of a message. A received message keeps the bytes in which it arrived. */
  message(message: Handshake): Uint8Array;
  /** The plaintext of a record, followed by its content type. */
  contents(contents: readonly Content[]): Uint8Array;
  /** Returns undefined for malformed bytes. */
  read(inner: Uint8Array): readonly Content[] | undefined;
}

interface Options {
  readonly encoding: Encoding;
  /** The trusted certificate authorities. */
  readonly authorities: readonly X509Certificate[];
  /**
   * Returns 32 random bytes. The name lets tests make them reproducible. ECDSA draws its own random
   * numbers.
   */
  readonly random?: (name: string) => Uint8Array;
}

const toBytes = (data: Uint8Array): Bytes => Buffer.from(data).toString('latin1');
const fromBytes = (bytes: Bytes): Buffer => Buffer.from(bytes, 'latin1');

export function tlsCrypto({ encoding, authorities, random = () => randomBytes(32) }: Options) {
  const mac = (key: Bytes, text: Uint8Array) =>
    createHmac('sha256', fromBytes(key)).update(text).digest();
  return {
    secret: (name) => toBytes(random(name)),
    shareOf: (group, secret) => toBytes(groupOf(group).shareOf(fromBytes(secret))),
    agree(group, secret, share) {
      try {
        return toBytes(groupOf(group).agree(fromBytes(secret), fromBytes(share)));
      } catch {
        return undefined; // Node throws for a point that is weak or not on the curve.
      }
    },
    hash(transcript) {
      const hash = createHash('sha256');
      for (const message of transcript) hash.update(encoding.message(message));
      return toBytes(hash.digest());
    },
    zeros: '\0'.repeat(32),
    extract: (salt, secret) => toBytes(mac(salt, fromBytes(secret))),
    expand: (secret, label, context) => expand(secret, label, { context, length: 32 }),
    mac: (key, hash) => toBytes(mac(key, fromBytes(hash))),
    isMac(key, hash, given) {
      const right = mac(key, fromBytes(hash));
      return given.length === right.length && timingSafeEqual(right, fromBytes(given));
    },
    sign: (key, hash) => signed(privateKeyOf(key), hash),
    schemeOf: (key) => signingScheme(privateKeyOf(key)).code,
    isSigned,
    inspect: (chain, name) => inspect(chain, name, authorities),
    seal(traffic, number, contents) {
      const inner = encoding.contents(contents);
      const { key, nonce } = recordKey(traffic, number);
      const cipher = createCipheriv('aes-128-gcm', key, nonce);
      cipher.setAAD(header(inner.length + tagBytes));
      const sealed = [cipher.update(inner), cipher.final(), cipher.getAuthTag()];
      return toBytes(Buffer.concat(sealed));
    },
    open(traffic, number, sealed) {
      if (sealed.length < tagBytes) return undefined;
      const data = fromBytes(sealed);
      const { key, nonce } = recordKey(traffic, number);
      const decipher = createDecipheriv('aes-128-gcm', key, nonce, { authTagLength: tagBytes });
      decipher.setAAD(header(data.length)).setAuthTag(data.subarray(-tagBytes));
      const inner = decipher.update(data.subarray(0, -tagBytes));
      try {
        decipher.final();
      } catch {
        return undefined; // The key or the sequence number is wrong, or the record was modified.
      }
      return encoding.read(inner);
    },
  } satisfies CipherSuite;
}

const tagBytes = 16;

/** HKDF-Expand-Label (section 7.1). Nothing here is longer than a hash, so there is one block. */
function expand(
  secret: Bytes,
  label: string,
  { context, length }: { readonly context: Bytes; readonly length: number },
): Bytes {
  const name = `tls13 ${label}`;
  const info = Buffer.concat([
    Buffer.from([0, length, name.length]),
    Buffer.from(name),
    Buffer.from([context.length]),
    fromBytes(context),
    Buffer.from([1]),
  ]);
  const block = createHmac('sha256', fromBytes(secret)).update(info).digest();
  return toBytes(block.subarray(0, length));
}

/** Sections 5.3 and 7.3. */
function recordKey(traffic: Bytes, number: number) {
  const counted = Buffer.alloc(12);
  counted.writeUIntBE(number, 6, 6);
  const start = fromBytes(expand(traffic, 'iv', { context: '', length: counted.length }));
  return {
    key: fromBytes(expand(traffic, 'key', { context: '', length: 16 })),
    nonce: start.map((byte, at) => byte ^ (counted[at] as number)),
  };
}

/** The header of a record of this length (section 5.2). */
const header = (length: number) => Buffer.from([23, 3, 3, length >> 8, length & 255]);

interface Curve {
  shareOf(secret: Buffer): Uint8Array;
  agree(secret: Buffer, share: Buffer): Uint8Array;
}

/** Node accepts X25519 keys only as DER. This is the prefix before the 32 key bytes (RFC 8410). */
const derOf = {
  secret: Buffer.from('302e020100300506032b656e04220420', 'hex'),
  share: Buffer.from('302a300506032b656e032100', 'hex'),
};

const x25519 = {
  privateKey: (secret: Buffer) =>
    createPrivateKey({ key: Buffer.concat([derOf.secret, secret]), format: 'der', type: 'pkcs8' }),
  publicKey(share: Buffer) {
    // Node ignores trailing bytes.
    if (share.length !== 32) throw new RangeError('a share of X25519 has 32 bytes');
    return createPublicKey({
      key: Buffer.concat([derOf.share, share]),
      format: 'der',
      type: 'spki',
    });
  },
};

const curves: ReadonlyMap<Group, Curve> = new Map<Group, Curve>([
  [
    'x25519',
    {
      shareOf: (secret) =>
        createPublicKey(x25519.privateKey(secret))
          .export({ format: 'der', type: 'spki' })
          .subarray(derOf.share.length),
      agree: (secret, share) =>
        diffieHellman({
          privateKey: x25519.privateKey(secret),
          publicKey: x25519.publicKey(share),
        }),
    },
  ],
  [
    'secp256r1',
    {
      shareOf: (secret) => withSecret(secret).getPublicKey(),
      agree: (secret, share) => withSecret(secret).computeSecret(share),
    },
  ],
]);

function withSecret(secret: Buffer) {
  const ecdh = createECDH('prime256v1');
  ecdh.setPrivateKey(secret);
  return ecdh;
}

function groupOf(group: Group): Curve {
  const curve = curves.get(group);
  if (curve === undefined) throw new RangeError(`there is no group ${group} here`);
  return curve;
}

interface Scheme {
  /** The code of the scheme, as it is sent before the signature (section 4.2.3). */
  readonly code: Bytes;
  readonly hash: string | null;
  readonly options: { readonly padding?: number; readonly saltLength?: number };
}

/** By the type of the key, and its curve. */
const schemes: ReadonlyMap<string, Scheme> = new Map<string, Scheme>([
  ['ed25519', { code: '\x08\x07', hash: null, options: {} }],
  ['ec prime256v1', { code: '\x04\x03', hash: 'sha256', options: {} }],
  [
    'rsa',
    {
      code: '\x08\x04',
      hash: 'sha256',
      options: { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 32 },
    },
  ],
]);

function schemeOf({ asymmetricKeyType, asymmetricKeyDetails }: KeyObject): Scheme | undefined {
  const { namedCurve } = asymmetricKeyDetails ?? {};
  return schemes.get([asymmetricKeyType, namedCurve].filter(Boolean).join(' '));
}

/** What a server signs (section 4.4.3). */
const covered = (hash: Bytes) =>
  fromBytes(`${' '.repeat(64)}TLS 1.3, server CertificateVerify\0${hash}`);

/** Throws RangeError for a key that no scheme here uses. */
export function signingScheme(key: KeyObject): Scheme {
  const scheme = schemeOf(key);
  if (scheme === undefined) throw new RangeError("a server's key must be Ed25519, P-256 or RSA");
  return scheme;
}

const privateKeyOf = (der: Bytes): KeyObject =>
  createPrivateKey({ key: fromBytes(der), format: 'der', type: 'pkcs8' });

function signed(key: KeyObject, hash: Bytes): Bytes {
  const scheme = signingScheme(key);
  return scheme.code + toBytes(sign(scheme.hash, covered(hash), { key, ...scheme.options }));
}

function isSigned(publicKey: Bytes, hash: Bytes, signature: Bytes): boolean {
  const key = createPublicKey({ key: fromBytes(publicKey), format: 'der', type: 'spki' });
  const scheme = schemeOf(key);
  if (scheme === undefined || !signature.startsWith(scheme.code)) return false;
  const given = fromBytes(signature.slice(scheme.code.length));
  return verify(scheme.hash, covered(hash), { key, ...scheme.options }, given);
}
