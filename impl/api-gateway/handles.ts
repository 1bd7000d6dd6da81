/**
 * Opaque access tokens and refresh tokens: a reference to a session, with a MAC that only the
 * authorization server can check.
 */
import type { Settings } from './options.ts';

export interface Handle {
  readonly session: number;
  /** The number of the session's grant that it belongs to. */
  readonly serial: number;
  readonly expires: number;
}

type Use = 'opaque' | 'refresh';

export function isOpaque(token: string): boolean {
  return token.startsWith('opaque.');
}

export function mintHandle({ cryptography, secret }: Settings, use: Use, handle: Handle): string {
  const text = `${use}.${handle.session}.${handle.serial}.${handle.expires}`;
  return `${text}.${cryptography.hmac(secret, text)}`;
}

/** Undefined unless the token was minted for this use. */
export function readHandle(settings: Settings, use: Use, token: string): Handle | undefined {
  const [, session, serial, expires] = token.split('.', 4).map(Number);
  const handle = { session, serial, expires } as Handle;
  return settings.cryptography.equal(mintHandle(settings, use, handle), token) ? handle : undefined;
}
