/** The clients' transfers, and what must hold once a history has settled. */
import { call, type Event, freeClients, giveUpAfter, type World } from 'lockstep/model';
import type { Client, Transfer } from '../../impl/congestion-control/client.ts';
import type { Gateway } from '../../impl/congestion-control/queue.ts';
import type { Server } from '../../impl/congestion-control/receiver.ts';
import { clientOf } from './mapping.ts';

const letters = 'abcdefghijklmnopqrstuvwxyz'.repeat(2);

export const transfer = (client: string, bytes: string): Event =>
  call(client, { type: 'transfer', bytes } satisfies Transfer);

export const packetsMax = 20;

/** Distinct texts of up to `packetsMax` packets, whose last packet is full or not. */
export const anything =
  (packetBytes: number) =>
  (world: World): readonly Event[] => {
    const text = `${world.history.length}€${letters.repeat(packetBytes)}`;
    const lengths = [0, 1, 4 * packetBytes + 1, 12 * packetBytes, packetsMax * packetBytes];
    return [
      ...freeClients(world, 5).flatMap((client) =>
        lengths.map((length) => transfer(client, text.slice(0, length))),
      ),
      ...(world.clock ? [] : [{ type: 'elapse', ticks: 20 } as const]),
      ...giveUpAfter(world, world.time % 4 === 0 ? 30 : 120),
    ];
  };

/** Alice transfers this many packets, in one transfer or several. */
export const few =
  (packets: number) =>
  (world: World): readonly Event[] => {
    const left = packets - clientOf(world, 'alice').flow.written;
    return freeClients(world).flatMap((client) =>
      Array.from({ length: left }, (_, index) => transfer(client, letters.slice(0, index + 1))),
    );
  };

/** An endless load, with texts of up to about 100 packets. */
export const load = (world: World): readonly Event[] =>
  freeClients(world).flatMap((client) =>
    [1, 100, 3_000].map((length) => transfer(client, letters.repeat(length))),
  );

/** Every transfer has ended, no timer runs, and the server holds no out-of-order packet. */
export function settled({ nodes, history }: World): string | undefined {
  const open = history.find(({ outcome }) => outcome === undefined);
  if (open !== undefined) return `${open.process} waits: AvoidsCollapseProp`;
  const busy = [...nodes].find(([, { timers }]) => timers.size > 0);
  if (busy !== undefined) return `${busy[0]} still has a timer: NoIdleTimer`;
  const server = nodes.get('server')?.state as Server;
  const [kept] = [...server.inboxes].filter(([, { outOfOrder }]) => outOfOrder.size > 0);
  return kept && `the server keeps packets of ${kept[0]}: BoundedMemory`;
}

export function status(state: Client | Gateway | Server): string {
  if ('queue' in state) return `${state.queue.length} packets queued`;
  if ('inboxes' in state) return `receives from ${state.inboxes.size} senders`;
  const { phase, window } = state.flow;
  return `${phase}, with a window of ${Math.floor(window.cwnd)}`;
}
