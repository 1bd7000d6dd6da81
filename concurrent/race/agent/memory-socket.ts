/** A socket without a connection. It passes on what is written, and yields what is pushed. */
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';

export function memorySocket(properties: object = {}, onWrite?: (chunk: Buffer) => void): Socket {
  const socket = new Duplex({
    read() {},
    write(chunk, _encoding, done) {
      onWrite?.(chunk);
      done();
    },
  });
  const self = (): Duplex => socket;
  const methods = { setTimeout: self, setNoDelay: self, setKeepAlive: self, ref: self };
  const more = { unref: self, address: () => ({}) };
  const closings = { destroySoon: () => socket.end(self), resetAndDestroy: () => socket.destroy() };
  return Object.assign(socket, methods, more, closings, properties) as unknown as Socket;
}
