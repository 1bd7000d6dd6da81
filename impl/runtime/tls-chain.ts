/** Validates the certificate chain of a TLS server (RFC 5280, section 6). */
import { X509Certificate } from 'node:crypto';
import type { Bytes } from '../protocol.ts';
import type { Certified } from '../tls/cipher-suite.ts';

/**
 * The server's certificate comes first. The others may be in any order, and need not be used (RFC
 * 8446, section 4.4.2).
 */
export function inspect(
  chain: readonly Bytes[],
  name: string,
  authorities: readonly X509Certificate[],
): Certified | undefined {
  const [own, ...others] = readAll(chain) ?? [];
  const path: X509Certificate[] = [];
  for (let next = own; next !== undefined; ) {
    const last = next;
    if (!hasStrongSignature(last)) return undefined;
    path.push(last);
    const authority = authorities.find((one) => isIssuedBy(last, one));
    if (authority !== undefined) {
      path.push(authority);
      return path.every(permitsUse) ? certified(path, name) : undefined;
    }
    next = others.find((one) => !path.includes(one) && isIssuedBy(last, one));
  }
  return undefined;
}

/** Object identifiers in DER: RSA and ECDSA with SHA-256, SHA-384 or SHA-512, Ed25519 and Ed448. */
const strongSignature = /^(2a864886f70d01010[bcd]|2a8648ce3d04030[234]|2b657[01])$/;
const rsaPss = '2a864886f70d01010a';
const sha2 = /^60864801650304020[123]$/;

function hasStrongSignature({ raw }: X509Certificate): boolean {
  const algorithm = hexOf(contentAt(raw, 0, 1, 0));
  if (algorithm === rsaPss) return sha2.test(hexOf(contentAt(raw, 0, 1, 1, 0, 0, 0)));
  return strongSignature.test(algorithm);
}

const integerTag = 0x02;
const extensionsTag = 0xa3;
const serverAuth = '2b06010505070301';

/**
 * By identifier: whether an extension's value allows this place in the path, where the server's
 * certificate is at 0.
 */
const extensions = new Map(
  Object.entries<(value: Buffer, place: number) => boolean>({
    // Key usage: the first bit is digitalSignature. `checkIssued` covers that of issuers.
    '551d0f': (bits, place) => place > 0 || (bits[1] ?? 0) >= 0x80,
    // Alternative names, which `certified` checks, and policies, of which any will do.
    '551d11': () => true,
    '551d20': () => true,
    // Basic constraints: the number of intermediate certificates that may follow.
    '551d13': (fields, place) =>
      itemsOf(fields).every(
        ({ tag, content }) =>
          tag !== integerTag || place - 1 <= Number.parseInt(hexOf(content), 16),
      ),
    // Name constraints are not evaluated, so they must not be passed over.
    '551d1e': () => false,
    // Extended key usage.
    '551d25': (purposes) => itemsOf(purposes).some(({ content }) => hexOf(content) === serverAuth),
  }),
);

function permitsUse({ raw }: X509Certificate, place: number): boolean {
  const list = itemsOf(contentAt(raw, 0, 0)).find(({ tag }) => tag === extensionsTag);
  return itemsOf(contentAt(list?.content ?? none, 0)).every(({ content }) => {
    const count = itemsOf(content).length;
    const isCritical = count === 3 && contentAt(content, 1)[0] !== 0;
    const permits = extensions.get(hexOf(contentAt(content, 0)));
    return permits?.(contentAt(content, count - 1, 0), place) ?? !isCritical;
  });
}

const none = Buffer.alloc(0);
const hexOf = (bytes: Buffer): string => bytes.toString('hex');

/**
 * The DER items in these bytes. Node parses a certificate, but shows neither its extensions nor its
 * signature algorithm.
 */
function itemsOf(der: Buffer): readonly { readonly tag: number; readonly content: Buffer }[] {
  const items = [];
  for (let at = 0; at + 1 < der.length; ) {
    const head = der.readUInt8(at + 1);
    const start = at + 2 + (head < 0x80 ? 0 : head - 0x80);
    const size = head < 0x80 ? head : Number.parseInt(der.toString('hex', at + 2, start), 16);
    items.push({ tag: der.readUInt8(at), content: der.subarray(start, start + size) });
    at = start + size;
  }
  return items;
}

/** The content of a nested item, by its index at each level. Empty if there is none. */
function contentAt(der: Buffer, ...indices: readonly number[]): Buffer {
  return indices.reduce((outer, index) => itemsOf(outer)[index]?.content ?? none, der);
}

function readAll(chain: readonly Bytes[]): readonly X509Certificate[] | undefined {
  try {
    return chain.map((one) => new X509Certificate(Buffer.from(one, 'latin1')));
  } catch {
    return undefined; // The bytes are not a certificate.
  }
}

function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return issuer.ca && certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

/** Days with their fraction: a certificate ends at its second, and not at midnight. */
const dayOf = (date: string) => Date.parse(date) / 86_400_000;

/** A chain is valid only while all of its certificates are. */
function certified(path: readonly X509Certificate[], name: string): Certified | undefined {
  const [own] = path;
  return (
    own && {
      key: own.publicKey.export({ format: 'der', type: 'spki' }).toString('latin1'),
      isForName: own.checkHost(name, { subject: 'never' }) !== undefined,
      from: Math.max(...path.map(({ validFrom }) => dayOf(validFrom))),
      until: Math.min(...path.map(({ validTo }) => dayOf(validTo))),
    }
  );
}
