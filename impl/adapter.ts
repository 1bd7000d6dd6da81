/**
 * The interface between a protocol and the listeners of `lockstep run --listen`
 * (impl/runtime/listeners). An adapter is pure: it maps a request of an outside program to a client
 * operation, and the operation's result to a response.
 */
import type { Bytes, Envelope, NamedValues, NodeId, Outcome, Protocol } from './protocol.ts';

/**
 * The field `run.listen` of a model: how outside programs reach its cluster.
 *
 * @example
 * const listen: ListenScope = {
 *   adapter,
 *   protocol: ({ clients }) => shop({ clients: ['alice', ...clients] }),
 * };
 */
export interface ListenScope {
  readonly adapter: HttpAdapter | DnsAdapter;
  /**
   * The protocol with the listener's clients added. Default: that of `run`, whose own clients then
   * take the requests.
   */
  readonly protocol?: (context: ListenContext) => Protocol;
  /**
   * Operations that run in order before the listener opens, the first time that a data folder is
   * used with it.
   */
  readonly setup?: readonly {
    readonly node: NodeId;
    readonly operation: unknown;
    /**
     * Gets the node's state. It protects data that the folder got while it was used without the
     * listener.
     */
    // biome-ignore lint/suspicious/noExplicitAny: nodes have different states.
    skipIf?(state: any): boolean;
  }[];
}

/**
 * What the runtime gives to `run.listen.protocol`. It is the same in every node's process.
 *
 * @example
 * const protocol = ({ clients, tickMillis }: ListenContext) =>
 *   shop({ clients, secondTicks: 1000 / tickMillis });
 */
export interface ListenContext {
  /**
   * Names for the listener's clients. A client has one open operation, so each concurrent request
   * needs its own.
   */
  readonly clients: readonly NodeId[];
  /** The value of `--nodes`, if it was given. */
  readonly servers: number | undefined;
  readonly tickMillis: number;
  /**
   * 256 random bits in base64url, kept in the cluster's data folder. Derive keys from it with
   * `cryptography.hmac`.
   */
  readonly secret: string;
  readonly cryptography: Cryptography;
}

/**
 * Real cryptography as deterministic, synchronous functions, which a program may call. Texts are
 * read as UTF-8. Digests, public keys and signatures are in base64url, as in JSON Web Signatures.
 *
 * @example
 * const seed = cryptography.hmac(secret, 'signing key 1');
 * const signature = cryptography.sign(seed, 'text');
 * cryptography.verify(cryptography.publicKey(seed), 'text', signature); // true
 */
export interface Cryptography {
  /** HMAC-SHA-256. */
  hmac(key: string, text: string): string;
  /** Compares in constant time. */
  equal(one: string, other: string): boolean;
  /** The Ed25519 public key of a seed. The private key is the SHA-256 digest of the seed. */
  publicKey(seed: string): string;
  sign(seed: string, text: string): string;
  /** False also for a malformed key or signature. */
  verify(publicKey: string, text: string, signature: string): boolean;
}

/**
 * An adapter's request for one client operation, and the mapping of its result to a response.
 *
 * @example
 * const call: AdapterCall<HttpResponse> = {
 *   operation: { type: 'get', key },
 *   ok: (value) => ({ status: 200, json: value }),
 * };
 */
export interface AdapterCall<Response> {
  readonly operation: unknown;
  /** The clients that may run it. Default: the listener's. */
  readonly at?: readonly NodeId[];
  // biome-ignore lint/suspicious/noExplicitAny: each protocol has its own outputs.
  ok(output: any): Response;
  /**
   * The response to `fail` or `info`. Default, and for undefined: 503 and 504 in HTTP, SERVFAIL in
   * DNS.
   */
  otherwise?(outcome: Exclude<Outcome, { readonly type: 'ok' }>): Response | undefined;
}

type Headers = readonly (readonly [name: string, value: string])[];

/**
 * A complete HTTP request, as a route receives it.
 *
 * @example
 * const handle = ({ parameters, header }: HttpRequest) => ({
 *   status: 200,
 *   json: [parameters.key, header('accept')],
 * });
 */
export interface HttpRequest {
  readonly method: string;
  /** The path and the query, as they were sent. */
  readonly target: string;
  /** The decoded values of the route's `{name}` segments. */
  readonly parameters: NamedValues<string>;
  /** The end-to-end header fields, in order. */
  readonly headers: Headers;
  readonly body: Bytes;
  /** The body as UTF-8, or undefined if it is not valid. */
  readonly text: string | undefined;
  /** The length of a tick, for headers such as `Retry-After`. */
  readonly tickMillis: number;
  /** All values of a header field, joined with commas. */
  readonly header: (name: string) => string | undefined;
  /** The first decoded value of a query parameter. */
  readonly query: (name: string) => string | undefined;
}

/**
 * An HTTP response with at most one of `json`, `problem` and `body`. The listener adds the framing.
 *
 * @example
 * const response: HttpResponse = {
 *   status: 429,
 *   headers: [['Retry-After', '3']],
 *   problem: 'too many requests',
 * };
 */
export interface HttpResponse {
  readonly status: number;
  readonly headers?: Headers;
  readonly json?: unknown;
  /** The cause of an error, sent as `application/problem+json` (RFC 9457). */
  readonly problem?: string;
  readonly body?: Bytes;
}

/** A JSON Schema, draft 2020-12. */
type Schema = NamedValues<unknown>;

/**
 * One endpoint, with its part of the OpenAPI description. The listener does not check requests
 * against the schemas.
 *
 * @example
 * const route: HttpRoute = {
 *   method: 'GET',
 *   path: '/ping',
 *   summary: 'Ping',
 *   responses: { 204: { description: 'Up' } },
 *   handle: () => ({ status: 204 }),
 * };
 */
export interface HttpRoute {
  /** `*` matches every method. A `GET` route also serves `HEAD`. */
  readonly method: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'OPTIONS' | '*';
  /**
   * `{name}` matches one segment, and a final `{name+}` the rest of the path. The first matching
   * route counts.
   */
  readonly path: string;
  readonly summary: string;
  /** It must include those of the path. The default schema is a string. */
  readonly parameters?: readonly {
    readonly name: string;
    readonly in: 'path' | 'query' | 'header';
    readonly example: string | number | boolean;
    readonly description?: string;
    readonly required?: boolean;
    readonly schema?: Schema;
  }[];
  readonly body?: {
    readonly mediaType: string;
    readonly schema: Schema;
    readonly example: unknown;
  };
  /**
   * The route expects `Authorization: Bearer <token>`. Its handler or the protocol must check the
   * token.
   */
  readonly security?: 'bearer';
  /**
   * By status, range (`2XX`) or `default`. The listener adds its own errors, and any error may be a
   * `problem`.
   */
  readonly responses: NamedValues<{
    readonly description: string;
    /** The schema of a `json` response. */
    readonly json?: Schema;
    /** The media type or range of a `body`. */
    readonly mediaType?: string;
    /** The header fields that are always present, with their descriptions. */
    readonly headers?: NamedValues<string>;
  }>;
  handle(request: HttpRequest): HttpResponse | AdapterCall<HttpResponse>;
}

/**
 * An HTTP API. The listener also serves its OpenAPI description, at `/openapi.json`.
 *
 * @example
 * const adapter: HttpAdapter = { type: 'http', routes: [route], examples: [['/ping']] };
 */
export interface HttpAdapter {
  readonly type: 'http';
  readonly routes: readonly HttpRoute[];
  /** The commands to print, as arguments of `curl`. The last one is a path. */
  readonly examples: readonly (readonly string[])[];
  /** With `--origin`, this node is replaced by a relay to a real HTTP server. */
  readonly origin?: {
    readonly node: NodeId;
    /**
     * The request for a message to that node, and the message for its response. Undefined ignores
     * the message.
     */
    // biome-ignore lint/suspicious/noExplicitAny: each protocol has its own messages.
    forward(message: any): Forwarded | undefined;
  };
}

interface Forwarded extends Pick<HttpRequest, 'method' | 'target' | 'headers' | 'body'> {
  /** If the server cannot be reached or exceeds a limit, the status is 502 or 504. */
  reply(response: Required<Pick<HttpResponse, 'status' | 'headers' | 'body'>>): Envelope;
}

/**
 * A DNS resource record of class IN. Names have no final dot, and the root is the empty name.
 *
 * @example
 * const record: DnsResourceRecord = { name: 'www.example', type: 'A', ttl: 30, data: '192.0.2.1' };
 */
export type DnsResourceRecord = { readonly name: string; readonly ttl: number } & (
  | { readonly type: 'A' | 'AAAA' | 'CNAME' | 'NS' | 'PTR' | 'TXT'; readonly data: string }
  | {
      readonly type: 'SOA';
      readonly data: Readonly<
        Record<'mname' | 'rname', string> &
          Record<'serial' | 'refresh' | 'retry' | 'expire' | 'minimum', number>
      >;
    }
);

/**
 * A DNS response. `NOERROR` without answers means that the name has no record of the type (NODATA).
 *
 * @example
 * const response: DnsResponse = { code: 'NOERROR', answers: [record] };
 */
export interface DnsResponse {
  readonly code: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'NOTIMP' | 'REFUSED';
  readonly answers?: readonly DnsResourceRecord[];
  readonly authorities?: readonly DnsResourceRecord[];
}

/**
 * A DNS service.
 *
 * @example
 * const adapter: DnsAdapter = {
 *   type: 'dns',
 *   role: 'authoritative',
 *   examples: [['www.example']],
 *   handle: () => response,
 * };
 */
export interface DnsAdapter {
  readonly type: 'dns';
  /** Decides whether responses have the flag RA or AA. */
  readonly role: 'recursive' | 'authoritative';
  /** The commands to print, as arguments of `dig`. */
  readonly examples: readonly (readonly string[])[];
  /**
   * `name` is in lower case, without a final dot. `type` is a mnemonic such as `A`, `MX` or `ANY`.
   */
  handle(question: {
    readonly name: string;
    readonly type: string;
  }): DnsResponse | AdapterCall<DnsResponse>;
}
