/** A database with one open transaction. Each change of its status is durable at once. */
import { Node, recover } from '../node.ts';

export class Database extends Node {
  status: 'working' | 'prepared' | 'committed' | 'aborted' = 'working';

  /** Returns false if the work is lost. */
  prepare(): boolean {
    this.#enter('prepared');
    return this.status !== 'aborted';
  }

  commit(): void {
    this.#enter('committed');
  }

  abort(): void {
    this.#enter('aborted');
  }

  override [recover](): void {
    if (this.status === 'working') this.abort();
    super[recover]();
  }

  #enter(status: Database['status']): void {
    if (['committed', 'aborted', status].includes(this.status)) return;
    this.status = status;
    this.save();
  }
}
