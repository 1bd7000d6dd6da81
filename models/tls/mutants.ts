/** Known and plausible bugs of TLS implementations, and flaws of earlier versions of the protocol. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const certificates = 'impl/tls/certificates.ts';
const client = 'impl/tls/client.ts';
const host = 'impl/tls/host.ts';
const record = 'impl/tls/record.ts';
const server = 'impl/tls/server.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'the signature does not cover the ClientHello',
    source: 'Beurdouche et al. (FREAK) and Adrian et al. (Logjam), 2015',
    harm: 'An attacker forces a weak group, and reads the whole connection.',
    code: [
      patch(
        server,
        'withProofs',
        'credential.key, suite.hash(transcript)',
        'credential.key, suite.hash(transcript.slice(1))',
      ),
      patch(client, 'trustedUntil', 'slice(0, -2)', 'slice(1, -2)'),
    ],
    shownBy: 'Mallory removes the strong group from the ClientHello',
    spec: brokenSpec('MCTlsHandshakeBrokenShareOnly.cfg', 'NoDowngradeInv'),
  },
  {
    name: 'the client does not verify the signature',
    source: 'CVE-2014-1266 (goto fail)',
    harm: 'An attacker impersonates the server with a copy of its public certificate.',
    code: [
      patch(
        client,
        'trustedUntil',
        "certified.until : 'decrypt_error'",
        'certified.until : certified.until',
      ),
    ],
    shownBy: 'Mallory presents the certificate of the shop without its private key',
    spec: brokenSpec('MCTlsHandshakeBrokenUnsigned.cfg', 'ServerAuthInv'),
  },
  {
    name: 'the client does not check the name in the certificate',
    source: 'Georgiev et al., The Most Dangerous Code in the World, CCS 2012',
    harm: 'The owner of any certificate can impersonate any server.',
    code: [patch(client, 'trustedUntil', ' || !certified.isForName', '')],
    shownBy: 'Mallory answers with a certificate for another name',
    spec: brokenSpec('MCTlsHandshakeBrokenAnyName.cfg', 'ServerAuthInv'),
  },
  {
    name: 'the client accepts an expired certificate',
    source: 'RFC 5280, section 6.1.3',
    harm: 'A stolen old key impersonates the server for ever.',
    code: [patch(client, 'trustedUntil', ' || today > certified.until', '')],
    shownBy: 'Mallory has stolen the key of a certificate, and it has expired',
    spec: brokenSpec('MCTlsHandshakeBrokenExpired.cfg', 'ServerAuthInv'),
  },
  {
    name: 'the client accepts an expired certificate until midnight',
    source: 'RFC 5280, section 4.1.2.5',
    harm: 'A stolen old key impersonates the server for up to a day longer.',
    code: [
      patch(
        client,
        'trustedUntil',
        'today > certified.until',
        'Math.floor(today) > certified.until',
      ),
    ],
    shownBy: 'a certificate that expired three hours ago is refused',
  },
  {
    name: 'the server does not verify the PSK binder',
    source: 'RFC 8446, section 4.2.11.2',
    harm: 'An attacker modifies the ClientHello of a resumed session, and uses up its ticket.',
    code: [patch(server, 'respond', '!canBind(hello, ticket, suite)', 'false')],
    shownBy: 'Mallory modifies a ClientHello with a ticket, and its binder fails',
    spec: brokenSpec('MCTlsHandshakeBrokenUnbound.cfg', 'EarlyAuthInv'),
  },
  {
    name: 'a client resumes after the certificate has expired',
    source: 'RFC 8446, section 4.6.1',
    harm: 'An attacker who once had the key stays the server for ever.',
    code: [patch('impl/tls/tls.ts', 'connect', ' && today <= kept.until', '')],
    shownBy: 'the ticket of Alice expires with the certificate of the shop',
  },
  {
    name: 'a ticket is accepted more than once',
    source: 'RFC 8446, section 8.1',
    harm: 'An attacker replays 0-RTT data, and an order is placed twice.',
    code: [patch(host, 'acceptHello', 'without(issued, identity)', 'issued')],
    shownBy: 'Mallory replays 0-RTT data, and the shop rejects it',
    spec: brokenSpec('MCTlsHandshakeBrokenTakenAgain.cfg', 'EarlyAtMostOnceInv'),
  },
  {
    name: 'a client resends rejected 0-RTT data by itself',
    source: 'RFC 8446, section 8',
    harm: 'A request is executed by two servers.',
    code: [
      patch(client, 'ask', "resumption: ''", 'resumption: wanted.early'),
      patch(
        client,
        'connect',
        'writes: firstOf(application.client)',
        "writes: { traffic: application.client, number: connection.early === 'ignored' && !isTaken ? 1 : 0 }",
      ),
      patch(
        client,
        'connect',
        '...last.records]',
        "...last.records, ...(connection.early === 'ignored' && !isTaken ? seal({ ...connection, writes: firstOf(application.client) }, [{ type: 'data', bytes: connection.resumption }], suite).records : [])]",
      ),
    ],
    shownBy: 'the shop crashes and forgets its tickets, so the next handshake is a full one',
    spec: brokenSpec('MCTlsHandshakeBrokenResent.cfg', 'EarlyAtMostOnceInv'),
  },
  {
    name: 'a resumed session has no fresh key exchange',
    source: 'RFC 8446, section 2.2',
    harm: 'A later theft of tickets reveals recorded connections.',
    code: [
      patch(
        client,
        'agree',
        '{ ticketKey, agreed }',
        '{ ticketKey, agreed: answer.isResumed ? suite.zeros : agreed }',
      ),
      patch(
        server,
        'respond',
        '?? suite.zeros, agreed }',
        '?? suite.zeros, agreed: ticket ? suite.zeros : agreed }',
      ),
    ],
    shownBy: 'Alice resumes with a ticket, and sends 0-RTT data',
    spec: brokenSpec('MCTlsHandshakeBrokenTransported.cfg', 'ForwardSecrecyInv'),
  },
  {
    name: 'the sequence number restarts without a new key',
    source: 'Vanhoef and Piessens, Key Reinstallation Attacks (KRACK), CCS 2017',
    harm: 'Nonces repeat, so an attacker can replay and decrypt records.',
    code: [patch(record, 'following', 'nextTraffic(suite, place.traffic)', 'place.traffic')],
    shownBy: 'a long text needs seven records, and the key changes twice',
    spec: brokenSpec('MCTlsRecordBrokenSameKey.cfg', 'NonceUniqueInv'),
  },
  {
    name: 'the end of the transport counts as close_notify',
    source:
      'Smyth and Pironti, Truncating TLS Connections to Violate Beliefs in Web Applications, WOOT 2013',
    harm: 'A server acts on a request whose end an attacker has cut off.',
    code: [
      patch(
        host,
        'takeAll',
        '(cut(transition.connection) ?? transition)',
        '{ ...transition, connection: { ...transition.connection, reads: undefined } }',
      ),
    ],
    shownBy: 'Mallory truncates the stream, and the shop gets an error',
    spec: brokenSpec('MCTlsRecordBrokenCutIsEnd.cfg', 'NoTruncationUnnoticedInv'),
  },
  {
    name: 'a new certificate is presented on its first day',
    source: 'Acer et al., Where the Wild Warnings Are, CCS 2017: clocks that are slow',
    harm: 'Clients with a slow clock cannot connect.',
    code: [patch(certificates, 'chosen', 'from + skewDays <= today', 'from <= today')],
    shownBy: 'the shop has a new certificate, and clients with a slow clock can still connect',
    spec: brokenSpec('MCTlsRotationBrokenAtOnce.cfg', 'RotationNeverGapsInv'),
  },
  {
    name: 'a rotation keeps the oldest certificate instead of the current one',
    source: 'the wrong end of a list',
    harm: 'After the second renewal the server presents an expired certificate for a day, and no client can connect.',
    code: [patch(certificates, 'install', '...kept', '...own.slice(0, 1)')],
    shownBy: 40,
  },
  {
    name: 'a rotation keeps the last certificate, although it is not yet presented',
    source: 'an operation that is not idempotent',
    harm: 'An operator repeats an installation, and the server is left with a certificate that is not yet valid.',
    code: [patch(certificates, 'install', '...kept', '...own.slice(-1)')],
    shownBy: 40,
  },
  {
    name: 'a handshake has no timeout',
    source: 'a missing timer',
    harm: 'A client whose ServerHello is lost waits for ever.',
    code: [
      patch(
        host,
        'commit',
        'optionalTimer(id, ticks)',
        'optionalTimer(id, isConnecting(connection) ? undefined : ticks)',
      ),
    ],
    shownBy: 1,
    spec: brokenSpec('MCTlsHandshakeBrokenNoTimeout.cfg', 'HandshakeEndsProp'),
  },
  {
    name: 'a certificate is renewed too late for an outage of its authority',
    source: 'outages by expired certificates at Microsoft (2013) and Ericsson (2018)',
    harm: 'The certificate expires, and no client can connect.',
    spec: brokenSpec('MCTlsRotationBrokenLate.cfg', 'RotationNeverGapsInv'),
  },
  {
    name: 'Finished is not verified',
    source: 'RFC 8446, section 4.4.4',
    harm: 'A handshake completes although the two sides saw different transcripts.',
    code: [
      patch(
        server,
        'finish',
        '!suite.isMac(finishedKey(suite, traffic), suite.hash(transcript), mac)',
        'false',
      ),
    ],
    shownBy: 'Mallory has the handshake key, and sends a Finished for another transcript',
    spec: brokenSpec('MCTlsHandshakeBrokenUnfinished.cfg', 'ServerAuthInv'),
  },
  {
    name: 'a record is accepted with an old sequence number',
    source: 'RFC 8446, section 5.3',
    harm: "An attacker repeats the application's data.",
    code: [
      patch(
        record,
        'opens',
        'suite.open(reads.traffic, reads.number, sealed)',
        '(suite.open(reads.traffic, reads.number, sealed) ?? suite.open(reads.traffic, reads.number - 1, sealed))',
      ),
    ],
    shownBy: 'Mallory replays a record, and the connection ends',
    spec: brokenSpec('MCTlsRecordBrokenAnyNumber.cfg', 'RecordsInOrderPrefixInv'),
  },
  {
    name: 'both directions use the same key',
    source: 'a reflection attack',
    harm: 'A client receives its own data as if the server had sent it.',
    code: [
      patch('impl/tls/key-schedule.ts', 'applicationTraffic', "'s ap traffic'", "'c ap traffic'"),
    ],
    shownBy: 'Mallory sends Alice her own record, and the connection ends',
    spec: brokenSpec('MCTlsRecordBrokenOneKey.cfg', 'RecordsInOrderPrefixInv'),
  },
  {
    name: "the client sends no alert when it rejects the server's flight",
    source: 'RFC 8446, section 6.2',
    harm: 'The server keeps the connection until its idle timeout, and does not learn that its certificate was rejected.',
    code: [patch(host, 'receive', 'withWriteKeys(known, message, context)', 'known')],
    shownBy: "the server's Finished has a wrong MAC, and Alice aborts",
  },
];
