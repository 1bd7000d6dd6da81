/** Remote procedure calls in both directions over one socket, with a line of JSON per message. */
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { processEnded } from './protocol.ts';

/** A function that calls a method of the other side by its name, as in `ask('forget', id)`. */
export type Remote<Methods> = <Name extends keyof Methods>(
  name: Name,
  ...args: Methods[Name] extends (...args: infer Args) => unknown ? Args : never
) => Promise<Methods[Name] extends (...args: never) => infer Value ? Awaited<Value> : never>;

interface Call {
  readonly id: number;
  readonly name: PropertyKey;
  readonly args: readonly unknown[];
}

/** The response to the call with the same `id`. */
interface Result {
  readonly id: number;
  readonly value?: unknown;
  readonly error?: string;
}

interface PendingCall {
  resolve(value: never): void;
  reject(error: Error): void;
}

/** The end of every complete message. A process that is killed may leave half a line. */
const messageEnd = '"end":true}';

/** Serves `methods` on the socket. Returns a function that calls the methods of the other side. */
export function connectMethods<Other>(socket: Socket, methods: object): Remote<Other> {
  const pendingCalls = new Map<number, PendingCall>();
  let lastId = 0;

  function send(message: Call | Result): void {
    socket.write(`${JSON.stringify({ ...message, end: true })}\n`);
  }

  async function serve({ id, name, args }: Call): Promise<void> {
    try {
      send({ id, value: await Reflect.get(methods, name)(...args) });
    } catch (thrown) {
      send({ id, error: thrown instanceof Error ? thrown.message : String(thrown) });
    }
  }

  function finishCall({ id, value, error }: Result): void {
    if (error === undefined) pendingCalls.get(id)?.resolve(value as never);
    else pendingCalls.get(id)?.reject(new Error(error));
    pendingCalls.delete(id);
  }

  socket.on('error', () => {});
  socket.on('close', () => {
    for (const { reject } of pendingCalls.values()) reject(new Error(processEnded));
  });
  const lines = createInterface({ input: socket }).on('error', () => {});
  lines.on('line', async (line) => {
    if (!line.endsWith(messageEnd)) return;
    const message: Call | Result = JSON.parse(line);
    if ('name' in message) await serve(message);
    else finishCall(message);
  });
  return (name, ...args) =>
    new Promise((resolve, reject) => {
      if (socket.destroyed) return reject(new Error(processEnded));
      pendingCalls.set(++lastId, { resolve, reject });
      send({ id: lastId, name, args });
    });
}
