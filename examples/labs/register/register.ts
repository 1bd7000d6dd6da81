/** A register on three servers. A client asks all of them. */
import { type Message, Node, type Operation } from '../node.ts';

const servers = ['s1', 's2', 's3'];

/** Runs on alice and on bob. Each has one call at a time. */
export class Client extends Node {
  id = 0;
  replies = 0;

  onCall({ type, value }: Operation): void {
    this.id += 1;
    this.replies = 0;
    if (type === 'read') this.send(servers, 'Query', { id: this.id });
    else this.send(servers, 'Store', { id: this.id, value });
  }

  onReply({ id, value }: Message): void {
    if (this.operation === null || id !== this.id) return;
    this.replies += 1;
    if (this.replies < 3) return;
    this.answer(this.operation.type === 'read' ? value : null);
  }
}

export class Server extends Node {
  value: string | null = null;

  onQuery({ source, id }: Message): void {
    this.send(source, 'Reply', { id, value: this.value });
  }

  onStore({ source, id, value }: Message): void {
    this.value = value;
    this.send(source, 'Reply', { id, value });
  }
}
