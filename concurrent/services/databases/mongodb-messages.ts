/**
 * The messages of MongoDB's wire protocol, and what their commands mean.
 * https://www.mongodb.com/docs/manual/reference/mongodb-wire-protocol/
 */
import { type Document, decode, elementsOf } from './bson.ts';
import type { Backlog } from './server.ts';

export interface Message {
  readonly bytes: Buffer;
  readonly id: number;
  readonly responseTo: number;
  /** No answer follows a request with this flag. */
  readonly hasMoreToCome: boolean;
  /** A view of the command or the reply, within `bytes`. */
  readonly document: Buffer;
  /** That document, with the message's further sections and `$db`. */
  readonly body: Document;
  /** The name of the command. */
  readonly name: string;
  /** What keeps Lockstep from reading it, and the rest of the connection. */
  readonly opacity?: string;
}

const opReply = 1;
const opQuery = 2004;
const opCompressed = 2012;
const opMsg = 2013;
export const flagsAt = 16;
export const checksumFlag = 1;
export const moreToComeFlag = 2;
const headerBytes = 16;
const tlsHandshake = 0x03_16;

const documentAt = (bytes: Buffer, at: number): Buffer =>
  bytes.subarray(at, at + Math.max(5, bytes.readUInt32LE(at)));

function sectionsOf(bytes: Buffer): readonly [Buffer, Document] {
  const end = bytes.length - (bytes[flagsAt]! & checksumFlag ? 4 : 0);
  const sequences: Document = {};
  let document: Buffer = Buffer.alloc(0);
  for (let at = flagsAt + 4; at < end; ) {
    const section = documentAt(bytes, at + 1);
    if (bytes[at] === 0) document = section;
    else {
      const documents: Document[] = [];
      const first = section.indexOf(0, 4) + 1;
      for (let next = first; next < section.length; next += documentAt(section, next).length)
        documents.push(decode(documentAt(section, next)));
      sequences[section.toString('utf8', 4, first - 1)] = documents;
    }
    at += 1 + section.length;
  }
  return [document, sequences];
}

function partsOf(bytes: Buffer): readonly [Buffer, Document] {
  const code = bytes.readInt32LE(12);
  if (code === opMsg) return sectionsOf(bytes);
  if (code === opReply) return [documentAt(bytes, 36), {}];
  const end = bytes.indexOf(0, 20);
  return [documentAt(bytes, end + 9), { $db: bytes.toString('utf8', 20, end).split('.')[0] }];
}

function opaque(bytes: Buffer, opacity: string): Message {
  const document = Buffer.alloc(0);
  return {
    bytes,
    id: 0,
    responseTo: 0,
    hasMoreToCome: true,
    document,
    body: {},
    name: '',
    opacity,
  };
}

export function parse(bytes: Buffer): Message {
  try {
    const [document, more] = partsOf(bytes);
    const [first] = elementsOf(document);
    return {
      bytes,
      id: bytes.readInt32LE(4),
      responseTo: bytes.readInt32LE(8),
      hasMoreToCome: bytes.readInt32LE(12) === opMsg && (bytes[flagsAt]! & moreToComeFlag) !== 0,
      document,
      body: { ...decode(document), ...more },
      name: first?.name ?? '',
    };
  } catch {
    return opaque(bytes, 'a malformed message');
  }
}

/** A message that cannot be read takes all bytes that have arrived. */
export function* messagesOf(backlog: Backlog): Generator<Message> {
  for (let { bytes } = backlog; bytes.length >= headerBytes; { bytes } = backlog) {
    const code = bytes.readInt32LE(12);
    if (![opReply, opQuery, opMsg].includes(code)) {
      const other = bytes.readUInt16LE(0) === tlsHandshake ? 'TLS' : `the opcode ${code}`;
      yield opaque(backlog.take(bytes.length), code === opCompressed ? 'compression' : other);
      return;
    }
    const length = Math.max(headerBytes, bytes.readUInt32LE(0));
    if (bytes.length < length) return;
    yield parse(backlog.take(length));
  }
}

/** The databases of a command. Other bytes have none. */
export function databasesOfCommand(bytes: Buffer): readonly string[] {
  const isMessage =
    bytes.length > headerBytes &&
    bytes.readUInt32LE(0) === bytes.length &&
    bytes.readInt32LE(12) === opMsg;
  return isMessage ? databasesOf(parse(bytes)) : [];
}

/** Drivers send these by themselves, to log in and to watch the server. */
export const isChore = ({ name }: Message): boolean =>
  /^(hello|ismaster|ping|buildinfo|saslstart|saslcontinue|authenticate|getnonce|logout|endsessions)$/i.test(
    name,
  );

export const endsTransaction = ({ name }: Message): boolean =>
  /^(commit|abort)Transaction$/.test(name);

const readsServer =
  /^(getParameter|listDatabases|connectionStatus|serverStatus|hostInfo|replSetGetStatus|refreshSessions|whatsmyuri)$/;

/** The databases that a command may read or change. `*` stands for the whole server. */
export function databasesOf(message: Message): readonly string[] {
  const { name, body } = message;
  if (isChore(message) || endsTransaction(message) || readsServer.test(name)) return [];
  const before = (namespace: unknown): string => String(namespace).split('.')[0]!;
  if (name === 'renameCollection') return [body[name], body.to].map(before);
  if (name === 'bulkWrite') return listOf(body.nsInfo).map(({ ns }) => before(ns));
  const { $out, $merge } = listOf(body.pipeline).at(-1) ?? {};
  const { db } = Object($out ?? Object($merge).into ?? body.out);
  return [body.$db === 'admin' ? '*' : String(body.$db), ...(db === undefined ? [] : [db])];
}

export const listOf = (value: unknown): readonly Document[] =>
  Array.isArray(value) ? value.map(Object) : [];
