/**
 * The register of Attiya, Bar-Noy and Dolev, for several writers: query a majority, then store at a
 * majority.
 */
import { type Message, Node } from '../node.ts';

const servers = ['s1', 's2', 's3'];
const empty = { version: 0, writer: 0, value: null as string | null };
type Copy = typeof empty;

export class Server extends Node {
  copy = empty;

  onQuery({ source, id }: Message): void {
    this.send(source, 'Reply', { id, copy: this.copy });
  }

  onStore({ source, id, copy }: Message): void {
    this.store(copy);
    this.send(source, 'Reply', { id, copy: empty });
  }

  store(c: Copy): void {
    const { version, writer } = this.copy;
    if (c.version < version) return;
    if (c.version === version && c.writer <= writer) return;
    this.copy = c;
    this.save();
  }
}

export class Client extends Node {
  id = 0;
  phase = 'Query';
  missing = new Set(servers);
  copy = empty;

  onCall(): void {
    this.begin('Query', empty);
  }

  begin(phase: string, copy: Copy): void {
    Object.assign(this, { id: this.id + 1, phase, missing: new Set(servers), copy });
    this.onTimeout();
  }

  onTimeout(): void {
    if (this.operation === null) return;
    const copy = this.phase === 'Store' ? this.copy : empty;
    this.send([...this.missing], this.phase, { id: this.id, copy });
    this.setTimer();
  }

  onReply({ source, id, copy }: Message): void {
    if (this.operation === null || id !== this.id) return;
    if ((copy.version - this.copy.version || copy.writer - this.copy.writer) > 0) this.copy = copy;
    this.missing.delete(source);
    if (this.missing.size > 1) return;
    const { type, value = null } = this.operation;
    const writer = this.name === 'alice' ? 1 : 2;
    if (this.phase === 'Store') this.answer(type === 'read' ? this.copy.value : null);
    else if (type === 'read') this.begin('Store', this.copy);
    else this.begin('Store', { version: this.copy.version + 1, writer, value });
  }
}
