/** Limits on the state of every connection. The mapping to TcpStream follows only one stream. */
import { type NodeInvariant, nodeInvariant } from 'lockstep/model';
import type { Connection } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import type { Setting } from '../../impl/tcp/options.ts';
import { allOf, gap, isOpening } from './steps.ts';

const always = (): boolean => true;

function ofConnections(
  name: string,
  claims: (connection: Connection, setting: Setting) => Readonly<Record<string, boolean>>,
): NodeInvariant {
  return nodeInvariant<Host>(name, always, ({ connections, context }) => {
    for (const [key, connection] of connections) {
      const result = allOf(claims(connection, context.setting));
      if (result !== true) return `connection ${key}: ${result}`;
    }
    return true;
  });
}

export const invariants: readonly NodeInvariant[] = [
  ofConnections(
    'a sender fills its windows, and exceeds them by at most a probe',
    (one, setting) => {
      const flight = gap(one.acked, one.next);
      const window = gap(one.acked, one.edge);
      const pending = one.queue.length + (one.isFinPending ? 1 : 0);
      const { lost = 0, duplicates = 0, window: { cwnd = Infinity } = {} } = one.congestion ?? {};
      const admitted = (Math.floor(cwnd) + duplicates) * setting.segmentBytes;
      const isEstablished = !isOpening(one) && one.state !== 'CLOSED';
      return {
        'an established connection has the congestion control that it names':
          !isEstablished ||
          (one.congestion === undefined) === (one.congestionControl === undefined),
        'the queue is within its limit': one.queue.length <= setting.queueBytes,
        'every whole segment that both windows admit is sent':
          Math.min(pending, window, admitted) - (flight - lost) < setting.segmentBytes,
        'a short segment waits only for an acknowledgement':
          flight > 0 || Math.min(pending, window) <= 0,
        'the window is respected': flight <= Math.max(1, window),
        'only written bytes are sent': flight <= (isOpening(one) ? 1 : pending),
        'a FIN is pending in the closing states only':
          one.isFinPending === ['FIN-WAIT-1', 'CLOSING', 'LAST-ACK'].includes(one.state),
        'numbers have 32 bits': [one.acked, one.next, one.edge, one.expected].every(
          (n) => n === (n | 0),
        ),
      };
    },
  ),
  ofConnections('a receiver keeps only what fits its buffer', (one, { bufferBytes }) => {
    const held = gap(one.unread, one.expected);
    return {
      'the buffer has the unread bytes':
        one.buffer.length === held - (one.hasEnded && held > 0 ? 1 : 0),
      'the FIN of the peer changes the state':
        !one.hasEnded || !['ESTABLISHED', 'FIN-WAIT-1', 'FIN-WAIT-2'].includes(one.state),

      'the buffer is within its limit': held <= bufferBytes,
      'out-of-order bytes are in the window': [...one.outOfOrder.keys()].every(
        (number) => gap(one.expected, number) > 0 && gap(one.unread, number) < bufferBytes,
      ),
      'a closed connection is kept only for its user':
        one.state !== 'CLOSED' || one.wasReset || held > 0,
    };
  }),
  nodeInvariant<Host>(
    'a host has at most connectionsMax connections',
    always,
    ({ connections, context }) => connections.size <= context.setting.connectionsMax,
  ),
];
