/**
 * Two-phase commit. The coordinator saves each phase, and repeats its message until both databases
 * have replied.
 */
import { type Message, Node } from '../node.ts';
import { Database } from './database.ts';

const databases = ['db1', 'db2'];

export class Coordinator extends Node {
  phase = 'Idle';
  heard = new Set<string>();

  onCall(): void {
    this.phase = 'Prepare';
    this.announce();
  }

  announce(): void {
    this.save();
    this.onTimeout();
    if (this.operation !== null && this.phase !== 'Prepare')
      this.answer(this.phase === 'Commit' ? 'committed' : 'aborted');
  }

  onTimeout(): void {
    const missing = databases.filter((name) => !this.heard.has(name));
    if (this.phase === 'Idle' || missing.length === 0) return;
    this.send(missing, this.phase);
    this.setTimer();
  }

  onRestart(): void {
    this.onTimeout();
  }

  onYes({ source }: Message): void {
    if (this.phase !== 'Prepare') return;
    this.heard.add(source);
    if (this.heard.size < databases.length) return;
    this.phase = 'Commit';
    this.heard = new Set();
    this.announce();
  }

  onNo(): void {
    if (this.phase !== 'Prepare') return;
    this.phase = 'Abort';
    this.heard = new Set();
    this.announce();
  }

  onDone({ source }: Message): void {
    this.heard.add(source);
  }
}

export class Participant extends Database {
  onPrepare({ source }: Message): void {
    this.send(source, this.prepare() ? 'Yes' : 'No');
  }

  onCommit({ source }: Message): void {
    this.commit();
    this.send(source, 'Done');
  }

  onAbort({ source }: Message): void {
    this.abort();
    this.send(source, 'Done');
  }
}
