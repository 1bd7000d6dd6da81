/**
 * Serves a DNS adapter over UDP, and over TCP on the same port, where clients repeat a query after
 * a truncated response.
 */
import { createSocket, type Socket as UdpSocket } from 'node:dgram';
import { createServer, isIPv6, type Socket } from 'node:net';
import type { DnsAdapter, DnsResponse } from '../../adapter.ts';
import type { Address } from '../connection.ts';
import { messageOf } from '../file-calls.ts';
import { readQuery, writeResponse } from './dns-message.ts';
import { bind, responseTo, type Service, type ServiceOptions } from './service.ts';

type Respond = (bytes: Buffer, transport: 'udp' | 'tcp') => Promise<Buffer | undefined>;

/**
 * A TCP connection is closed this long after its last complete query, which is longer than an
 * operation may take.
 */
const idleMillis = 40_000;
/** A TCP connection is not read while this many of its queries are unanswered. */
const pipelinedMax = 64;

const serverFailure: DnsResponse = { code: 'SERVFAIL' };

/** Rejects with the system's error if the address cannot be bound. */
export async function listenDns(adapter: DnsAdapter, options: ServiceOptions): Promise<Service> {
  const { address, onWarning } = options;
  const respond = responder(adapter, options);
  for (let attempt = 1; ; attempt++) {
    const server = createServer({ allowHalfOpen: true }, (socket) => serveStream(socket, respond));
    const tcp = await bind(server, address, onWarning);
    try {
      const udp = await serveDatagrams(tcp.address, respond);
      const close = (): void => {
        tcp.close();
        udp.close();
      };
      return { address: tcp.address, close };
    } catch (error) {
      tcp.close();
      // A port that is free for TCP may be taken for UDP.
      if (address.port !== 0 || attempt === 5) throw error;
    }
  }
}

function responder(adapter: DnsAdapter, { clients, onWarning }: ServiceOptions): Respond {
  return async (bytes, transport) => {
    const query = readQuery(bytes);
    if (query === undefined) return undefined;
    const how = { role: adapter.role, transport };
    if (query.error !== undefined) return writeResponse(query, { code: query.error }, how);
    try {
      const handled = adapter.handle({ name: query.name.toLowerCase(), type: query.type });
      return writeResponse(query, await responseTo(handled, clients, () => serverFailure), how);
    } catch (error) {
      onWarning(`the adapter failed on ${query.name} ${query.type}: ${messageOf(error)}`);
      return writeResponse(query, serverFailure, how);
    }
  };
}

function serveDatagrams({ host, port }: Address, respond: Respond): Promise<UdpSocket> {
  const socket = createSocket(isIPv6(host) ? 'udp6' : 'udp4');
  socket.on('message', async (bytes, peer) => {
    const response = await respond(bytes, 'udp');
    try {
      if (response !== undefined) socket.send(response, peer.port, peer.address, () => {});
    } catch {
      // The listener has closed in the meantime, or the source port is 0.
    }
  });
  return new Promise((resolve, reject) => {
    const fail = (error: Error): void => {
      socket.close();
      reject(error);
    };
    socket.once('error', fail);
    socket.bind(port, host, () => resolve(socket.off('error', fail).on('error', () => {})));
  });
}

/**
 * Each message is preceded by its length. Responses may overtake each other (RFC 7766, section
 * 6.2.1.1).
 */
function serveStream(socket: Socket, respond: Respond): void {
  const timer = setTimeout(() => socket.destroy(), idleMillis);
  let length: number | undefined;
  let open = 0;
  const answer = async (bytes: Buffer): Promise<void> => {
    open += 1;
    timer.refresh();
    const response = await respond(bytes, 'tcp');
    if (response === undefined) return void socket.destroy();
    const prefix = Buffer.from([response.length >> 8, response.length & 0xff]);
    socket.write(Buffer.concat([prefix, response]), () => {
      open -= 1;
      read();
    });
  };
  const read = (): void => {
    while (open < pipelinedMax && !socket.destroyed) {
      const wanted = length ?? 2;
      const bytes: Buffer | null = socket.read(wanted);
      if (wanted === 0) socket.destroy();
      if (bytes === null || bytes.length < wanted) break;
      if (length !== undefined) void answer(bytes);
      length = length === undefined ? bytes.readUInt16BE(0) : undefined;
    }
    if (socket.readableEnded && open === 0) socket.end();
  };
  socket.on('readable', read).on('end', read);
  socket.on('error', () => {}).on('close', () => clearTimeout(timer));
}
