/**
 * Known and plausible bugs of TLS implementations, and flaws of earlier versions of the protocol.
 */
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
    spec: brokenSpec('MCTlsHandshakeBrokenShareOnly.cfg', 'NoDowngradeInv'),
    demonstration: 'Mallory removes the strong group from the ClientHello',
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
    spec: brokenSpec('MCTlsHandshakeBrokenUnsigned.cfg', 'ServerAuthInv'),
    demonstration: 'Mallory presents the certificate of the shop without its private key',
  },
  {
    name: 'the client does not check the name in the certificate',
    source: 'Georgiev et al., The Most Dangerous Code in the World, CCS 2012',
    harm: 'The owner of any certificate can impersonate any server.',
    code: [patch(client, 'trustedUntil', ' || !certified.isForName', '')],
    spec: brokenSpec('MCTlsHandshakeBrokenAnyName.cfg', 'ServerAuthInv'),
  },
  {
    name: 'a ticket is accepted more than once',
    source: 'RFC 8446, section 8.1',
    harm: 'An attacker replays 0-RTT data, and an order is placed twice.',
    code: [patch(host, 'acceptHello', 'without(issued, identity)', 'issued')],
    spec: brokenSpec('MCTlsHandshakeBrokenTakenAgain.cfg', 'EarlyAtMostOnceInv'),
    demonstration: 'Mallory replays 0-RTT data, and the shop rejects it',
  },
  {
    name: 'the sequence number restarts without a new key',
    source: 'Vanhoef and Piessens, Key Reinstallation Attacks (KRACK), CCS 2017',
    harm: 'Nonces repeat, so an attacker can replay and decrypt records.',
    code: [patch(record, 'following', 'nextTraffic(suite, place.traffic)', 'place.traffic')],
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
    spec: brokenSpec('MCTlsRecordBrokenCutIsEnd.cfg', 'NoTruncationUnnoticedInv'),
    demonstration: 'Mallory truncates the stream, and the shop gets an error',
  },
  {
    name: 'a new certificate is presented on its first day',
    source: 'Acer et al., Where the Wild Warnings Are, CCS 2017: clocks that are slow',
    harm: 'Clients with a slow clock cannot connect.',
    code: [patch(certificates, 'chosen', 'from + skewDays <= today', 'from <= today')],
    spec: brokenSpec('MCTlsRotationBrokenAtOnce.cfg', 'RotationNeverGapsInv'),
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
    spec: brokenSpec('MCTlsHandshakeBrokenUnfinished.cfg', 'ServerAuthInv'),
  },
];
