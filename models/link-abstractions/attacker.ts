/**
 * Symbolic MACs, and an attacker. A tag is the text of the fields that it covers, with the names of
 * the two nodes that share the key. Mallory sees every message and can send any message in any
 * name, but has only the tags that she has seen.
 */
import {
  type Envelope,
  type Event,
  input,
  keyOf,
  type Program,
  type Protocol,
  type World,
} from 'lockstep/model';
import type { Keys, Tagged } from '../../impl/link-abstractions/authenticated-link.ts';
import { cached } from '../lib/cached.ts';

/** `alice+bob: bob 1 1 alice a1 Data`: the owners of the key, and the fields sorted by name. */
function symbolicTag(message: Envelope): string {
  const entries = Object.entries(message).sort(([one], [other]) => (one < other ? -1 : 1));
  // A space within a text must not end a field.
  const fields = entries.map(([, value]) => String(value).replace(/[\\ ]/g, '\\$&'));
  return `${[message.source, message.dest].sort().join('+')}: ${fields.join(' ')}`;
}

export const symbolicKeys: Keys = {
  tagOf: symbolicTag,
  isTagOf: (message, tag) => tag === symbolicTag(message),
};

type Attack =
  | { readonly type: 'repeat'; readonly message: Tagged }
  | { readonly type: 'forge'; readonly change: Change; readonly message: Tagged };

/** The fields that a forgery changes. Without `tag`, the old tag stays. */
type Change = { readonly [Field in 'source' | 'dest' | 'text' | 'tag']?: string } & {
  readonly [Field in 'epoch' | 'number' | 'upTo']?: number;
};

const mallory = 'mallory';

/** Mallory records her forgeries, so that checks can tell them from genuine messages. */
const attacker: Program<null, Envelope, Envelope, never, Attack> = {
  start: () => ({ state: null, effects: [] }),
  receive: () => undefined,
  input(state, attack) {
    if (attack.type === 'repeat')
      return { state, effects: [{ kind: 'send', message: attack.message }] };
    const message = { ...attack.message, ...attack.change };
    return {
      state,
      effects: [
        { kind: 'persist', record: message },
        { kind: 'send', message },
      ],
    };
  },
};

/** The protocol with Mallory as a further node. */
export function attacked(protocol: Protocol): Protocol {
  return {
    ...protocol,
    nodes: [...protocol.nodes, mallory],
    program: (node) => (node === mallory ? attacker : protocol.program(node)),
  };
}

function forgedIn({ nodes }: World): readonly unknown[] {
  return nodes.get(mallory)?.records ?? [];
}

export function isForged(world: World): boolean {
  return forgedIn(world).length > 0;
}

/** The messages that the nodes themselves have sent. */
export function genuineIn(world: World): readonly Tagged[] {
  const forged = keysOf(forgedIn(world) as readonly Tagged[]);
  const sent = world.network.everSent as readonly Tagged[];
  return forged.size === 0 ? sent : sent.filter((message) => !forged.has(keyOfMessage(message)));
}

const keyOfMessage = cached((message: Tagged) => keyOf(message));
const keysOf = cached((messages: readonly Tagged[]) => new Set(messages.map(keyOfMessage)));

export const hasAttacker = ({ nodes }: World): boolean => nodes.has(mallory);

export const repeat = (message: Tagged): Event => input(mallory, { type: 'repeat', message });
export const forge = (message: Tagged, change: Change): Event =>
  input(mallory, { type: 'forge', change, message });

/** The replay of a message, and its forgeries. */
export function attacksWith(message: Tagged, others: readonly string[]): readonly Event[] {
  const { source, dest, epoch } = message;
  const changes: readonly Change[] = [
    { source: dest, dest: source },
    ...others.map((other) => ({ dest: other })),
    { epoch: epoch + 1 },
    ...(message.type === 'Data'
      ? [{ number: message.number + 1 }, { text: 'forged' }]
      : [{ upTo: message.upTo + 1 }]),
  ];
  return [repeat(message), ...changes.map((change) => forge(message, change))];
}
