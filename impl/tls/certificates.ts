/**
 * Certificate rotation. A new certificate is not presented at once, because a client with a slow
 * clock would find it not yet valid. Ordering it is the operator's job; TlsRotation.tla says when.
 */

import type { CipherSuite } from './cipher-suite.ts';
import type { Credential } from './connection.ts';

/** The largest clock skew that is tolerated. */
const skewDays = 1;

/**
 * Beside the new certificate, keeps the one that is presented today, and pending ones that become
 * valid before the new one. Undefined if the new one is untrusted, misnamed or expired.
 * @spec TlsRotation!Install
 */
export function install(
  credentials: readonly Credential[],
  { name, chain, key }: Credential,
  { suite, today }: { readonly suite: CipherSuite; readonly today: number },
): readonly Credential[] | undefined {
  const certified = suite.inspect(chain, name);
  if (!certified?.isForName || certified.until < today) return undefined;
  const others = credentials.filter((one) => one.name !== name);
  const own = credentials.filter((one) => one.name === name);
  const presented = own.indexOf(chosen(own, { name, today }) as Credential);
  const kept = own.filter(
    ({ from }, at) => at === presented || (at > presented && from < certified.from),
  );
  return [...others, ...kept, { name, chain, key, from: certified.from }];
}

/**
 * The certificate for a server name (SNI). For an unknown name it is the first one, and the client
 * decides.
 * @spec TlsRotation!Chosen
 */
export function chosen(
  credentials: readonly Credential[],
  { name, today }: { readonly name: string; readonly today: number },
): Credential | undefined {
  const own = credentials.filter((one) => one.name === name);
  return own.findLast(({ from }) => from + skewDays <= today) ?? own[0] ?? credentials[0];
}
