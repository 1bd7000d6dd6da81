/**
 * A client makes one call at a time. It asks the primary that it knows, and all replicas after a
 * timeout.
 */
import { type Operation, primaryOf } from '../viewstamped-replication/messages.ts';
import { type Message, Transport } from './transport.ts';

const retryMillis = 100;

export class Client {
  /** The number of calls that have returned. */
  answered = 0;
  readonly #name: string;
  readonly #replicas: readonly string[];
  readonly #transport: Transport;
  #view = 0;
  #onReply: ((reply: Message<'Reply'>) => void) | undefined;

  constructor(name: string, replicas: readonly string[]) {
    this.#name = name;
    this.#replicas = replicas;
    this.#transport = new Transport(name);
  }

  async start(): Promise<this> {
    await this.#transport.listen(0, (message) => {
      if (message.type === 'Reply' && message.number > this.answered) this.#onReply?.(message);
    });
    return this;
  }

  async call(operation: Operation): Promise<string | null> {
    const request = { client: this.#name, number: this.answered + 1, operation };
    const ask = (replica: string): void =>
      this.#transport.send(replica, { type: 'Request', request });
    ask(primaryOf(this.#replicas, this.#view));
    const retry = setInterval(() => this.#replicas.forEach(ask), retryMillis);
    const { view, result } = await new Promise<Message<'Reply'>>((resolve) => {
      this.#onReply = resolve;
    });
    clearInterval(retry);
    this.#view = Math.max(this.#view, view);
    this.answered++;
    return result;
  }
}
