/**
 * UDP transport between processes on this machine, for messages that may be lost. A datagram has
 * two frames: the cluster name and one message. Any error silently loses the message.
 */
import { createSocket } from 'node:dgram';
import { toBytes } from './cbor.ts';
import { thisMachine } from './connection.ts';
import { frameOf } from './frame.ts';

/** A size that every system can send. The limit of macOS is 9,216 bytes. */
const datagramBytesMax = 2 ** 13;
const waitingBytesMax = 2 ** 20;

export interface Datagrams {
  readonly port: number;
  /** Returns false, and sends nothing, if the frame is too long or the send queue is full. */
  send(port: number, frame: Buffer): boolean;
  close(): void;
}

/**
 * `onFrame` receives this cluster's frames, which may be corrupt. Resolves to undefined if no port
 * can be bound.
 */
export function openDatagrams(
  cluster: string,
  onFrame: (frame: Buffer) => void,
): Promise<Datagrams | undefined> {
  const head = frameOf(toBytes(cluster));
  const socket = createSocket('udp4', (bytes) => {
    const isOurs = bytes.subarray(0, head.length).equals(head);
    if (isOurs) onFrame(bytes.subarray(head.length));
  });
  let isOpen = true;
  const datagrams = (): Datagrams => ({
    port: socket.address().port,
    send(port, frame) {
      const isTooLong = head.length + frame.length > datagramBytesMax;
      if (isTooLong || socket.getSendQueueSize() > waitingBytesMax) return false;
      socket.send([head, frame], port, thisMachine);
      return true;
    },
    close() {
      if (isOpen) socket.close();
      isOpen = false;
    },
  });
  return new Promise((resolve) => {
    // Errors after binding concern single datagrams, and are ignored.
    socket.on('error', () => resolve(undefined));
    socket.bind({ port: 0, address: thisMachine }, () => resolve(datagrams()));
  });
}
