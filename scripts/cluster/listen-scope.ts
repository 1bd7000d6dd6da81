/**
 * The settings of `lockstep run --listen`, and the protocol that every node of such a run builds
 * from them.
 */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import type { Model } from '../../harness/conformance/api.ts';
import type { NodeId, Protocol } from '../../impl/protocol.ts';
import { type Address, thisMachine } from '../../impl/runtime/connection.ts';
import { cryptography } from '../../impl/runtime/listeners/cryptography.ts';
import { CommandError } from '../command/command-error.ts';
import { type Evidence, fileStarting, nothing } from '../command/evidence.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { writeOwned } from '../command/owned-path.ts';
import { readText, shortPath } from '../repository.ts';
import { protocolToRun } from './run-scope.ts';

export interface ListenOptions {
  /** `[host:]port`, or true for a free port on loopback. */
  readonly listen?: string | true;
  /** The URL of the HTTP server that replaces the protocol's origin. */
  readonly origin?: string;
}

/** What a node needs to know about the listener. */
export interface ListenSettings {
  readonly secret: string;
  readonly origin: string | undefined;
}

/** The names of the listener's clients. Their number is the limit of concurrent operations. */
export const listenerClients: readonly NodeId[] = Array.from(
  { length: 32 },
  (_, index) => `listener-${index + 1}`,
);

export function protocolToServe(
  model: Model,
  {
    servers,
    tickMillis,
    listening,
  }: {
    readonly servers?: number | undefined;
    readonly tickMillis: number;
    readonly listening?: ListenSettings | undefined;
  },
): Protocol {
  const protocol = model.run?.listen?.protocol;
  if (listening === undefined || protocol === undefined) return protocolToRun(model, servers);
  const { secret } = listening;
  return protocol({ clients: listenerClients, servers, tickMillis, secret, cryptography });
}

/**
 * The address to listen on, or undefined without --listen. Throws CommandError if the options do
 * not fit the model.
 */
export function listenAddressOf(
  { name, run }: Model,
  { listen, origin, addresses }: ListenOptions & { readonly addresses?: string },
): Address | undefined {
  if (listen === undefined) {
    if (origin !== undefined) throw usage('--origin needs --listen');
    return undefined;
  }
  const adapter = run?.listen?.adapter;
  if (adapter === undefined)
    throw usage(
      `${name} has no adapter for outside clients`,
      'Use `lockstep call`, or give its model a `run.listen` (docs/running.md).',
    );
  if (adapter.type !== 'http' && adapter.type !== 'dns')
    throw usage(`run.listen.adapter.type of ${name} must be "http" or "dns"`);
  if (addresses !== undefined) throw usage('--listen cannot be combined with --addresses');
  if (origin !== undefined) {
    if (adapter.type !== 'http' || adapter.origin === undefined)
      throw usage(`${name} has no origin that --origin could replace`);
    const url = URL.canParse(origin) ? new URL(origin) : undefined;
    if (!/^https?:$/.test(url?.protocol ?? '') || url?.href !== `${url?.origin}/`)
      throw usage(
        `--origin must be a URL without a path, such as http://127.0.0.1:8000, not ${origin}`,
      );
  }
  return addressIn(listen === true ? '0' : listen);
}

function addressIn(text: string): Address {
  const [, bracketed, plain, port] = /^(?:(?:\[(.+)\]|([^:]+)):)?(\d+)$/.exec(text) ?? [];
  const host = bracketed ?? (plain === undefined || plain === 'localhost' ? thisMachine : plain);
  if (Number(port) < 65_536 && isIP(host) !== 0) return { host, port: Number(port) };
  throw usage(
    `--listen takes a port, or an IP address and a port such as 0.0.0.0:8080, not ${text}`,
  );
}

function usage(message: string, hint?: string): CommandError {
  return new CommandError(exitCodes.usage, message, hint);
}

export const secretFile = 'listener-secret';
export const secretEvidence: Evidence = fileStarting("a listener's secret", /^[\w-]+\s*$/);

/** Whether the folder has been used with the listener. */
export function hasListened(folder: string): boolean {
  return existsSync(join(folder, secretFile));
}

/** The secret of a cluster's folder. It is created on first use, and only its owner can read it. */
export function secretIn(folder: string): string {
  const path = join(folder, secretFile);
  if (!existsSync(path)) {
    const text = `${randomBytes(32).toString('base64url')}\n`;
    writeOwned(path, text, nothing, { isDurable: true, mode: 0o600 });
  }
  const secret = readText(path).trim();
  if (secret.length < 43)
    throw usage(`${shortPath(path)} is damaged`, 'Delete it to get a new secret.');
  return secret;
}
