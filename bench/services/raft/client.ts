/**
 * A client makes one call at a time. It asks the server that last answered, and all servers after a
 * timeout.
 */
import { Connections, clientPort, type Operation } from './transport.ts';

type Reply = { source: string; number: number; result: string | null };

const retryMillis = 200;

export class Client {
  /** The number of calls that have returned. */
  answered = 0;
  readonly #name: string;
  readonly #replicas: readonly string[];
  readonly #connections = new Connections<Reply>(clientPort, (reply) => {
    if (reply.number > this.answered) this.#onReply?.(reply);
  });
  #leader: string | undefined;
  #onReply: ((reply: Reply) => void) | undefined;

  constructor(name: string, replicas: readonly string[]) {
    this.#name = name;
    this.#replicas = replicas;
  }

  async call(operation: Operation): Promise<string | null> {
    const request = { client: this.#name, number: this.answered + 1, operation };
    const ask = (replica: string): void => this.#connections.send(replica, request);
    (this.#leader ? [this.#leader] : this.#replicas).forEach(ask);
    const retry = setInterval(() => this.#replicas.forEach(ask), retryMillis);
    const { source, result } = await new Promise<Reply>((resolve) => {
      this.#onReply = resolve;
    });
    clearInterval(retry);
    this.#leader = source;
    this.answered++;
    return result;
  }
}
