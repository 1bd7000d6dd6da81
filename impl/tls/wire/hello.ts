/**
 * The encoding of ClientHello and ServerHello (RFC 8446, section 4.1), with one cipher suite. Our
 * client sends a share for every group, so it refuses a HelloRetryRequest.
 */
import type { Bytes } from '../../protocol.ts';
import type { ClientHello, Group, ServerHello } from '../message.ts';
import { binders, check, extend, extension, find, kinds } from './extensions.ts';
import { fixed, list, opaque, readAll, struct, uint } from './format.ts';
import { refuse } from './refusal.ts';

/** The fields that the state machines do not need. */
export interface WireFields {
  /** 32 bytes for the hello. */
  readonly random: Bytes;
  /** The legacy session ID, which the server echoes. */
  readonly sessionId: Bytes;
  /** Whether a ChangeCipherSpec follows our first message, for middleboxes (appendix D.4). */
  readonly changesCipher: boolean;
  /** Four bytes that hide the age of a ticket. */
  readonly ageAdd: Bytes;
}

const legacyVersion = 0x0303;
const version = 0x0304;
/** TLS_AES_128_GCM_SHA256. */
const cipherSuite = 0x1301;
const withFreshSecrets = '\x01';
const hostName = 0;

/** The random value that marks a HelloRetryRequest (section 4.1.3). */
const again =
  '\xcf\x21\xad\x74\xe5\x9a\x61\x11\xbe\x1d\x8c\x02\x1e\x65\xb8\x91' +
  '\xc2\xa2\x11\x16\x7a\xbb\x8c\x5e\x07\x9e\x09\xe2\xc8\xa8\x33\x9c';

const groups: ReadonlyMap<Group, number> = new Map([
  ['secp256r1', 0x0017],
  ['x25519', 0x001d],
]);
const groupOf = (code: number): Group | undefined =>
  [...groups].find(([, known]) => known === code)?.[0];
const codeOf = (group: Group): number => {
  const code = groups.get(group);
  if (code === undefined) throw new RangeError(`there is no group ${group} here`);
  return code;
};

/** Ed25519, ECDSA with P-256 and RSA-PSS. */
export const signatureSchemes: readonly Bytes[] = ['\x08\x07', '\x04\x03', '\x08\x04'];
/** Certificates may also have PKCS #1 signatures. */
const rsaPkcs1 = '\x04\x01';

export const clientHello = struct({
  legacyVersion: uint(2),
  random: fixed(32),
  sessionId: opaque(0, 32),
  cipherSuites: list(uint(2), 2, 2 ** 16 - 2),
  compressionMethods: opaque(1, 255),
  extensions: list(extension, 0, 2 ** 16 - 1),
});

const serverHello = struct({
  legacyVersion: uint(2),
  random: fixed(32),
  sessionId: opaque(0, 32),
  cipherSuite: uint(2),
  compressionMethod: uint(1),
  extensions: list(extension, 0, 2 ** 16 - 1),
});

/** Binders that are not made yet have their place. */
export function writeClientHello(hello: ClientHello, { random, sessionId }: WireFields): Bytes {
  const shares = hello.shares.map(({ group, share }) => ({ group: codeOf(group), share }));
  const offered = shares.map(({ group }) => group);
  const extensions = [
    ...(hello.name === ''
      ? []
      : [extend(kinds.serverName, [{ type: hostName, name: hello.name }])]),
    extend(kinds.supportedGroups, offered),
    extend(kinds.signatureAlgorithms, hello.schemes ?? [...signatureSchemes, rsaPkcs1]),
    extend(kinds.supportedVersions, [version]),
    extend(kinds.pskModes, withFreshSecrets),
    extend(kinds.keyShares, shares),
    ...(hello.hasEarlyData ? [extend(kinds.earlyData, '')] : []),
  ];
  if (hello.identities.length > 0) {
    const identities = hello.identities.map((identity) => ({ identity, age: 0 }));
    const proofs = identities.map((_, index) => hello.binders[index] ?? '\0'.repeat(32));
    extensions.push(extend(kinds.preSharedKeys, { identities, binders: proofs }));
  }
  const legacy = { legacyVersion, compressionMethods: '\0' };
  return clientHello.write({
    ...legacy,
    random,
    sessionId,
    cipherSuites: [cipherSuite],
    extensions,
  });
}

export function readClientHello(body: Bytes): ClientHello {
  const { cipherSuites, compressionMethods, extensions } = readAll(clientHello, body);
  check(extensions);
  if (!find(extensions, kinds.supportedVersions)?.includes(version)) refuse('protocol_version');
  if (compressionMethods !== '\0') refuse('illegal_parameter');
  if (!cipherSuites.includes(cipherSuite)) refuse('handshake_failure');
  const offered = find(extensions, kinds.supportedGroups);
  const shares = find(extensions, kinds.keyShares);
  const tickets = find(extensions, kinds.preSharedKeys);
  const modes = find(extensions, kinds.pskModes);
  const schemes = find(extensions, kinds.signatureAlgorithms) ?? [];
  const hasSchemes = schemes.length > 0;
  const isWhole = tickets === undefined ? hasSchemes && offered !== undefined : modes !== undefined;
  if (!isWhole || (offered === undefined) !== (shares === undefined)) refuse('missing_extension');
  if (tickets !== undefined) {
    const isLast = extensions.at(-1)?.type === kinds.preSharedKeys.type;
    if (!isLast || tickets.identities.length !== tickets.binders.length)
      refuse('illegal_parameter');
  }
  const usable = modes?.includes(withFreshSecrets) ? tickets : undefined;
  const names = find(extensions, kinds.serverName) ?? [];
  return {
    type: 'ClientHello',
    name: names.find(({ type }) => type === hostName)?.name ?? '',
    shares: (shares ?? []).flatMap(({ group: code, share }) => {
      const group = groupOf(code);
      return group === undefined ? [] : [{ group, share }];
    }),
    identities: usable?.identities.map(({ identity }) => identity) ?? [],
    schemes,
    binders: usable?.binders ?? [],
    hasEarlyData: find(extensions, kinds.earlyData) !== undefined,
  };
}

/** What the server repeats. */
export function sessionIdOf({ wire = '' }: ClientHello & { readonly wire?: Bytes }): Bytes {
  return readAll(clientHello, wire.slice(4)).sessionId;
}

/**
 * Where a client has sent no share that we can use, but knows a group that we know: the best one,
 * and the message that asks for another hello with its share (section 4.1.4).
 */
export function askAgain(
  hello: ClientHello & { readonly wire?: Bytes },
  ours: readonly Group[],
): Bytes | undefined {
  if (hello.shares.some(({ group }) => ours.includes(group))) return undefined;
  const { wire = '' } = hello;
  const { sessionId, extensions } = readAll(clientHello, wire.slice(4));
  const offered = find(extensions, kinds.supportedGroups) ?? [];
  const group = ours.map(codeOf).find((code) => offered.includes(code));
  if (group === undefined) return undefined;
  return serverHello.write({
    legacyVersion,
    random: again,
    sessionId,
    cipherSuite,
    compressionMethod: 0,
    extensions: [extend(kinds.selectedVersion, version), extend(kinds.wantedGroup, group)],
  });
}

/** What binders cover (section 4.2.11.2). */
export function withoutBinders(message: Bytes, body: Bytes): Bytes {
  const { extensions } = readAll(clientHello, body);
  const last = binders.write(find(extensions, kinds.preSharedKeys)?.binders ?? []);
  return message.slice(0, -last.length);
}

export function writeServerHello(hello: ServerHello, { random, sessionId }: WireFields): Bytes {
  const { group, share } = hello.share;
  return serverHello.write({
    legacyVersion,
    random,
    sessionId,
    cipherSuite,
    compressionMethod: 0,
    extensions: [
      extend(kinds.selectedShare, { group: codeOf(group), share }),
      extend(kinds.selectedVersion, version),
      ...(hello.isResumed ? [extend(kinds.selectedIdentity, 0)] : []),
    ],
  });
}

/** Our hellos have no session id. */
export function readServerHello(body: Bytes): ServerHello {
  const { extensions, random, ...hello } = readAll(serverHello, body);
  const chosen = find(extensions, kinds.selectedVersion);
  if (chosen === undefined) refuse('protocol_version');
  const isRight = chosen === version && hello.cipherSuite === cipherSuite;
  const isPlain = hello.sessionId === '' && hello.compressionMethod === 0;
  if (!isRight || !isPlain || random === again) refuse('illegal_parameter');
  check(extensions, [kinds.selectedVersion, kinds.selectedShare, kinds.selectedIdentity]);
  const { group: code, share } =
    find(extensions, kinds.selectedShare) ?? refuse('missing_extension');
  const group = groupOf(code) ?? refuse('illegal_parameter');
  const identity = find(extensions, kinds.selectedIdentity);
  if (identity !== undefined && identity !== 0) refuse('illegal_parameter');
  return { type: 'ServerHello', share: { group, share }, isResumed: identity === 0 };
}
