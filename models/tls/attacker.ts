/**
 * Mallory, the attacker. She sees every message, and can send anything into any connection. She
 * also runs three servers with the real program: `thief` has the key of an expired certificate,
 * `fake` has a valid certificate for another name, and `copy` has the shop's certificate without
 * its private key.
 */
import {
  type Envelope,
  type Event,
  input,
  type Program,
  type Protocol,
  type World,
} from 'lockstep/model';
import type { Content, Message } from '../../impl/tls/message.ts';
import { partsOfRecord, symbolic } from './symbolic.ts';

const mallory = 'mallory';
export const hers: readonly string[] = ['thief', 'fake', 'copy', mallory];

/** The mark is for the checks. Receivers ignore it. */
type Marked = Envelope & { readonly by?: typeof mallory };

const attacker: Program<null, Envelope, never, never, Message> = {
  start: () => ({ state: null, effects: [] }),
  receive: () => undefined,
  input: (state, message) => ({
    state,
    effects: [{ kind: 'send', message: { ...message, by: mallory } as Marked }],
  }),
};

/** The same nodes on a network that belongs to Mallory. */
export function attacked(protocol: Protocol): Protocol {
  return {
    ...protocol,
    nodes: [...protocol.nodes, mallory],
    clients: protocol.clients.filter((node) => !hers.includes(node)),
    program: (node) => (node === mallory ? attacker : protocol.program(node)),
  };
}

/** Every message that was ever sent. */
export function sentIn({ network }: World): readonly Message[] {
  return network.everSent as readonly Message[];
}

/** Sent by an honest node. */
export function isGenuine(message: Marked): boolean {
  return !hers.includes(message.source) && message.by === undefined;
}

export function genuineIn(world: World): readonly Message[] {
  return sentIn(world).filter(isGenuine);
}

export const say = (message: Message): Event => input(mallory, message);

/** The hello with only the last of its groups, which is the worst. */
export function downgraded(message: Message): Message {
  const records = message.records.map((record) =>
    record.type === 'ClientHello' ? { ...record, shares: record.shares.slice(-1) } : record,
  );
  return { ...message, records };
}

/** What a faulty peer, which has the keys, may put in place of the last contents of a message. */
const illegal: Readonly<Record<string, readonly Content[]>> = {
  ServerHello: [{ type: 'Finished', mac: 'wrong' }],
  Finished: [
    { type: 'Finished', mac: 'wrong' },
    { type: 'data', bytes: 'soon' },
    { type: 'EndOfEarlyData' },
  ],
  Data: [{ type: 'NewSessionTicket', identity: 'from a client', nonce: '' }],
};

export function illegalVariants(message: Message): readonly Message[] {
  const { type, source, records } = message;
  const last = records.at(-1);
  if (last?.type !== 'sealed' || (type === 'Data' && source.startsWith('shop'))) return [];
  const { traffic, number, contents } = partsOfRecord(last.sealed);
  return (illegal[type] ?? []).map((content) => {
    const sealed = symbolic.seal(traffic, number, contents.with(-1, content));
    return { ...message, records: records.with(-1, { ...last, sealed }) };
  });
}
