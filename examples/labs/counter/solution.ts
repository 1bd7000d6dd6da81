/** An exactly-once counter: numbered requests, retries, and a durable result for each client. */
import { type Message, Node } from '../node.ts';

export class Client extends Node {
  id = 0;

  onCall(): void {
    this.id += 1;
    this.save();
    this.onTimeout();
  }

  onTimeout(): void {
    if (this.operation === null) return;
    this.send('server', 'Add', { id: this.id });
    this.setTimer();
  }

  onAdded({ id, total }: Message): void {
    if (this.operation !== null && id === this.id) this.answer(total);
  }
}

export class Server extends Node {
  total = 0;
  last: Record<string, number> = { alice: 0, bob: 0 };
  result: Record<string, number> = { alice: 0, bob: 0 };

  onAdd({ source, id }: Message): void {
    this.add(source, id);
    if (id === this.last[source]) this.send(source, 'Added', { id, total: this.result[source] });
  }

  add(c: string, id: number): void {
    if (id <= this.last[c]!) return;
    this.total += 1;
    this.last[c] = id;
    this.result[c] = this.total;
    this.save();
  }
}
