/** Raft's election without the log: one durable vote in each term. */
import { type Message, Node } from '../node.ts';

const servers = ['s1', 's2', 's3'];

export class Server extends Node {
  term = 0;
  role = 'follower';
  votedFor: string | null = null;

  onSuspect(): void {
    this.term += 1;
    this.role = 'candidate';
    this.votedFor = this.name;
    this.save();
    this.onTimeout();
  }

  onTimeout(): void {
    if (this.role !== 'candidate') return;
    const others = servers.filter((name) => name !== this.name);
    this.send(others, 'Request', { term: this.term });
    this.setTimer();
  }

  onVote({ term }: Message): void {
    if (this.role !== 'candidate' || term !== this.term) return;
    this.role = 'leader';
    this.save();
  }

  onRequest({ source, term }: Message): void {
    this.grant(source, term);
    if (term === this.term && source === this.votedFor) this.send(source, 'Vote', { term });
  }

  grant(candidate: string, t: number): void {
    if (t <= this.term) return;
    this.term = t;
    this.role = 'follower';
    this.votedFor = candidate;
    this.save();
  }
}
