/**
 * A backend runs an echo service, and answers clients directly (direct server return). It
 * recognizes its connections by their SYN cookie (RFC 4987, section 3.6), so a SYN flood costs it
 * no memory. A packet of another backend's connection is reset.
 */
import { send } from '../lib/effects.ts';
import { murmur3 } from '../lib/hash/murmur3.ts';
import type { NodeId, Program } from '../protocol.ts';
import { type Encapsulated, flowOf, type Message } from './message.ts';

interface Backend {
  readonly self: NodeId;
}

export const backendProgram: Program<Backend, Message, never> = {
  start: (self) => ({ state: { self }, effects: [] }),
  receive(backend, message) {
    const answer: Message | undefined =
      message.type === 'Encapsulated'
        ? decapsulate(backend.self, message)
        : { type: 'Healthy', source: backend.self, dest: message.source };
    return answer && { state: backend, effects: [send(answer)] };
  },
};

export function cookieOf(backend: NodeId, flow: string): number {
  return murmur3(flow, murmur3(backend));
}

function decapsulate(self: NodeId, message: Encapsulated): Message | undefined {
  const { packet } = message;
  const cookie = cookieOf(self, flowOf(packet));
  const toClient = { source: self, dest: packet.from.address, port: packet.from.port };
  if (packet.kind === 'Syn') return { type: 'SynAck', ...toClient, cookie };
  const isOwn = packet.cookie === cookie;
  if (!isOwn && message.previous !== null) return daisyChain(self, message, message.previous);
  if (packet.kind !== 'Data') return undefined;
  const { number, data } = packet;
  return isOwn
    ? { type: 'Reply', ...toClient, number, data }
    : { type: 'Reset', ...toClient, number };
}

/**
 * The packet gets one more hop, to the flow's previous owner (Olteanu et al., NSDI 2018).
 *
 * @spec L4LoadBalancer!DaisyChain
 */
function daisyChain(source: NodeId, message: Encapsulated, dest: NodeId): Encapsulated {
  return { ...message, source, dest, previous: null };
}
