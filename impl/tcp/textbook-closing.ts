/**
 * Closing a connection of textbook.ts (RFC 9293, section 3.6), after
 * specs/tcp/TextbookTcpClosing.tla. The checks run the hosts with closing, because only then can a
 * segment of an earlier connection arrive during a later one.
 */
import type { Protocol } from '../protocol.ts';
import {
  type Ack,
  acknowledge,
  type Client,
  type Control,
  clientProgram,
  control,
  done,
  type Next,
  type Server,
  serverProgram,
  startTimer,
} from './textbook.ts';

/** Real TCP would queue the FIN behind unsent bytes.
 *  @spec TextbookTcpClosing!Close */
function close(client: Client): Next<Client> {
  if (client.clientPhase !== 'ESTABLISHED' || client.queue.length > 0) return undefined;
  return {
    state: { ...client, clientPhase: 'FIN-WAIT', sndNxt: client.sndNxt + 1 },
    effects: [control('Fin', client.sndNxt), startTimer],
  };
}

/** The FIN has a number like a byte, so the FIN of an earlier connection cannot end this one.
 *  @spec TextbookTcpClosing!ReceiveFin */
function receiveFin(server: Server, { seq }: Control): Next<Server> {
  const endsConnection = server.serverPhase === 'ESTABLISHED' && seq === server.rcvNxt;
  if (server.serverPhase !== 'LISTEN' && !endsConnection) return undefined;
  return { state: { ...server, serverPhase: 'LISTEN' }, effects: [acknowledge(server, seq + 1)] };
}

/** Older ACKs are still in the network, but only the FIN's has this number.
 *  @spec TextbookTcpClosing!ReceiveFinAck */
function receiveFinAck(client: Client, { ack }: Ack): Next<Client> {
  if (client.clientPhase !== 'FIN-WAIT') return undefined;
  if (ack !== client.sndNxt) return undefined;
  return { state: { ...client, clientPhase: 'CLOSED' }, effects: [done] };
}

const closingClient: typeof clientProgram = {
  ...clientProgram,
  call: (client, call) =>
    call.type === 'close' ? close(client) : clientProgram.call?.(client, call),
  receive: (client, segment) =>
    clientProgram.receive?.(client, segment) ??
    (segment.type === 'Ack' ? receiveFinAck(client, segment) : undefined),
};

const closingServer: typeof serverProgram = {
  ...serverProgram,
  receive: (server, segment) =>
    segment.type === 'Fin' ? receiveFin(server, segment) : serverProgram.receive?.(server, segment),
};

export const textbookTcp: Protocol<typeof closingClient | typeof closingServer> = {
  name: 'textbook-tcp',
  nodes: ['client', 'server'],
  clients: ['client', 'server'],
  program: (node) => (node === 'client' ? closingClient : closingServer),
};
