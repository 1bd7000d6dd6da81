/**
 * The handshake of TLS 1.3: specs/tls/TextbookTls.tla as code. Cryptography is symbolic: a key or
 * a signature is plain data that says how it was made, and the attacker is trusted to make only
 * what she could. Each client has one connection, and nodes do not crash.
 */
import { protocolOf } from '../lib/define-protocol.ts';
import { complete, send, setTimer } from '../lib/effects.ts';
import type { Effect, Envelope, NodeId, Program, Protocol, Step } from '../protocol.ts';

// Cryptography

/** A Diffie-Hellman share is public. Only its owner has the secret from which it was made. */
export interface Share {
  readonly owner: NodeId;
  readonly connection: NodeId;
}

/** The two shares, in a fixed order. To compute a key takes the secret of one of them. */
export type Key = readonly Share[];

export interface Mac {
  readonly key: Key;
  readonly side: 'client' | 'server';
}

export interface Signature {
  readonly signer: NodeId;
  readonly over: readonly Share[];
}

export const shareOf = (owner: NodeId, connection: NodeId): Share => ({ owner, connection });

/** The server's signature covers this. */
export function transcriptOf(clientShare: Share, serverShare: Share): readonly Share[] {
  return [clientShare, serverShare];
}

export function keyOf(clientShare: Share, serverShare: Share): Key {
  return [clientShare, serverShare];
}

/** Whether two transcripts, or two keys, are equal. */
export function isSame(left: readonly Share[], right: readonly Share[]): boolean {
  const text = (shares: readonly Share[]) =>
    shares.map(({ owner, connection }) => `${owner} ${connection}`).join();
  return text(left) === text(right);
}

// Messages. The attacker could forge `source`, so no function reads it.

export interface ClientHello extends Envelope {
  readonly type: 'ClientHello';
  readonly connection: NodeId;
  readonly share: Share;
}

/** It stands for ServerHello, Certificate, CertificateVerify and Finished. */
export interface ServerHello extends Envelope {
  readonly type: 'ServerHello';
  readonly share: Share;
  /** The name for which the authority has certified the signer's public key. */
  readonly certificate: NodeId;
  readonly signature: Signature;
  readonly mac: Mac;
}

export interface Finished extends Envelope {
  readonly type: 'Finished';
  readonly connection: NodeId;
  readonly mac: Mac;
}

const shop = 'shop';
const handshakeTicks = 100;

export type Message = ClientHello | ServerHello | Finished;

type Role<State> = Program<State, Message, never, unknown, Message, Effect>;
type AnyRole = Role<Client> | Role<Server> | Role<null>;

// A client

export interface Client {
  readonly self: NodeId;
  readonly phase: 'idle' | 'waiting' | 'connected' | 'aborted';
  readonly key: Key | null;
}

/** @spec TextbookTls!Ask */
function ask(client: Client): Step<Client> | undefined {
  if (client.phase !== 'idle') return undefined;
  const { self } = client;
  const hello: ClientHello = {
    type: 'ClientHello',
    source: self,
    dest: shop,
    connection: self,
    share: shareOf(self, self),
  };
  return {
    state: { ...client, phase: 'waiting' },
    effects: [send(hello), setTimer('handshake', handshakeTicks)],
  };
}

/**
 * The certificate names the server, the server has signed, and it has signed these two shares.
 * Without any one of those three checks, the attacker can put her own share in.
 * @spec TextbookTls!Connect
 */
function connect(client: Client, hello: ServerHello): Step<Client> | undefined {
  const { self } = client;
  const share = shareOf(self, self);
  const key = keyOf(share, hello.share);
  if (client.phase !== 'waiting') return undefined;
  if (hello.certificate !== shop) return undefined;
  if (hello.signature.signer !== hello.certificate) return undefined;
  if (!isSame(hello.signature.over, transcriptOf(share, hello.share))) return undefined;
  if (!isSame(hello.mac.key, key) || hello.mac.side !== 'server') return undefined;
  const mac: Mac = { key, side: 'client' };
  const finished: Finished = { type: 'Finished', source: self, dest: shop, connection: self, mac };
  return {
    state: { ...client, phase: 'connected', key },
    effects: [send(finished), complete({ type: 'ok', output: key })],
  };
}

/**
 * The handshake times out, or a ServerHello fails a check.
 * @spec TextbookTls!Abort
 */
function abort(client: Client): Step<Client> | undefined {
  if (client.phase !== 'waiting') return undefined;
  return {
    state: { ...client, phase: 'aborted' },
    effects: [complete({ type: 'fail', reason: 'the handshake has failed' })],
  };
}

const clientProgram: Role<Client> = {
  start: (self) => ({ state: { self, phase: 'idle', key: null }, effects: [] }),
  call: ask,
  receive: (client, hello: ServerHello) => connect(client, hello) ?? abort(client),
  timeout: abort,
};

// The server

export interface Server {
  /** The key of each connection. */
  readonly serverKey: ReadonlyMap<NodeId, Key | null>;
  readonly confirmed: ReadonlySet<NodeId>;
}

/**
 * The server answers anybody. It does not know whose share it has got.
 * @spec TextbookTls!Respond
 */
function respond(server: Server, hello: ClientHello): Step<Server> | undefined {
  const { connection } = hello;
  if (server.serverKey.get(connection) !== null) return undefined;
  const share = shareOf(shop, connection);
  const key = keyOf(hello.share, share);
  const response: ServerHello = {
    type: 'ServerHello',
    source: shop,
    dest: connection,
    share,
    certificate: shop,
    signature: { signer: shop, over: transcriptOf(hello.share, share) },
    mac: { key, side: 'server' },
  };
  const serverKey = new Map(server.serverKey).set(connection, key);
  return { state: { ...server, serverKey }, effects: [send(response)] };
}

/**
 * The MAC names its side, or the attacker could send the server's own back.
 * @spec TextbookTls!Confirm
 */
function confirm(server: Server, { connection, mac }: Finished): Step<Server> | undefined {
  const key = server.serverKey.get(connection) ?? null;
  if (key === null) return undefined;
  if (!isSame(mac.key, key) || mac.side !== 'client') return undefined;
  const confirmed = new Set(server.confirmed).add(connection);
  return { state: { ...server, confirmed }, effects: [] };
}

function serverProgram(clients: readonly NodeId[]): Role<Server> {
  const serverKey = new Map(clients.map((client) => [client, null]));
  return {
    start: () => ({ state: { serverKey, confirmed: new Set() }, effects: [] }),
    receive: (server, message: ClientHello | Finished) =>
      message.type === 'ClientHello' ? respond(server, message) : confirm(server, message),
  };
}

/** The attacker sends each message that she is given as an input. */
const attackerProgram: Role<null> = {
  start: () => ({ state: null, effects: [] }),
  receive: () => undefined,
  input: (state, message) => ({ state, effects: [send(message)] }),
};

/** A client's only call connects to `shop`, and returns the key. The attacker is `mallory`. */
export function textbookTls(clients: readonly NodeId[]): Protocol<AnyRole> {
  const programs = new Map<NodeId, AnyRole>();
  for (const client of clients) programs.set(client, clientProgram);
  programs.set('mallory', attackerProgram).set(shop, serverProgram(clients));
  return protocolOf('tls/textbook', programs, clients);
}
