/** A counter that is correct only while nothing goes wrong. */
import { type Message, Node } from '../node.ts';

/** Runs on alice and on bob. Each has one call at a time. */
export class Client extends Node {
  onCall(): void {
    this.send('server', 'Add');
  }

  onAdded({ total }: Message): void {
    if (this.operation === null) return;
    this.answer(total);
  }
}

export class Server extends Node {
  total = 0;

  onAdd({ source }: Message): void {
    this.total += 1;
    this.send(source, 'Added', { total: this.total });
  }
}
