/** The node addresses of a multi-machine cluster, read from a file that all machines share. */
import { existsSync } from 'node:fs';
import type { NodeId, Protocol } from '../../impl/protocol.ts';
import type { Address } from '../../impl/runtime/connection.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { readJson } from '../replay/failure-file.ts';
import { readText, shortPath } from '../repository.ts';

export interface ClusterAddresses {
  /** The nodes that this machine runs. */
  readonly here: readonly NodeId[];
  readonly addresses: ReadonlyMap<NodeId, Address>;
  readonly secret: string;
}

export interface AddressOptions {
  /** A file: `{ "s1": "host:port", ... }`. */
  readonly addresses?: string;
  readonly here?: readonly string[];
  /** The file that contains the shared secret. */
  readonly secret?: string;
}

/** Undefined: all nodes are on this machine. Throws CommandError. */
export function clusterAddressesOf(
  { nodes }: Protocol,
  { addresses: file, here = [], secret }: AddressOptions,
): ClusterAddresses | undefined {
  if (file === undefined && here.length === 0 && secret === undefined) return undefined;
  if (file === undefined || here.length === 0 || secret === undefined)
    throw wrong('--addresses, --here and --secret must be given together');
  const unknownName = here.find((node) => !nodes.includes(node));
  if (unknownName !== undefined) throw wrong(`there is no node ${unknownName}`, nodes);
  const data = readJson(file);
  const known = new Map(Object.entries(typeof data === 'object' && data !== null ? data : {}));
  const addresses = new Map(
    nodes.map((node) => {
      const address = addressOf(known.get(node));
      if (address === undefined)
        throw wrong(`${shortPath(file)} has no host:port address for ${node}`, nodes);
      return [node, address];
    }),
  );
  // The argument is not shown, since it may be the secret itself.
  if (!existsSync(secret))
    throw new CommandError(exitCodes.noInput, '--secret must name a file that contains the secret');
  return { here, addresses, secret: readText(secret).trim() };
}

function addressOf(text: unknown): Address | undefined {
  const [, bracketed, plain, port] = /^(?:\[(.+)\]|([^:]+)):(\d+)$/.exec(String(text)) ?? [];
  const host = bracketed ?? plain;
  const isPort = Number(port) > 0 && Number(port) < 65_536;
  return host === undefined || !isPort ? undefined : { host, port: Number(port) };
}

function wrong(message: string, nodes: readonly NodeId[] = []): CommandError {
  const hint = nodes.length === 0 ? undefined : `Nodes: ${nodes.join(', ')}`;
  return new CommandError(exitCodes.usage, message, hint);
}
