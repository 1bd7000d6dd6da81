/**
 * Keeps an answer from its client. In a plain run the answer would have left already, so nothing
 * that the server does to the connection in the meantime may overtake the answer.
 */
import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { performance } from 'node:perf_hooks';
import { clearTimeout, setTimeout } from 'node:timers';
import type { Method } from './work.ts';

/** The real functions, which are saved at the start because a test may replace them. */
const timers = { setTimeout, clearTimeout };
const now = performance.now.bind(performance);
/** All other ways to close a connection, such as `destroySoon`, go through these methods. */
const closingMethods = ['end', 'destroy', 'resetAndDestroy'];

export interface Withheld {
  deliver(): void;
}

export interface AnswerListener {
  /** Called when the first part of the answer is withheld. */
  onBegin(): void;
  /** Called when the server closes the connection. The closing waits for the delivery. */
  onClosing(): void;
}

/** Replaces a method of one object, and returns a function that puts the original back. */
function intercept(object: object, name: string, replace: (call: Method) => Method): () => void {
  const original: Method | undefined = Reflect.get(object, name);
  if (original === undefined) return () => {};
  const replacement = replace(original.bind(object));
  let isActive = true;
  const method: Method = (...args) => (isActive ? replacement : original).apply(object, args);
  Reflect.set(object, name, method);
  return () => {
    isActive = false;
    // If other code has patched the method since, its patch must stay.
    if (Reflect.get(object, name) === method) Reflect.set(object, name, original);
  };
}

/** Withholds an answer that needs no socket, because the events `finish` and `close` deliver it. */
export function withholdEvents(response: ServerResponse, listener: AnswerListener): Withheld {
  const events: (() => void)[] = [];
  const restore = intercept(response, 'emit', (emit) => (event, ...args) => {
    if (event !== 'finish' && event !== 'close') return emit(event, ...args);
    if (events.push(() => emit(event, ...args)) === 1) listener.onBegin();
    return true;
  });
  return {
    deliver() {
      restore();
      for (const emit of events.splice(0)) emit();
    },
  };
}

/** Withholds the writes to a socket, and the calls that close it. */
export class WithheldSocket implements Withheld {
  readonly #socket: Socket;
  readonly #restores: (() => void)[];
  readonly #writes: (() => void)[] = [];
  /** The first call that closes the socket, and all calls after it. */
  readonly #closings: (() => void)[] = [];
  /** The number of writes that would have left. The socket's cork would have kept the others. */
  #sentCount = 0;
  #lastWriteAt = now();
  /** The time that the writes would have had to leave before the socket was closed. */
  #graceMillis = 0;

  constructor(socket: Socket, response: ServerResponse, listener: AnswerListener) {
    this.#socket = socket;
    const withholdWrite =
      (write: Method): Method =>
      (...args) => {
        if (this.#closings.length > 0) this.#closings.push(() => write(...args));
        else if (this.#addWrite(() => write(...args)) === 1) listener.onBegin();
        return true;
      };
    const withholdClosing =
      (close: Method): Method =>
      (...args) => {
        if (this.#closings.push(() => close(...args)) > 1) return socket;
        this.#graceMillis = now() - this.#lastWriteAt;
        listener.onClosing();
        return socket;
      };
    this.#restores = [
      intercept(socket, 'write', withholdWrite),
      ...closingMethods.map((name) => intercept(socket, name, withholdClosing)),
      intercept(socket, 'uncork', (uncork) => () => {
        uncork();
        this.#noteSent();
      }),
      intercept(socket, 'emit', (emit) => (event, ...args) => {
        // A socket whose whole answer is withheld is idle only because of Lockstep.
        if (event !== 'timeout' || !response.writableEnded) return emit(event, ...args);
        this.#restartIdleTimeout();
        return true;
      }),
    ];
  }

  deliver(): void {
    for (const restore of this.#restores.splice(0)) restore();
    const socket = this.#socket;
    const corkCount = socket.writableCorked;
    // The writes that would have left go out together, even if the socket is corked by now.
    socket.cork();
    for (const write of this.#writes.splice(0, this.#sentCount)) write();
    for (let count = 0; count <= corkCount; count++) socket.uncork();
    const isFlushed = socket.writableLength === 0;
    for (let count = 0; count < corkCount; count++) socket.cork();
    for (const write of this.#writes.splice(0)) write();
    if (this.#closings.length === 0) return;
    if (isFlushed || this.#graceMillis < 1) this.#close();
    else this.#closeAfterFlush();
  }

  #addWrite(write: () => void): number {
    this.#writes.push(write);
    this.#lastWriteAt = now();
    this.#noteSent();
    this.#restartIdleTimeout();
    return this.#writes.length;
  }

  #noteSent(): void {
    if (!this.#socket.writableCorked) this.#sentCount = this.#writes.length;
  }

  /** Node calls this method for each real write. A socket in memory lacks it. */
  #restartIdleTimeout(): void {
    Reflect.get(this.#socket, '_unrefTimer')?.call(this.#socket);
  }

  #close(): void {
    for (const close of this.#closings.splice(0)) close();
  }

  /** Gives a large answer as much time to leave as it would have had in a plain run. */
  #closeAfterFlush(): void {
    const timer = timers.setTimeout(() => this.#close(), this.#graceMillis);
    if (!this.#socket.writable) return;
    this.#socket.write('', () => {
      timers.clearTimeout(timer);
      this.#close();
    });
  }
}
