/** The messages in the states of a run. The network is found from those states alone. */
import type { State } from '../../../tla/spec.ts';
import { codeOf } from '../../../tla/values/intern.ts';
import { show } from '../../../tla/values/print.ts';
import { Tag, type Value } from '../../../tla/values/value.ts';
import {
  envelopeOf,
  envelopePartOf,
  fieldsOf,
  isComposite,
  messagesIn,
  type NetworkShape,
  type PlacedMessage,
  proposeNetwork,
} from '../../mapping/network-shape.ts';

export interface Message {
  /** The same for all copies of a message in one channel. */
  readonly key: string;
  readonly value: Value;
  /** The index of the variable that holds it, or -1 for a forged message. */
  readonly variable: number;
  readonly text: string;
  readonly source: string | undefined;
  readonly dests: readonly string[];
}

export interface Network {
  /** By the index of the variable. Empty if the run has no messages. */
  readonly shapes: ReadonlyMap<number, NetworkShape>;
  messagesOf(state: State): readonly Message[];
  /** The value as a message, if it has a type and both addresses but is in no state's network. */
  forgedMessage(value: Value): Message | undefined;
}

/** A string without its quotes, and any other value as TLA+ writes it. */
export const plainText = (value: Value): string =>
  typeof value === 'object' && value.tag === Tag.str ? value.text : show(value);

export function networkOf(variables: readonly string[], states: readonly State[]): Network {
  const proposed = [...proposeNetwork(variables, states)].map(([name, shape]) => {
    const variable = variables.indexOf(name);
    return { variable, shape, firstSeen: firstStates(shape, variable, states) };
  });
  const plausible = proposed.filter(({ shape, firstSeen }) =>
    [...firstSeen.keys()].some((message) => shape.depth > 0 || isComposite(message)),
  );
  const addressed = plausible.filter(({ firstSeen }) => [...firstSeen.keys()].some(isAddressed));
  const candidates = addressed.length > 0 ? addressed : plausible;
  // A node's buffer holds messages too, but only after they have been in the network.
  const isBuffer = ({ firstSeen }: (typeof candidates)[number]): boolean =>
    [...firstSeen].every(([message, index]) =>
      candidates.some((other) => (other.firstSeen.get(message) ?? index) < index),
    );
  const shapes = new Map(
    candidates.flatMap((each) => (isBuffer(each) ? [] : [[each.variable, each.shape] as const])),
  );
  const known = new Map<string, Message>();
  const messageOf = (variable: number, placed: PlacedMessage): Message => {
    const key = `${variable} ${[...placed.channel, placed.message].map(codeOf)}`;
    const message = known.get(key) ?? { key, variable, ...described(placed) };
    known.set(key, message);
    return message;
  };
  return {
    shapes,
    messagesOf: (state) =>
      [...shapes].flatMap(([variable, shape]) =>
        messagesIn(shape, state[variable] as Value).map((placed) => messageOf(variable, placed)),
      ),
    forgedMessage(value) {
      const placed = { channel: [], message: value };
      const { type, source, dest } = envelopeOf(placed);
      if (type === undefined || source === undefined || dest === undefined) return undefined;
      if (proposed.some(({ firstSeen }) => firstSeen.has(value))) return undefined;
      const message = messageOf(-1, placed);
      // No arrow shows where it comes from.
      return { ...message, text: `${message.text}, from ${message.source}` };
    },
  };
}

/** For each message of a variable, the index of the first state that has it. */
function firstStates(
  shape: NetworkShape,
  variable: number,
  states: readonly State[],
): ReadonlyMap<Value, number> {
  const first = new Map<Value, number>();
  for (const [index, state] of states.entries())
    for (const { message } of messagesIn(shape, state[variable] as Value))
      if (!first.has(message)) first.set(message, index);
  return first;
}

function isAddressed(message: Value): boolean {
  const { source, dest } = envelopeOf({ channel: [], message });
  return source !== undefined || dest !== undefined;
}

function described(placed: PlacedMessage): Omit<Message, 'key' | 'variable'> {
  const { type, source, dest } = envelopeOf(placed);
  const fields = fieldsOf(placed.message);
  const content = [...(fields ?? [])].flatMap(([name, value]) =>
    envelopePartOf(name) === undefined ? `${name}=${plainText(value)}` : [],
  );
  const words = [...(type === undefined ? [] : [plainText(type)]), ...content];
  const dests = typeof dest === 'object' && dest.tag === Tag.set ? dest.items : [dest ?? []].flat();
  return {
    value: placed.message,
    text: words.join(' ') || plainText(placed.message),
    source: source === undefined ? undefined : plainText(source),
    dests: dests.map(plainText),
  };
}
