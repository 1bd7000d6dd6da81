/** Connects the listener of a model's adapter to a running cluster. */
import type { ListenScope } from '../../impl/adapter.ts';
import type { NodeId } from '../../impl/protocol.ts';
import { type Address, thisMachine } from '../../impl/runtime/connection.ts';
import { ClientPool } from '../../impl/runtime/listeners/client-pool.ts';
import { listenDns } from '../../impl/runtime/listeners/dns-listener.ts';
import { listenHttp } from '../../impl/runtime/listeners/http-listener.ts';
import type { Service } from '../../impl/runtime/listeners/service.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { Cluster } from './cluster.ts';

export interface ListenerOptions {
  readonly address: Address;
  readonly tickMillis: number;
  /** The data folder has not been used with the listener, so the model's `setup` runs. */
  readonly isNew: boolean;
  readonly onWarning: (text: string) => void;
}

export interface OpenListener extends Service {
  /** Commands to try, as words. */
  readonly examples: readonly (readonly string[])[];
}

/** Throws CommandError if a setup operation fails or the address cannot be bound. */
export async function openListener(
  cluster: Cluster,
  options: ListenerOptions,
): Promise<OpenListener> {
  const { name: title, run } = cluster.model;
  if (run?.listen === undefined) throw new TypeError(`${title} has no adapter`);
  const { adapter, setup = [] } = run.listen;
  // A node that is still starting would make the first requests time out.
  await cluster.seen();
  const clients = poolOf(cluster);
  for (const { node, operation, skipIf } of options.isNew ? setup : []) {
    const { state } = cluster.members.get(node) ?? {};
    if (state !== undefined && skipIf?.(state) === true) continue;
    const result = await clients.call(operation, [node]);
    if (result.type !== 'ok')
      throw new CommandError(
        exitCodes.system,
        `a setup operation at ${node} failed: ${result.reason}`,
      );
  }
  const service = await (adapter.type === 'http'
    ? listenHttp(adapter, { ...options, clients, title })
    : listenDns(adapter, { ...options, clients })
  ).catch((error: Error) => {
    throw new CommandError(exitCodes.system, `the listener cannot start: ${error.message}`);
  });
  const close = (): void => {
    service.close();
    clients.close();
  };
  return { address: service.address, close, examples: examplesOf(adapter, service.address) };
}

/** The operations bypass the cluster's history, which would grow without bound. */
function poolOf(cluster: Cluster): ClientPool {
  const { served, members, listenerMembers } = cluster;
  const member = (node: NodeId) => listenerMembers.get(node) ?? members.get(node);
  const input = { type: 'give up' };
  return new ClientPool({
    clients: listenerMembers.size > 0 ? [...listenerMembers.keys()] : served.clients,
    validateOperation: (operation, node) =>
      served.clients.includes(node)
        ? served.validateOperation?.(operation, node)
        : `${node} is not a client`,
    call: async (node, operation) => member(node)?.call(operation),
    giveUp(node) {
      // Without validation it is unknown what the program would make of this input.
      if (served.validateInput !== undefined && served.validateInput(input, node) === undefined)
        member(node)?.send({ kind: 'input', input });
    },
  });
}

/** In Windows PowerShell, `curl` is the name of another command. */
const curl = process.platform === 'win32' ? 'curl.exe' : 'curl';

function examplesOf(
  { type, examples }: ListenScope['adapter'],
  address: Address,
): OpenListener['examples'] {
  const { port } = address;
  const host = address.host === '0.0.0.0' ? thisMachine : address.host.replace(/^::$/, '::1');
  if (type === 'dns')
    return examples.map((words) => ['dig', `@${host}`, '-p', `${port}`, ...words]);
  const base = `http://${authorityOf({ host, port })}`;
  return [
    ...examples.map((words) => [curl, '-i', ...words.slice(0, -1), `${base}${words.at(-1)}`]),
    [curl, `${base}/openapi.json`],
  ];
}

export function authorityOf({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}
