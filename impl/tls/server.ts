/**
 * The server's side of the handshake. It answers any ClientHello at once. Only the client's
 * Finished confirms that the peer has the keys.
 */
import type { Bytes, NodeId } from '../protocol.ts';
import type { CipherSuite } from './cipher-suite.ts';
import type {
  Connection,
  Credential,
  Failure,
  ServerHandshake,
  Ticket,
  Transition,
} from './connection.ts';
import {
  applicationTraffic,
  binderKey,
  earlyTraffic,
  finishedKey,
  handshakeTraffic,
  resumptionSecret,
  ticketKeyOf,
} from './key-schedule.ts';
import type { ClientHello, Content, Group, Handshake, ServerHello } from './message.ts';
import { firstOf, receive, seal } from './record.ts';

export interface HelloContext {
  readonly id: string;
  readonly client: NodeId;
  /** A unique name for the ephemeral secrets of this handshake. */
  readonly secretName: string;
  readonly hello: ClientHello;
  readonly groups: readonly Group[];
  /** The ticket that the hello names, if this server issued it and it is unused and valid. */
  readonly ticket: Ticket | undefined;
  readonly credential: Credential;
}

/** @spec TlsHandshake!Respond */
export function respond(asked: HelloContext, suite: CipherSuite): Transition | Failure {
  const { id, hello, ticket, secretName } = asked;
  const share = best(asked);
  if (share === undefined) return 'handshake_failure';
  if (ticket === undefined && !canSign(asked, suite)) return 'handshake_failure';
  if (ticket !== undefined && !canBind(hello, ticket, suite)) return 'decrypt_error';
  const secret = suite.secret(`${secretName} ${share.group}`);
  const agreed = suite.agree(share.group, secret, share.share);
  if (agreed === undefined) return 'illegal_parameter';
  const answer: ServerHello = {
    type: 'ServerHello',
    share: { group: share.group, share: suite.shareOf(share.group, secret) },
    isResumed: ticket !== undefined,
  };
  const keys = { ticketKey: ticket?.key ?? suite.zeros, agreed };
  const traffic = handshakeTraffic(suite, keys, [hello, answer]);
  const transcript = withProofs([hello, answer], asked, { suite, traffic: traffic.server });
  const takes = ticket !== undefined && hello.hasEarlyData;
  const application = applicationTraffic(suite, traffic.secret, transcript);
  const connection: Connection = {
    id,
    name: hello.name,
    peer: asked.client,
    arrived: '',
    resumption: '',
    session: suite.hash(transcript),
    reads: firstOf(takes ? earlyTraffic(suite, ticket.key, hello) : traffic.client),
    writes: firstOf(traffic.server),
    early: takes ? 'taken' : hello.hasEarlyData ? 'ignored' : 'not sent',
    ticketsUntil: 0,
    handshake: {
      role: 'server',
      transcript,
      traffic: traffic.client,
      secret: application.secret,
      next: application.client,
      identity: suite.secret(`${secretName} ticket`),
    },
  };
  const sealed = seal(connection, transcript.slice(2), suite);
  return {
    connection: { ...sealed.connection, writes: firstOf(application.server) },
    records: [answer, ...sealed.records],
  };
}

/**
 * The server's most preferred group for which the client has sent a share.
 * @spec TlsHandshake!Best
 */
function best({ groups, hello }: HelloContext) {
  const known = groups.map((group) => hello.shares.find((one) => one.group === group));
  return known.find((share) => share !== undefined);
}

/** Section 4.4.3: the signature must have a scheme that the client has offered. */
function canSign({ hello, credential }: HelloContext, suite: CipherSuite): boolean {
  return hello.schemes?.includes(suite.schemeOf?.(credential.key) ?? '') ?? true;
}

/**
 * Verifies the PSK binder, which covers the whole ClientHello.
 * @spec TlsHandshake!CanBind
 */
function canBind(hello: ClientHello, ticket: Ticket, suite: CipherSuite): boolean {
  const [binder = ''] = hello.binders;
  const hash = suite.hash([{ ...hello, binders: [] }]);
  return suite.isMac(binderKey(suite, ticket.key), hash, binder);
}

/**
 * The encrypted flight: the certificate and signature unless the session is resumed, and Finished.
 */
function withProofs(
  hellos: readonly Handshake[],
  { hello, ticket, credential }: HelloContext,
  { suite, traffic }: { readonly suite: CipherSuite; readonly traffic: Bytes },
): readonly Handshake[] {
  const takesEarlyData = ticket !== undefined && hello.hasEarlyData;
  const transcript: Handshake[] = [...hellos, { type: 'EncryptedExtensions', takesEarlyData }];
  if (ticket === undefined) {
    transcript.push({ type: 'Certificate', chain: credential.chain });
    const signature = suite.sign(credential.key, suite.hash(transcript));
    transcript.push({ type: 'CertificateVerify', signature });
  }
  const mac = suite.mac(finishedKey(suite, traffic), suite.hash(transcript));
  return [...transcript, { type: 'Finished', mac }];
}

/** Takes the client's 0-RTT data, EndOfEarlyData and Finished. */
export function receiveFromClient(
  connection: Connection,
  handshake: ServerHandshake,
  content: Content,
  limits: { readonly suite: CipherSuite; readonly unreadBytes: number },
): Transition | Failure {
  const isEarly = connection.reads?.traffic !== handshake.traffic;
  if (content.type === 'data' && isEarly) return receive(connection, content, limits);
  if (content.type === 'EndOfEarlyData' && isEarly) {
    const transcript = [...handshake.transcript, content];
    const reads = firstOf(handshake.traffic);
    return {
      connection: { ...connection, reads, handshake: { ...handshake, transcript } },
      records: [],
    };
  }
  if (content.type !== 'Finished' || isEarly) return 'unexpected_message';
  return finish(connection, handshake, content.mac, limits.suite);
}

/**
 * Verifies the client's Finished, and issues a ticket.
 * @spec TlsHandshake!Finish
 */
function finish(
  connection: Connection,
  { transcript, traffic, secret, next, identity }: ServerHandshake,
  mac: Bytes,
  suite: CipherSuite,
): Transition | Failure {
  if (!suite.isMac(finishedKey(suite, traffic), suite.hash(transcript), mac))
    return 'decrypt_error';
  const heard = [...transcript, { type: 'Finished', mac }] as const;
  const resumption = resumptionSecret(suite, secret, heard);
  const ready = { ...connection, handshake: undefined, reads: firstOf(next) };
  const transition = seal(ready, [{ type: 'NewSessionTicket', identity, nonce: '' }], suite);
  return { ...transition, ticket: { identity, key: ticketKeyOf(suite, resumption, '') } };
}
