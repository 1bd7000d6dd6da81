/**
 * Clients read their clocks, and the falsetickers are miscalibrated: slightly, which is harder to
 * tolerate, or grossly.
 */
import { call, type Event, fire, freeClients, input, timeOf, type World } from 'lockstep/model';
import { type Clock, pollTimer, read } from '../../impl/clock-sync/clock.ts';
import type { Message } from '../../impl/clock-sync/message.ts';
import type { TimeServer } from '../../impl/clock-sync/server.ts';
import { realTime } from './mapping.ts';
import { falsetickers, settingsOf, watched } from './scopes.ts';

export const now = (client: string): Event => call(client, { type: 'now' });

export const calibrate = (server: string, offset: number): Event =>
  input(server, { type: 'calibrate', offset });

export const lies = [5, -6, 200, 0, 9, -200, -3];

function lying(world: World, offsets: readonly number[]): readonly Event[] {
  return falsetickers(settingsOf(world)).flatMap((server) => {
    const state = world.nodes.get(server)?.state as TimeServer | undefined;
    const others = offsets.filter((offset) => state !== undefined && offset !== state.calibration);
    return others.map((offset) => calibrate(server, offset));
  });
}

export function workload(callsMax: number): (world: World) => readonly Event[] {
  return (world) => {
    const calls = freeClients(world, callsMax).map(now);
    const lie = lies[world.history.length % lies.length] as number;
    return calls.length === 0 ? [] : [...calls, ...lying(world, [lie])];
  };
}

/**
 * For refinement: time passes, the client polls and the falseticker changes its offset, all at any
 * moment.
 */
export function exhaustive(
  bounds: { readonly timeMax: number; readonly pollsMax: number },
  offsets = [0, 3, 9],
) {
  return (world: World): readonly Event[] => {
    const clock = world.nodes.get(watched)?.state as Clock | undefined;
    const polls = (world.network.everSent as readonly Message[]).filter(
      ({ dest, epoch }) => dest === 't1' && epoch === clock?.epoch,
    );
    const length = bounds.timeMax - realTime(world);
    return [
      ...Array.from({ length }, (_, index): Event => ({ type: 'elapse', ticks: index + 1 })),
      ...(clock !== undefined && polls.length < bounds.pollsMax ? [fire(watched, pollTimer)] : []),
      ...lying(world, offsets),
    ];
  };
}

export function settled(world: World): string | undefined {
  const unsynchronized = world.protocol.clients.find((client) => {
    const clock = world.nodes.get(client)?.state as Clock;
    return read(settingsOf(world), clock, timeOf(world, client).monotonic) === undefined;
  });
  return unsynchronized && `${unsynchronized} has no reading: EventuallySynchronizedProp`;
}
