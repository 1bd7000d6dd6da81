/** The applications' calls, and Mallory's attacks. */
import { call, callsOf, type Event, freeClients, type NodeId, type World } from 'lockstep/model';
import type { Send } from '../../impl/link-abstractions/message.ts';
import { attacksWith, genuineIn, hasAttacker, isForged } from './attacker.ts';

export const send = (node: NodeId, text: string, dest: NodeId): Event =>
  call(node, { type: 'send', dest, text } satisfies Send);

/** Every node sends to every other. The texts are distinct: `a1` is alice's first. */
export function sendToAll(world: World, textsMax: number): readonly Event[] {
  const free = freeClients(world, textsMax);
  return pairsIn(world)
    .filter(([node]) => free.includes(node))
    .map(([node, dest]) => send(node, `${node[0]}${callsOf(world, node) + 1}`, dest));
}

/** The texts of the histories with a setting, in the order in which they are sent. */
export const texts = Array.from({ length: 20 }, (_, index) => (index === 1 ? '' : `t${index}`));

/**
 * Sends the next text on any link, or mostly on one, whose numbers then pass 10. Some calls have an
 * invalid destination.
 */
export function sendNext(world: World, isFocused: boolean): readonly Event[] {
  const text = texts[world.history.length];
  if (text === undefined) return [];
  const [first = '', second = ''] = world.protocol.clients;
  if (world.time % 17 === 16) return [send(first, text, first), send(first, text, `${second}0 `)];
  if (isFocused && world.time % 7 !== 0) return [send(first, text, second)];
  return pairsIn(world).map(([node, dest]) => send(node, text, dest));
}

/** Each of these texts is sent once, on any link. */
export function sendOnce(world: World, all: readonly string[]): readonly Event[] {
  const sent = world.history.map(({ operation }) => (operation as Send).text);
  return all
    .filter((text) => !sent.includes(text))
    .flatMap((text) => pairsIn(world).map(([node, dest]) => send(node, text, dest)));
}

function pairsIn({ protocol: { clients } }: World): readonly (readonly [NodeId, NodeId])[] {
  return clients.flatMap((node) =>
    clients.filter((dest) => dest !== node).map((dest) => [node, dest] as const),
  );
}

/**
 * Mallory attacks one message at a time, and only at every third event, so that she does not crowd
 * out the applications.
 */
export function attacks(world: World): readonly Event[] {
  if (!hasAttacker(world) || world.time % 3 !== 0) return [];
  const known = genuineIn(world);
  const message = known[(world.time / 3) % known.length];
  if (message === undefined) return [];
  const others = world.protocol.clients.filter(
    (node) => node !== message.source && node !== message.dest,
  );
  return attacksWith(message, others);
}

/** One forgery, made of any message. */
export function firstAttack(world: World): readonly Event[] {
  return isForged(world) ? [] : genuineIn(world).flatMap((message) => attacksWith(message, []));
}
