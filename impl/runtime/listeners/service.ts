/**
 * What the HTTP and DNS listeners share: their options, their handle, and the execution of an
 * adapter's call.
 */
import type { AddressInfo, Server, Socket } from 'node:net';
import type { AdapterCall } from '../../adapter.ts';
import type { Address } from '../connection.ts';
import type { CallResult, ClientPool } from './client-pool.ts';

export interface ServiceOptions {
  /** Port 0 selects a free port. */
  readonly address: Address;
  readonly clients: Pick<ClientPool, 'call'>;
  /** Called when an adapter throws or returns a response that cannot be sent. */
  readonly onWarning: (text: string) => void;
}

export interface Service {
  readonly address: Address;
  close(): void;
}

/** The limit of TCP connections that are served. */
export const connectionsMax = 256;

export type Failure = Exclude<CallResult, { readonly type: 'ok' }>;

/**
 * The response to what an adapter returned. `failed` makes the default response to a call without a
 * result.
 */
export async function responseTo<Response extends object>(
  handled: Response | AdapterCall<Response>,
  clients: ServiceOptions['clients'],
  failed: (failure: Failure) => Response,
): Promise<Response> {
  if (!('operation' in handled)) return handled;
  const result = await clients.call(handled.operation, handled.at);
  if (result.type === 'ok') return handled.ok(result.output);
  const isOutcome = result.type === 'fail' || result.type === 'info';
  return (isOutcome ? handled.otherwise?.(result) : undefined) ?? failed(result);
}

/**
 * Binds a TCP server. Rejects with the system's error. Closing it also ends its connections. Its
 * default limit is `connectionsMax`.
 */
export function bind(
  server: Server,
  address: Address,
  onWarning: (text: string) => void,
): Promise<Service> {
  const sockets = new Set<Socket>();
  server.maxConnections ??= connectionsMax;
  server.on('connection', (socket) => {
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
  });
  const close = (): void => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(address, () => {
      server.off('error', reject).on('error', (error) => onWarning(error.message));
      const { address: host, port } = server.address() as AddressInfo;
      resolve({ address: { host, port }, close });
    });
  });
}
