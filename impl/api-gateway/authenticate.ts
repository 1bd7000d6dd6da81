/**
 * What a gateway can decide about a credential without a message: signed tokens, and requests
 * signed with an API key.
 */
import type { Cryptography } from '../adapter.ts';
import type { Time } from '../protocol.ts';
import { parseJwt, verifyJwt } from './jwt.ts';
import { type ApiCall, type Credential, type Refusal, refusal, type View } from './message.ts';
import type { Settings } from './options.ts';

export type Verdict = { readonly user: string } | Refusal;

/** A gateway's copy of a view. */
export interface KnownView extends Omit<View, 'revoked'> {
  readonly revoked: ReadonlySet<number>;
  /** When the view becomes too old, on the monotonic clock. */
  readonly until: number;
}

export const invalidToken: Refusal = refusal(401, 'the token is not valid');

/**
 * Without a recent view nothing is accepted (fail closed). A key that is newer than the view may
 * have been rotated in. A view omits what had expired in the server's time, so a token must be
 * unexpired in that time too.
 */
export function verifyToken(
  settings: Settings,
  view: KnownView | null,
  { token, wall, monotonic }: Time & { readonly token: string },
): Verdict | 'stale view' | 'newer key' {
  const jwt = parseJwt(token);
  if (jwt === undefined) return invalidToken;
  if (view === null || monotonic >= view.until) return 'stale view';
  if (view.keys.every(({ key }) => key < jwt.key)) return 'newer key';
  const known = view.keys.find(({ key }) => key === jwt.key);
  const claims = known && verifyJwt(settings, jwt, known.publicKey);
  if (claims === undefined) return invalidToken;
  if (wall >= claims.expires || view.at >= claims.expires + claims.lead)
    return refusal(401, 'the token has expired');
  if (view.revoked.has(claims.session)) return refusal(401, 'the session is revoked');
  return { user: claims.user };
}

/**
 * Neither a method nor the path of an HTTP request contains a line break, so the text is
 * unambiguous.
 */
export function requestSignature(
  { hmac }: Cryptography,
  apiKey: string,
  { method, path, body, at }: Pick<ApiCall, 'method' | 'path' | 'body'> & { readonly at: number },
): string {
  return hmac(apiKey, `${at}\n${method}\n${path}\n${body}`);
}

/** The window limits how long a captured request can be replayed. */
export function verifySignature(
  { accounts, cryptography, windowTicks }: Settings,
  call: ApiCall,
  wall: number,
): Verdict {
  const { user, at, signature } = call.credential as Credential & { readonly type: 'signature' };
  if (Math.abs(wall - at) > windowTicks) return refusal(401, 'the time is outside the window');
  const account = accounts.get(user);
  const expected = requestSignature(cryptography, account?.apiKey ?? '', { ...call, at });
  const isValid = cryptography.equal(expected, signature) && account !== undefined;
  return isValid ? { user } : refusal(401, 'the signature is not valid');
}
