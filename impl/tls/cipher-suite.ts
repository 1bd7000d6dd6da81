/**
 * The cryptography that TLS needs. Real nodes use impl/runtime/tls-crypto.ts. In simulations keys
 * are symbolic terms (Dolev and Yao).
 */
import type { Bytes } from '../protocol.ts';
import type { Content, Group, Handshake } from './message.ts';

/** The contents of a trusted certificate. */
export interface Certified {
  /** The server's public key. */
  readonly key: Bytes;
  /** It is valid for the requested name. */
  readonly isForName: boolean;
  /** The validity period in days, which may have a fraction. Both ends are included. */
  readonly from: number;
  readonly until: number;
}

/** What a key is for (section 7.1). */
export type Label =
  | 'derived'
  | 'res binder'
  | 'c e traffic'
  | 'c hs traffic'
  | 's hs traffic'
  | 'c ap traffic'
  | 's ap traffic'
  | 'res master'
  | 'resumption'
  | 'traffic upd'
  | 'finished';

export interface CipherSuite {
  /** A fresh random secret. No name is used twice. */
  secret(name: string): Bytes;
  /** The public key share of a secret. */
  shareOf(group: Group, secret: Bytes): Bytes;
  /** The Diffie-Hellman shared secret. Undefined if the share is invalid. */
  agree(group: Group, secret: Bytes, share: Bytes): Bytes | undefined;
  /** The transcript hash (section 4.4.1). */
  hash(transcript: readonly Handshake[]): Bytes;
  /** Zeros, as long as a hash. */
  readonly zeros: Bytes;
  /** HKDF-Extract. */
  extract(salt: Bytes, secret: Bytes): Bytes;
  /** HKDF-Expand-Label, as long as a hash (section 7.1). */
  expand(secret: Bytes, label: Label, context: Bytes): Bytes;
  mac(key: Bytes, hash: Bytes): Bytes;
  isMac(key: Bytes, hash: Bytes, mac: Bytes): boolean;
  /** The signature of a server's CertificateVerify (section 4.4.3). */
  sign(privateKey: Bytes, hash: Bytes): Bytes;
  /** The code of the scheme that `sign` uses (section 4.2.3). Symbolic keys have none. */
  schemeOf?(privateKey: Bytes): Bytes;
  isSigned(publicKey: Bytes, hash: Bytes, signature: Bytes): boolean;
  /** Validates a chain. Undefined if no trusted authority has issued it. */
  inspect(chain: readonly Bytes[], name: string): Certified | undefined;
  /** AEAD encryption of a record (section 5.2). The sequence number is not sent. */
  seal(secret: Bytes, number: number, contents: readonly Content[]): Bytes;
  /** Undefined: it was sealed with another key or number, or changed since. */
  open(secret: Bytes, number: number, sealed: Bytes): readonly Content[] | undefined;
}
