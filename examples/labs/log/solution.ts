/** Raft with a key-value store. The leader sends its whole log, where Raft sends only the end. */
import { type Message, Node, type Operation } from '../node.ts';

const servers = ['s1', 's2', 's3'];

interface Entry {
  term: number;
  operation: Operation;
}

export class Server extends Node {
  term = 0;
  role = 'follower';
  votedFor: string | null = null;
  log: Entry[] = [];
  commit = 0;
  store: Record<string, string> = {};
  /** The place and the term of the open call's entry. */
  awaited = { index: 0, term: 0 };

  onSuspect(): void {
    this.enter(this.term + 1, 'candidate', this.name);
    this.save();
    this.onTimeout();
  }

  enter(term: number, role: string, votedFor: string | null): void {
    Object.assign(this, { term, role, votedFor });
  }

  lastTerm(): number {
    return this.log.at(-1)?.term ?? 0;
  }

  onTimeout(): void {
    if (this.role === 'follower') return;
    const others = servers.filter((name) => name !== this.name);
    const { term, log, commit } = this;
    if (this.role === 'leader') this.send(others, 'Append', { term, log, commit });
    else this.send(others, 'Request', { term, lastTerm: this.lastTerm(), length: log.length });
    this.setTimer();
  }

  onRequest({ source, term, lastTerm, length }: Message): void {
    if (term > this.term) {
      const isUpToDate = (lastTerm - this.lastTerm() || length - this.log.length) >= 0;
      this.enter(term, 'follower', isUpToDate ? source : null);
      this.save();
    }
    if (term === this.term && source === this.votedFor) this.send(source, 'Vote', { term });
  }

  onVote({ term }: Message): void {
    if (this.role !== 'candidate' || term !== this.term) return;
    this.role = 'leader';
    this.save();
  }

  onCall(operation: Operation): void {
    this.log.push({ term: this.term, operation });
    this.awaited = { index: this.log.length, term: this.term };
    this.save();
    this.onTimeout();
  }

  onAppend({ source, term, log, commit }: Message): void {
    if (term < this.term) return;
    this.enter(term, 'follower', term === this.term ? this.votedFor : null);
    const isKnown = log.every((entry: Entry, i: number) => entry.term === this.log[i]?.term);
    if (!isKnown) this.log = log;
    this.commitUpTo(commit);
    this.send(source, 'Appended', { term, length: log.length });
  }

  onAppended({ term, length }: Message): void {
    if (this.role !== 'leader' || term !== this.term) return;
    if (this.log[length - 1]?.term === this.term) this.commitUpTo(length);
  }

  commitUpTo(length: number): void {
    for (const { term, operation } of this.log.slice(this.commit, length)) {
      const { type, key = '', value = '' } = operation;
      this.commit += 1;
      if (type === 'put') this.store[key] = value;
      const isAwaited = this.commit === this.awaited.index && term === this.awaited.term;
      if (isAwaited && this.operation !== null)
        this.answer(type === 'get' ? (this.store[key] ?? null) : null);
    }
    this.save();
  }
}
