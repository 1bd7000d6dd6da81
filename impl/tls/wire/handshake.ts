/**
 * The messages of a handshake (RFC 8446, section 4) as bytes. A message from elsewhere keeps the
 * bytes that it came in: signatures and MACs cover them, also where we make nothing of them.
 */
import type { Bytes } from '../../protocol.ts';
import type { ClientHello, Group, Handshake } from '../message.ts';
import { check, extend, extension, find, kinds } from './extensions.ts';
import { fixed, list, opaque, readAll, struct, uint } from './format.ts';
import {
  askAgain,
  readClientHello,
  readServerHello,
  signatureSchemes,
  type WireFields,
  withoutBinders,
  writeClientHello,
  writeServerHello,
} from './hello.ts';
import { refuse } from './refusal.ts';

export const codes = {
  ClientHello: 1,
  ServerHello: 2,
  NewSessionTicket: 4,
  EndOfEarlyData: 5,
  EncryptedExtensions: 8,
  Certificate: 11,
  CertificateRequest: 13,
  CertificateVerify: 15,
  Finished: 20,
  KeyUpdate: 24,
} as const satisfies Record<Handshake['type'], number>;

const handshake = struct({ type: uint(1), body: opaque(0, 2 ** 24 - 1) });
export const encryptedExtensions = list(extension, 0, 2 ** 16 - 1);
const certificate = struct({
  context: opaque(0, 255),
  entries: list(
    struct({ data: opaque(1, 2 ** 24 - 1), extensions: list(extension, 0, 2 ** 16 - 1) }),
    0,
    2 ** 24 - 1,
  ),
});
const certificateRequest = struct({
  context: opaque(0, 255),
  extensions: list(extension, 2, 2 ** 16 - 1),
});
const certificateVerify = struct({ algorithm: fixed(2), signature: opaque(0, 2 ** 16 - 1) });
/** Of SHA-256. */
const finished = fixed(32);
export const newSessionTicket = struct({
  lifetime: uint(4),
  ageAdd: fixed(4),
  nonce: opaque(0, 255),
  ticket: opaque(1, 2 ** 16 - 1),
  extensions: list(extension, 0, 2 ** 16 - 2),
});

/** The lifetime of our tickets. */
export const ticketSeconds = 7200;

/** Without its binders a hello is what they cover. */
export function writeHandshake(
  message: Handshake & { readonly wire?: Bytes },
  wireFields: WireFields,
): Bytes {
  const { type } = message;
  const wire =
    message.wire ?? handshake.write({ type: codes[type], body: writeBody(message, wireFields) });
  const isBound = type !== 'ClientHello' || message.binders.length === message.identities.length;
  return isBound ? wire : withoutBinders(wire, readAll(handshake, wire).body);
}

function writeBody(message: Handshake, wireFields: WireFields): Bytes {
  switch (message.type) {
    case 'ClientHello':
      return writeClientHello(message, wireFields);
    case 'ServerHello':
      return writeServerHello(message, wireFields);
    case 'EncryptedExtensions':
      return encryptedExtensions.write(message.takesEarlyData ? [extend(kinds.earlyData, '')] : []);
    case 'CertificateRequest': {
      const extensions = [extend(kinds.signatureAlgorithms, signatureSchemes)];
      return certificateRequest.write({ context: '', extensions });
    }
    case 'Certificate': {
      const entries = message.chain.map((data) => ({ data, extensions: [] }));
      return certificate.write({ context: '', entries });
    }
    case 'CertificateVerify': {
      const algorithm = message.signature.slice(0, 2);
      const signature = message.signature.slice(2);
      return certificateVerify.write({ algorithm, signature });
    }
    case 'Finished':
      return finished.write(message.mac);
    case 'NewSessionTicket': {
      const { identity: ticket, nonce, lifetime = ticketSeconds } = message;
      const { ageAdd } = wireFields;
      return newSessionTicket.write({ lifetime, ageAdd, nonce, ticket, extensions: [] });
    }
    case 'EndOfEarlyData':
      return '';
    case 'KeyUpdate':
      return '\0';
  }
}

/** What asks for another hello, if this one has no share that we can use. */
export function writeRetry(hello: ClientHello, groups: readonly Group[]): Bytes | undefined {
  const body = askAgain(hello, groups);
  return body && handshake.write({ type: codes.ServerHello, body });
}

/**
 * Where there are two hellos, a hash stands for the first one in the transcript (section 4.4.1).
 */
export const writeHash = (hash: Bytes): Bytes => handshake.write({ type: 254, body: hash });

/** Throws Refusal. */
export function readHandshake(wire: Bytes): Handshake & { readonly wire: Bytes } {
  const { type, body } = readAll(handshake, wire);
  return { ...readBody(type, body), wire };
}

function readBody(type: number, body: Bytes): Handshake {
  switch (type) {
    case codes.ClientHello:
      return readClientHello(body);
    case codes.ServerHello:
      return readServerHello(body);
    case codes.EncryptedExtensions: {
      const extensions = readAll(encryptedExtensions, body);
      check(extensions, [kinds.serverName, kinds.supportedGroups, kinds.earlyData]);
      const takesEarlyData = find(extensions, kinds.earlyData) !== undefined;
      return { type: 'EncryptedExtensions', takesEarlyData };
    }
    case codes.CertificateRequest:
      return readCertificateRequest(body);
    case codes.Certificate:
      return readCertificate(body);
    case codes.CertificateVerify: {
      const { algorithm, signature } = readAll(certificateVerify, body);
      if (!signatureSchemes.includes(algorithm)) refuse('illegal_parameter');
      return { type: 'CertificateVerify', signature: algorithm + signature };
    }
    case codes.Finished:
      return { type: 'Finished', mac: readAll(finished, body) };
    case codes.NewSessionTicket: {
      const { ticket, nonce, lifetime } = readAll(newSessionTicket, body);
      return { type: 'NewSessionTicket', identity: ticket, nonce, lifetime };
    }
    case codes.EndOfEarlyData:
      readAll(fixed(0), body);
      return { type: 'EndOfEarlyData' };
    case codes.KeyUpdate:
      if (readAll(uint(1), body) > 1) refuse('illegal_parameter');
      return { type: 'KeyUpdate' };
    default:
      return refuse('unexpected_message');
  }
}

/**
 * Section 4.3.2. Only a request after the handshake has a context, and our client does not offer
 * that.
 */
function readCertificateRequest(body: Bytes): Handshake {
  const { context, extensions } = readAll(certificateRequest, body);
  if (context !== '') refuse('illegal_parameter');
  check(extensions);
  if (find(extensions, kinds.signatureAlgorithms) === undefined) refuse('missing_extension');
  return { type: 'CertificateRequest' };
}

function readCertificate(body: Bytes): Handshake {
  const { context, entries } = readAll(certificate, body);
  if (context !== '') refuse('illegal_parameter');
  if (entries.length === 0) refuse('decode_error');
  for (const { extensions } of entries) check(extensions, []);
  return { type: 'Certificate', chain: entries.map(({ data }) => data) };
}
