/**
 * Orders the requests of one HTTP connection. Only safe methods run in parallel (RFC 9112, section
 * 9.3.2): any other request waits for all earlier ones, and all later ones wait for it. node:http
 * sends the responses in order.
 */
import type { ServerResponse } from 'node:http';

const safeMethods = ['GET', 'HEAD', 'OPTIONS', 'TRACE'];

export class Pipeline {
  /** These settle when the last unsafe request has ended, and when all requests have. */
  #unsafe: Promise<unknown> = Promise.resolve();
  #all: Promise<unknown> = Promise.resolve();
  /** The responses that have not been sent completely. */
  readonly #open = new Set<ServerResponse>();
  #hasFailed = false;

  /**
   * Runs `handle`, which must not reject. It must wait for `turn` before it acts, and may act only
   * if that is true.
   */
  add(out: ServerResponse, handle: (turn: () => Promise<boolean>) => Promise<void>): void {
    if (this.#hasFailed) return;
    const isSafe = safeMethods.includes(out.req.method ?? '');
    const earlier = isSafe ? this.#unsafe : this.#all;
    this.#open.add(out);
    out.once('close', () => this.#open.delete(out));
    const ended = handle(() =>
      earlier.then(() => this.#open.has(out) && !out.req.socket.destroyed),
    );
    this.#all = Promise.all([this.#all, ended]).then(() => {});
    if (!isSafe) this.#unsafe = this.#all;
  }

  /**
   * The connection has a malformed or late request. `report` is called once, after the responses to
   * the complete requests, since the client would take an earlier error for one of them.
   * `isAnswered`: the failed request has a response already.
   */
  fail(report: (isAnswered: boolean) => void): void {
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    const failed = [...this.#open].find(({ req }) => !req.complete);
    const isAnswered = failed?.headersSent === true;
    if (failed !== undefined && !isAnswered) this.#open.delete(failed);
    const last = [...this.#open].at(-1);
    if (last === undefined) report(isAnswered);
    else last.once('close', () => report(isAnswered));
  }
}
