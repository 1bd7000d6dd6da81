/**
 * Drops what repetitions push to the service's other clients: an event, a WebSocket's message, or
 * the answer to a long poll.
 */
import http from 'node:http';
import net from 'node:net';
import { dropWrite, isRepeating, patch } from './work.ts';

const methodsOfResponse = 'appendHeader end flushHeaders removeHeader setHeader write writeHead';

/** Node sets `_server` when it accepts a socket. A repetition's own socket is only in memory. */
const isAccepted = (socket: object | null): boolean => !!Object(socket)._server;

export const isPushedTo = ({ socket }: http.ServerResponse): boolean =>
  isRepeating() && isAccepted(socket);

function dropIf(object: object, name: string, isDropped: (stream: never) => boolean): void {
  patch(
    object,
    name,
    (original) =>
      function (...args) {
        if (!isDropped(this as never)) return original.apply(this, args);
        dropWrite(args);
        return name === 'write' || this;
      },
  );
}

export function dropRepeatedPushes(): void {
  for (const name of methodsOfResponse.split(' '))
    dropIf(http.ServerResponse.prototype, name, isPushedTo);
  dropIf(
    net.Socket.prototype,
    'write',
    (socket) => isRepeating() && isAccepted(socket) && !Object(socket)._httpMessage,
  );
}
