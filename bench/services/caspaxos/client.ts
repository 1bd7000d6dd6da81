/**
 * A client makes one call at a time. It asks its nearest node, and the next one after each timeout.
 */
import dgram from 'node:dgram';
import { type Operation, port } from './replica.ts';

const retryMillis = 300;

export class Client {
  /** The number of calls that have returned. */
  answered = 0;
  readonly #name: string;
  readonly #replicas: readonly string[];
  readonly #socket = dgram.createSocket('udp4');
  #target: number;
  #onReply: ((result: string | null) => void) | undefined;

  constructor(name: string, replicas: readonly string[], nearest: number) {
    this.#name = name;
    this.#replicas = replicas;
    this.#target = nearest;
    this.#socket.on('message', (bytes) => {
      const { number, result } = JSON.parse(bytes.toString());
      if (number > this.answered) this.#onReply?.(result);
    });
  }

  async call(operation: Operation): Promise<string | null> {
    const request = JSON.stringify({
      type: 'Request',
      client: this.#name,
      number: this.answered + 1,
      operation,
    });
    const ask = (target: number): void =>
      this.#socket.send(request, port, this.#replicas[target % this.#replicas.length]);
    ask(this.#target);
    const retry = setInterval(() => ask(++this.#target), retryMillis);
    const result = await new Promise<string | null>((resolve) => {
      this.#onReply = resolve;
    });
    clearInterval(retry);
    this.answered++;
    return result;
  }
}
