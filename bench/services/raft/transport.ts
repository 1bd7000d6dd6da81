/** The messages of Raft, as lines of JSON over TCP. A message is lost if its connection fails. */
import net from 'node:net';

export type Operation =
  | { type: 'get'; key: string }
  | { type: 'append'; key: string; value: string };
export type Request = { client: string; number: number; operation: Operation };
/** A leader's first entry has no request. */
export type Entry = { term: number; request?: Request };
export type Content =
  | { type: 'RequestVote'; lastTerm: number; length: number }
  | { type: 'Vote'; granted: boolean }
  | { type: 'Append'; after: number; afterTerm: number; entries: Entry[]; commit: number }
  | { type: 'Appended'; ok: boolean; length: number };
export type Message<Type = Content['type']> = Extract<Content, { type: Type }> & {
  source: string;
  term: number;
};

export const peerPort = 7000;
export const clientPort = 7001;

export function readLines<T>(socket: net.Socket, receive: (value: T) => void): void {
  let rest = '';
  socket.setEncoding('utf8').on('error', () => socket.destroy());
  socket.on('data', (text) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) receive(JSON.parse(line));
  });
}

export function writeLine(socket: net.Socket | undefined, value: unknown): void {
  if (socket?.writable) socket.write(`${JSON.stringify(value)}\n`);
}

/** One connection to each host, opened when it is needed. */
export class Connections<T> {
  readonly #sockets = new Map<string, net.Socket>();
  readonly #port: number;
  readonly #receive: (value: T) => void;

  constructor(port: number, receive: (value: T) => void = () => {}) {
    this.#port = port;
    this.#receive = receive;
  }

  send(host: string, value: unknown): void {
    if (!this.#sockets.get(host)?.writable) {
      const socket = net.connect(this.#port, host);
      readLines(socket, this.#receive);
      this.#sockets.set(host, socket);
    }
    writeLine(this.#sockets.get(host), value);
  }
}
