/** Access tokens as JSON Web Tokens (RFC 7519, RFC 9068), signed with Ed25519 (RFC 8037). */
import { fromUtf8, toUtf8 } from '../lib/codec/utf8.ts';
import type { Settings } from './options.ts';

export const issuer = 'https://auth.example';
export const audience = 'https://api.example';

/** What a token says. Times are ticks of the wall clock. */
export interface Claims {
  readonly user: string;
  readonly session: number;
  readonly serial: number;
  readonly issuedAt: number;
  readonly expires: number;
  /**
   * How much later it expires in the server's time, which stays ahead of a clock that was set back.
   */
  readonly lead: number;
}

/** The claims on the wire, with times in seconds. */
export type Payload = Readonly<
  Record<'iss' | 'aud' | 'sub' | 'client_id' | 'sid' | 'jti', string> &
    Record<'iat' | 'exp', number> & { lead?: number }
>;

/** A token that is split up, but not yet verified. */
export interface Jwt {
  readonly alg: unknown;
  readonly key: number;
  readonly payload: string;
  /** The text that the signature covers. */
  readonly signed: string;
  readonly signature: string;
}

export function encodePart(json: object): string {
  const base64 = btoa(toUtf8(JSON.stringify(json)));
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Undefined if the part is malformed. */
export function decodePart<Json>(part: string): Partial<Json> | undefined {
  try {
    const bytes = atob(part.replaceAll('-', '+').replaceAll('_', '/'));
    return JSON.parse(fromUtf8(bytes) ?? '') ?? undefined;
  } catch {
    return undefined;
  }
}

/** The private key with this number. */
export function seedOf({ cryptography, secret }: Settings, key: number): string {
  return cryptography.hmac(secret, `signing key ${key}`);
}

export function signJwt(settings: Settings, key: number, claims: Claims): string {
  const payload: Payload = {
    iss: issuer,
    aud: audience,
    sub: claims.user,
    client_id: 'api',
    sid: `${claims.session}`,
    jti: `${claims.session}.${claims.serial}`,
    iat: claims.issuedAt / settings.secondTicks,
    exp: claims.expires / settings.secondTicks,
    ...(claims.lead > 0 && { lead: claims.lead / settings.secondTicks }),
  };
  const signed = `${encodePart({ alg: 'EdDSA', typ: 'at+jwt', kid: `${key}` })}.${encodePart(payload)}`;
  return `${signed}.${settings.cryptography.sign(seedOf(settings, key), signed)}`;
}

export function parseJwt(token: string): Jwt | undefined {
  const [header = '', payload = '', ...rest] = token.split('.');
  const { alg, kid } = decodePart<{ alg: unknown; kid: unknown }>(header) ?? {};
  if (typeof kid !== 'string' || !/^\d+$/.test(kid)) return undefined;
  const signed = `${header}.${payload}`;
  return { alg, key: Number(kid), payload, signed, signature: rest.join('.') };
}

/**
 * The algorithm is pinned: the header cannot choose it (RFC 8725, section 3.1). Expiry is left to
 * the caller.
 */
export function verifyJwt(
  { cryptography, secondTicks }: Settings,
  { alg, payload, signed, signature }: Jwt,
  publicKey: string,
): Pick<Claims, 'user' | 'session' | 'expires' | 'lead'> | undefined {
  const isGenuine = alg === 'EdDSA' && cryptography.verify(publicKey, signed, signature);
  if (!isGenuine) return undefined;
  const { iss, aud, sub, sid, exp, lead = 0 } = decodePart(payload) as Payload;
  if (iss !== issuer || aud !== audience) return undefined;
  return {
    user: sub,
    session: Number(sid),
    expires: Math.round(exp * secondTicks),
    lead: Math.round(lead * secondTicks),
  };
}
