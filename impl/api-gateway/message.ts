/**
 * The operations and messages of the API gateway. Messages may be lost, delayed and reordered, but
 * like HTTP requests they are not duplicated.
 */
import type { Envelope } from '../protocol.ts';

/**
 * A gateway verifies a signed token (a JWT) by itself. Only the authorization server can tell what
 * an opaque one means.
 */
export type TokenKind = 'signed' | 'opaque';

export type Credential =
  | { readonly type: 'bearer'; readonly token: string }
  /** An HMAC of the request under the user's API key; `at` is the caller's wall clock. */
  | {
      readonly type: 'signature';
      readonly user: string;
      readonly at: number;
      readonly signature: string;
    };

export interface ApiCall {
  readonly type: 'call';
  readonly credential: Credential;
  readonly method: string;
  readonly path: string;
  readonly body: string;
}

export interface Login {
  readonly type: 'login';
  readonly user: string;
  readonly password: string;
  readonly kind: TokenKind;
}

/** `refresh` and `revoke` take a refresh token. */
export type AuthOperation =
  | Login
  | { readonly type: 'refresh'; readonly token: string }
  | { readonly type: 'revoke'; readonly token: string }
  | { readonly type: 'keys' };

export type Operation = ApiCall | AuthOperation;

export interface PublicKey {
  readonly key: number;
  readonly publicKey: string;
}

/** All that a gateway needs to verify signed tokens, as of the authorization server's time `at`. */
export interface View {
  readonly at: number;
  /** Oldest first. The last one signs new tokens. */
  readonly keys: readonly PublicKey[];
  /** The revoked sessions that may have unexpired tokens. */
  readonly revoked: readonly number[];
}

/** One service's share of a response, and the version of the data that it was read from. */
export interface Part {
  readonly service: string;
  readonly version: number;
  readonly body: string;
}

export interface Tokens {
  readonly type: 'tokens';
  readonly accessToken: string;
  readonly refreshToken: string;
  /** The lifetime of the access token. */
  readonly ticks: number;
}

export interface Composed {
  readonly type: 'composed';
  readonly parts: readonly Part[];
  /** The optional services that did not reply. */
  readonly missing: readonly string[];
  /** Whether the parts have different versions. */
  readonly mixed: boolean;
}

/**
 * The status is HTTP's. After 504 the call may have had an effect; after the others it has had
 * none.
 */
export interface Refusal {
  readonly type: 'error';
  readonly status: 401 | 404 | 405 | 429 | 503 | 504;
  readonly reason: string;
  /** With 429: the time until the next call can pass. */
  readonly waitTicks?: number;
}

export type Result =
  | Tokens
  | Composed
  | Refusal
  | { readonly type: 'revoked' }
  | { readonly type: 'keys'; readonly keys: readonly PublicKey[] };

export function refusal(status: Refusal['status'], reason: string): Refusal {
  return { type: 'error', status, reason };
}

type Of<Type extends string, Fields> = Envelope & { readonly type: Type } & Readonly<Fields>;

/**
 * `call` identifies a client's request. It is never reused, so a reply to it was made after the
 * request began.
 */
export type Message =
  | Of<'Auth', { number: number; operation: AuthOperation }>
  | Of<'Request', { number: number; operation: ApiCall }>
  | Of<'Response', { number: number; result: Result }>
  | Of<'FetchView', { call: string }>
  | Of<'View', { call: string; view: View }>
  | Of<'Introspect', { call: string; token: string }>
  | Of<'Introspected', { call: string; user: string | null }>
  /** A service gets the authenticated user, and never the credential. */
  | Of<
      'Forward',
      { call: string; round: number; user: string } & Omit<ApiCall, 'type' | 'credential'>
    >
  | Of<'Part', { call: string; round: number; part: Part }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;
