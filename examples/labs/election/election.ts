/** An election in which a server votes for all who ask. */
import { type Message, Node } from '../node.ts';

const servers = ['s1', 's2', 's3'];

export class Server extends Node {
  // The checks read these two fields.
  term = 0;
  role = 'follower'; // or 'candidate', or 'leader'

  /** Runs when this server suspects that there is no leader. */
  onSuspect(): void {
    this.term += 1;
    this.role = 'candidate';
    const others = servers.filter((name) => name !== this.name);
    this.send(others, 'Request', { term: this.term });
  }

  onRequest({ source, term }: Message): void {
    this.term = term;
    this.send(source, 'Vote');
  }

  /** With the candidate's own vote, this makes two of three. */
  onVote(): void {
    this.role = 'leader';
  }
}
