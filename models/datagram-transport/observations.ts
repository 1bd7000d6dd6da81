/** What the mappings and the properties read from worlds and steps. */
import type { Effect, Event, World } from 'lockstep/model';
import type { Message, Packet, Range } from '../../impl/datagram-transport/packet.ts';
import type { Identity } from '../../impl/datagram-transport/state.ts';
import { cached } from '../lib/cached.ts';

export const numbersIn = cached(
  (ranges: readonly Range[]): ReadonlySet<number> =>
    new Set(
      ranges.flatMap(([low, high]) => Array.from({ length: high - low + 1 }, (_, at) => low + at)),
    ),
);

/** The node's last durable record. */
export function identityIn(world: World, node: string): Identity {
  return world.nodes.get(node)?.records.at(-1) as Identity;
}

export function packetsIn(effects: readonly Effect[]): readonly Packet[] {
  const messages = effects.flatMap((one) => (one.kind === 'send' ? [one.message as Message] : []));
  return messages.filter((message) => message.type === 'Packet');
}

/** The name of the timer, also of a manual one, or else the type of the input. */
export function triggerOf(event: Event): string | undefined {
  if (event.type === 'timer') return event.timer;
  const input =
    event.type === 'input' ? (event.input as { type: string; timer?: string }) : undefined;
  return input?.timer ?? input?.type;
}
