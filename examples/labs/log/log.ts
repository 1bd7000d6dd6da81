/** The election of the last unit, and a store that only the leader has. */
import { type Message, Node, type Operation } from '../node.ts';

const servers = ['s1', 's2', 's3'];

interface Entry {
  term: number;
  operation: Operation;
}

export class Server extends Node {
  // The checks read these four fields.
  term = 0;
  role = 'follower';
  log: Entry[] = [];
  commit = 0; // how many entries this server knows to be committed

  votedFor: string | null = null;
  store: Record<string, string> = {};

  /** Only a server whose role is 'leader' is called. */
  onCall(operation: Operation): void {
    const { type, key = '', value = '' } = operation;
    this.log.push({ term: this.term, operation });
    this.commit = this.log.length;
    if (type === 'put') this.store[key] = value;
    this.answer(type === 'get' ? (this.store[key] ?? null) : null);
  }

  onSuspect(): void {
    Object.assign(this, { term: this.term + 1, role: 'candidate', votedFor: this.name });
    this.save();
    this.onTimeout();
  }

  onTimeout(): void {
    if (this.role !== 'candidate') return;
    const others = servers.filter((name) => name !== this.name);
    this.send(others, 'Request', { term: this.term });
    this.setTimer();
  }

  onRequest({ source, term }: Message): void {
    if (term > this.term) {
      Object.assign(this, { term, role: 'follower', votedFor: source });
      this.save();
    }
    if (term === this.term && source === this.votedFor) this.send(source, 'Vote', { term });
  }

  onVote({ term }: Message): void {
    if (this.role !== 'candidate' || term !== this.term) return;
    this.role = 'leader';
    this.save();
  }
}
