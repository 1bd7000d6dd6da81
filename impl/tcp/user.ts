/** The user interface (RFC 9293, section 3.9.1): the operations, and when each completes. */
import type { Bytes, Outcome } from '../protocol.ts';
import type { Connection, Received, Socket, State } from './connection.ts';
import { read } from './receiver.ts';
import type { SocketId } from './segment.ts';

export type Operation =
  /** Completes when the connection is established. */
  | (Socket & { readonly type: 'connect' | 'listen' })
  /** Completes when the peer has acknowledged every byte. Its user may not have read them. */
  | (SocketId & { readonly type: 'write'; readonly bytes: Bytes })
  /** Waits for a byte, or for the end of the stream. */
  | (SocketId & { readonly type: 'read' })
  /** Completes when the peer has acknowledged the FIN. The other direction stays open. */
  | (SocketId & { readonly type: 'close' })
  /** Drops the connection, and resets the peer. */
  | (SocketId & { readonly type: 'abort' });

export type Result = Outcome<Received | null>;

const done: Result = { type: 'ok', output: null };
const isOpening: { readonly [S in State]?: boolean } = {
  LISTEN: true,
  'SYN-SENT': true,
  'SYN-RECEIVED': true,
};

/** The result of the operation, and the connection after it. Undefined if the user has to wait. */
export function resultOf(
  operation: Operation,
  connection: Connection,
): [Result, Connection] | undefined {
  if (connection.wasReset)
    return [interrupted(operation, 'reset'), { ...connection, wasReset: false }];
  if (operation.type === 'read') {
    const taken = read(connection);
    return taken && [{ type: 'ok', output: taken[0] }, taken[1]];
  }
  return isDone(operation, connection) ? [done, connection] : undefined;
}

function isDone({ type }: Operation, { state, queue, isFinPending }: Connection): boolean {
  if (type === 'write') return queue === '';
  return type === 'close' ? !isFinPending : !isOpening[state];
}

/**
 * The outcome of an interrupted write or close is unknown, because its segments may have arrived,
 * or may still.
 */
export function interrupted({ type }: Operation, reason: string): Result {
  return { type: type === 'write' || type === 'close' ? 'info' : 'fail', reason };
}
