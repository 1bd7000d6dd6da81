/** Random messages that the state machines may say. */
import fc from 'fast-check';
import type { Alert, Content, Handshake } from '../../../../impl/tls/message.ts';

const byte = fc.integer({ min: 0, max: 255 }).map((code) => String.fromCharCode(code));
const bytes = (minLength: number, maxLength = minLength) =>
  fc.string({ unit: byte, minLength, maxLength });

const share = fc.record({ group: fc.constantFrom('x25519', 'secp256r1'), share: bytes(1, 65) });
const clientHello = fc
  .record({
    name: fc.domain(),
    shares: fc.uniqueArray(share, { minLength: 1, selector: ({ group }) => group }),
    tickets: fc.array(fc.tuple(bytes(1, 100), bytes(32)), { maxLength: 3 }),
    schemes: fc.array(bytes(2), { minLength: 1 }),
    hasEarlyData: fc.boolean(),
  })
  .map(({ tickets, ...hello }) => ({
    ...({ type: 'ClientHello', ...hello } as const),
    identities: tickets.map(([identity]) => identity),
    binders: tickets.map(([, binder]) => binder),
  }));

const schemes = fc.constantFrom('\x08\x07', '\x04\x03', '\x08\x04');
const typed = <Type extends string, Value>(type: Type, fields: fc.Arbitrary<Value>) =>
  fields.map((value) => ({ type, ...value }));

export const handshakes: fc.Arbitrary<Handshake> = fc.oneof(
  clientHello,
  typed('ServerHello', fc.record({ share, isResumed: fc.boolean() })),
  typed('EncryptedExtensions', fc.record({ takesEarlyData: fc.boolean() })),
  typed('Certificate', fc.record({ chain: fc.array(bytes(1, 500), { minLength: 1 }) })),
  typed(
    'CertificateVerify',
    fc.tuple(schemes, bytes(0, 300)).map(([code, signature]) => ({ signature: code + signature })),
  ),
  typed('Finished', fc.record({ mac: bytes(32) })),
  typed(
    'NewSessionTicket',
    fc.record({ identity: bytes(1, 300), nonce: bytes(0, 255), lifetime: fc.nat() }),
  ),
  fc.constantFrom({ type: 'EndOfEarlyData' } as const, { type: 'KeyUpdate' } as const),
);

const alert = fc.oneof(
  fc.constantFrom<Alert>('close_notify', 'decode_error', 'unknown_ca', 'no_application_protocol'),
  fc.integer({ min: 200, max: 255 }).map((code): Alert => `alert ${code}`),
);

/** What one record may hold. */
export const contents: fc.Arbitrary<readonly Content[]> = fc.oneof(
  handshakes.map((message) => [message]),
  bytes(0, 500).map((data) => [{ type: 'data', bytes: data }] as const),
  alert.map((one) => [{ type: 'alert', alert: one }] as const),
);

export const wireFields = {
  random: 'r'.repeat(32),
  ageAdd: 'aged',
  sessionId: '',
  changesCipher: false,
};
