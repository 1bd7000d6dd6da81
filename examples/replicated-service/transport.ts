/** The messages of the service, as JSON over UDP. */
import dgram from 'node:dgram';
import { once } from 'node:events';
import type { Content } from '../viewstamped-replication/messages.ts';

export type Message<Type = Content['type']> = Extract<Content, { type: Type }> & {
  readonly source: string;
};

export const replicaPort = 7000;

export class Transport {
  readonly #name: string;
  readonly #socket = dgram.createSocket('udp4');
  /** Clients have no fixed address, so they are answered where they last sent from. */
  readonly #senders = new Map<string, { address: string; port: number }>();

  constructor(name: string) {
    this.#name = name;
  }

  async listen(port: number, receive: (message: Message) => void): Promise<void> {
    this.#socket.on('message', (bytes, sender) => {
      const message: Message = JSON.parse(bytes.toString());
      this.#senders.set(message.source, sender);
      receive(message);
    });
    await once(this.#socket.bind(port), 'listening');
  }

  send(host: string, content: Content, port = replicaPort): void {
    this.#socket.send(JSON.stringify({ ...content, source: this.#name }), port, host);
  }

  reply(client: string, content: Content): void {
    const sender = this.#senders.get(client);
    if (sender !== undefined) this.send(sender.address, content, sender.port);
  }
}
