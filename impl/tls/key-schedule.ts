/** The key schedule of RFC 8446, section 7.1. A test compares it with the vectors of RFC 8448. */
import type { Bytes } from '../protocol.ts';
import type { CipherSuite } from './cipher-suite.ts';
import type { ClientHello, Handshake } from './message.ts';

type Transcript = readonly Handshake[];

interface Traffic {
  /** The handshake secret or the master secret. */
  readonly secret: Bytes;
  readonly client: Bytes;
  readonly server: Bytes;
}

const earlySecret = (suite: CipherSuite, ticketKey: Bytes) => suite.extract(suite.zeros, ticketKey);

/** The next secret of the schedule, with new keying material. */
const mixed = (suite: CipherSuite, secret: Bytes, added: Bytes) =>
  suite.extract(suite.expand(secret, 'derived', suite.hash([])), added);

/** The traffic secret of 0-RTT data. */
export function earlyTraffic(suite: CipherSuite, ticketKey: Bytes, hello: ClientHello): Bytes {
  return suite.expand(earlySecret(suite, ticketKey), 'c e traffic', suite.hash([hello]));
}

/** With the key of the ticket, or `zeros`. The transcript ends with the server's hello. */
export function handshakeTraffic(
  suite: CipherSuite,
  keys: { readonly ticketKey: Bytes; readonly agreed: Bytes },
  transcript: Transcript,
): Traffic {
  const secret = mixed(suite, earlySecret(suite, keys.ticketKey), keys.agreed);
  const hash = suite.hash(transcript);
  return {
    secret,
    client: suite.expand(secret, 'c hs traffic', hash),
    server: suite.expand(secret, 's hs traffic', hash),
  };
}

/** The transcript ends with the server's Finished. */
export function applicationTraffic(
  suite: CipherSuite,
  handshakeSecret: Bytes,
  transcript: Transcript,
): Traffic {
  const secret = mixed(suite, handshakeSecret, suite.zeros);
  const hash = suite.hash(transcript);
  return {
    secret,
    client: suite.expand(secret, 'c ap traffic', hash),
    server: suite.expand(secret, 's ap traffic', hash),
  };
}

/** The resumption master secret. The transcript ends with the client's Finished. */
export function resumptionSecret(suite: CipherSuite, secret: Bytes, transcript: Transcript): Bytes {
  return suite.expand(secret, 'res master', suite.hash(transcript));
}

export function ticketKeyOf(suite: CipherSuite, resumption: Bytes, nonce: Bytes): Bytes {
  return suite.expand(resumption, 'resumption', nonce);
}

/** After a KeyUpdate. */
export function nextTraffic(suite: CipherSuite, traffic: Bytes): Bytes {
  return suite.expand(traffic, 'traffic upd', '');
}

/** The key of the Finished that is sent under this traffic secret. */
export function finishedKey(suite: CipherSuite, traffic: Bytes): Bytes {
  return suite.expand(traffic, 'finished', '');
}

/** The key of the binder for a ticket. */
export function binderKey(suite: CipherSuite, ticketKey: Bytes): Bytes {
  const early = earlySecret(suite, ticketKey);
  return finishedKey(suite, suite.expand(early, 'res binder', suite.hash([])));
}
