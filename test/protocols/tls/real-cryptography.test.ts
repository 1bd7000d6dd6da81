/** The same state machines with the cryptography of Node, and with certificates of X.509. */
import { createHash, createPrivateKey, X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import { apply } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { type Data, decode, encode } from '../../../impl/lib/codec/cbor.ts';
import { type Encoding, tlsCrypto } from '../../../impl/runtime/tls-crypto.ts';
import type { Credential } from '../../../impl/tls/connection.ts';
import type { Content } from '../../../impl/tls/message.ts';
import { type Operation, tls } from '../../../impl/tls/tls.ts';
import { authority, ed25519, p256 } from './certificates.ts';

/** Not that of the standard: here it matters only that both sides have the same. */
const encoding: Encoding = {
  message: (message) => Buffer.from(encode(message as unknown as Data), 'latin1'),
  contents: (contents) => Buffer.from(encode(contents as unknown as Data), 'latin1'),
  read: (inner) =>
    decode(Buffer.from(inner).toString('latin1')) as unknown as readonly Content[] | undefined,
};

const crypto = tlsCrypto({
  encoding,
  authorities: [new X509Certificate(authority)],
  // The same in each run.
  random: (name) => createHash('sha256').update(name).digest(),
});

const bytes = (data: Uint8Array) => Buffer.from(data).toString('latin1');

function credential({ certificate, key }: typeof ed25519 | typeof p256): Credential {
  return {
    name: 'localhost',
    chain: [bytes(new X509Certificate(certificate).raw)],
    key: bytes(createPrivateKey(key).export({ format: 'der', type: 'pkcs8' })),
    from: 18_262,
  };
}

const today = 20_500;
const setting = {
  clients: ['alice'],
  servers: ['shop'],
  groups: ['x25519', 'secp256r1'],
  today,
  capacity: 10,
  unreadBytes: 1_000,
  recordBytes: 100,
  recordsPerKey: 2,
};

/** What came of these calls, one after another. */
function outcomes(
  calls: readonly (readonly [string, Operation])[],
  {
    own = credential(ed25519),
    ...more
  }: { readonly own?: Credential; readonly today?: number } = {},
) {
  const protocol = tls({ ...setting, ...more }, crypto, new Map([['shop', [own]]]));
  // One event after another: signatures of ECDSA are never the same twice, so nothing may be tried
  // beforehand.
  let world = createWorld(protocol);
  const happen = (event: Event) => {
    const next = apply(world, event);
    if (next === undefined) throw new Error(`${event.type} cannot happen`);
    world = next;
  };
  for (const [node, operation] of calls) {
    happen({ type: 'call', node, operation });
    for (let message = world.network.inFlight[0]; message; message = world.network.inFlight[0])
      happen({ type: 'deliver', message });
  }
  return world.history.map(({ outcome }) => outcome);
}

const connect = (name = 'localhost', early = ''): readonly [string, Operation] => [
  'alice',
  { type: 'connect', server: 'shop', name, early },
];

test('a ticket is good for early data', () => {
  const calls: readonly (readonly [string, Operation])[] = [
    connect(),
    connect('localhost', 'buy'),
    ['shop', { type: 'read', connection: 'alice 2' }],
  ];
  expect(outcomes(calls)).toMatchObject([
    { type: 'ok' },
    { output: { early: 'taken' } },
    { output: { bytes: 'buy' } },
  ]);
});

test.each([
  ['another name', connect('shop.example'), {}, 'bad_certificate'],
  ['the year 2000', connect(), { today: 11_000 }, 'certificate_expired'],
  ['the year 2130', connect(), { today: 58_500 }, 'certificate_expired'],
  [
    'the key of another certificate',
    connect(),
    { own: { ...credential(ed25519), key: credential(p256).key } },
    'decrypt_error',
  ],
  ['no certificate', connect(), { own: { ...credential(ed25519), chain: [] } }, 'bad_certificate'],
  [
    'something else in its place',
    connect(),
    { own: { ...credential(ed25519), chain: ['?'] } },
    'bad_certificate',
  ],
] as const)('a client does not connect with %s', (_, call, more, reason) => {
  expect(outcomes([call], more)).toEqual([{ type: 'fail', reason }]);
});

test('a client believes no authority that it does not know', () => {
  const certificates = credential(ed25519).chain;
  const untrusting = tlsCrypto({ encoding, authorities: [] });
  expect(crypto.inspect(certificates, 'localhost')).toMatchObject({ isForName: true });
  expect(untrusting.inspect(certificates, 'localhost')).toBeUndefined();
});

test('what is no share of a group is refused', () => {
  const secret = crypto.secret('alice');
  for (const group of ['x25519', 'secp256r1']) {
    for (const share of ['', 'short', '\0'.repeat(32), '\x04'.repeat(65)]) {
      expect(crypto.agree(group, secret, share)).toBeUndefined();
    }
  }
});
