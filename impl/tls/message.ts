/**
 * The messages of TLS, with the names of RFC 8446. impl/tls/wire encodes them, and adds versions
 * and random values.
 */
import type { Bytes, Envelope } from '../protocol.ts';

/** A key exchange group, such as `x25519`. */
export type Group = string;

export interface KeyShare {
  readonly group: Group;
  readonly share: Bytes;
}

/** Section 4.1.2. */
export interface ClientHello {
  readonly type: 'ClientHello';
  /** The server name (SNI). */
  readonly name: string;
  /** In order of preference. */
  readonly shares: readonly KeyShare[];
  /** PSK identities (section 4.2.11): one or none. */
  readonly identities: readonly Bytes[];
  /** Each proves that the client has the ticket's key. It covers the hello without binders. */
  readonly binders: readonly Bytes[];
  /** 0-RTT data follows, encrypted with a key from the PSK. */
  readonly hasEarlyData: boolean;
  /** The signature schemes that the client accepts. Default: all. */
  readonly schemes?: readonly Bytes[];
}

/** Section 4.1.3. */
export interface ServerHello {
  readonly type: 'ServerHello';
  readonly share: KeyShare;
  /** The server has accepted the PSK, and sends no certificate. */
  readonly isResumed: boolean;
}

export type Handshake =
  | ClientHello
  | ServerHello
  | { readonly type: 'EncryptedExtensions'; readonly takesEarlyData: boolean }
  | { readonly type: 'CertificateRequest' }
  /** The server's own certificate first. */
  | { readonly type: 'Certificate'; readonly chain: readonly Bytes[] }
  | { readonly type: 'CertificateVerify'; readonly signature: Bytes }
  | { readonly type: 'Finished'; readonly mac: Bytes }
  | { readonly type: 'EndOfEarlyData' }
  /** `lifetime` is in seconds. Default: the longest that is allowed. */
  | {
      readonly type: 'NewSessionTicket';
      readonly identity: Bytes;
      readonly nonce: Bytes;
      readonly lifetime?: number;
    }
  | { readonly type: 'KeyUpdate' };

/** The alerts of section 6. All but the first are fatal, and most are only ever received. */
export type Alert =
  | 'close_notify'
  | 'unexpected_message'
  | 'bad_record_mac'
  | 'record_overflow'
  | 'handshake_failure'
  | 'bad_certificate'
  | 'unsupported_certificate'
  | 'certificate_revoked'
  | 'certificate_expired'
  | 'certificate_unknown'
  | 'illegal_parameter'
  | 'unknown_ca'
  | 'access_denied'
  | 'decode_error'
  | 'decrypt_error'
  | 'protocol_version'
  | 'insufficient_security'
  | 'internal_error'
  | 'inappropriate_fallback'
  | 'user_canceled'
  | 'missing_extension'
  | 'unsupported_extension'
  | 'unrecognized_name'
  | 'bad_certificate_status_response'
  | 'unknown_psk_identity'
  | 'certificate_required'
  | 'no_application_protocol'
  /** An unknown alert. */
  | `alert ${number}`;

/** The content of an encrypted record. */
export type Content =
  | Handshake
  | { readonly type: 'data'; readonly bytes: Bytes }
  | { readonly type: 'alert'; readonly alert: Alert };

export type TlsRecord =
  | ClientHello
  | ServerHello
  | { readonly type: 'alert'; readonly alert: Alert }
  | { readonly type: 'sealed'; readonly sealed: Bytes };

/** A flight of records. */
export interface Message extends Envelope {
  /** A label for diagrams. Receivers ignore it. */
  readonly type: 'ClientHello' | 'ServerHello' | 'Finished' | 'Ticket' | 'Data' | 'Close' | 'Alert';
  /** The transport connection, named by its client. An attacker can write into it. */
  readonly connection: string;
  readonly records: readonly TlsRecord[];
  /** The transport is shut down after these records. */
  readonly isLast: boolean;
}
