/**
 * What TLS needs of cryptography. Real nodes have it from Node (impl/runtime/tls-crypto.ts). In simulations keys are terms, which
 * an attacker can take apart only as the rules of the game allow.
 */
import type { Bytes } from '../protocol.ts';
import type { Content, Group, Handshake } from './message.ts';

/** What a certificate says. */
export interface Certified {
  /** The server's public key. */
  readonly key: Bytes;
  /** It is made out to the name that was asked for. */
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
  /** A secret that nobody else can have. No name is used twice. */
  secret(name: string): Bytes;
  /** The half of a secret that everybody may know. */
  shareOf(group: Group, secret: Bytes): Bytes;
  /** What two secrets have in common. Undefined: that was no share. */
  agree(group: Group, secret: Bytes, share: Bytes): Bytes | undefined;
  /** Of the messages as they were sent (section 4.4.1). */
  hash(transcript: readonly Handshake[]): Bytes;
  /** As long as a hash. */
  readonly zeros: Bytes;
  /** HKDF-Extract. */
  extract(salt: Bytes, secret: Bytes): Bytes;
  /** HKDF-Expand-Label, as long as a hash (section 7.1). */
  expand(secret: Bytes, label: Label, context: Bytes): Bytes;
  mac(key: Bytes, hash: Bytes): Bytes;
  isMac(key: Bytes, hash: Bytes, mac: Bytes): boolean;
  /** As a server does it (section 4.4.3). */
  sign(privateKey: Bytes, hash: Bytes): Bytes;
  isSigned(publicKey: Bytes, hash: Bytes, signature: Bytes): boolean;
  /** Undefined: nobody whom we trust has issued it. */
  inspect(chain: readonly Bytes[], name: string): Certified | undefined;
  /** A record (section 5.2). The number is not sent. */
  seal(secret: Bytes, number: number, contents: readonly Content[]): Bytes;
  /** Undefined: it was sealed with another key or number, or changed since. */
  open(secret: Bytes, number: number, sealed: Bytes): readonly Content[] | undefined;
}
