/**
 * The mapping to TlsRecord.tla, for the first three sessions that clients complete. Records come
 * from the network, and keys and sequence numbers from the two ends. What applications are given is
 * hidden; streams.ts checks that.
 */
import { type ActionOf, defineSignature, type MappingContext, type World } from 'lockstep/model';
import type { Connection, TrafficState } from '../../impl/tls/connection.ts';
import type { Host } from '../../impl/tls/host.ts';
import type { Content, Message } from '../../impl/tls/message.ts';
import { cached } from '../lib/cached.ts';
import { environmentStutters } from '../lib/environment-stutters.ts';
import { foldSent } from '../lib/fold-sent.ts';
import { isGenuine } from './attacker.ts';
import { sessionOf } from './handshakes.ts';
import { partsOfRecord } from './symbolic.ts';

const spec = defineSignature({
  module: 'TlsRecord',
  variables: ['sealed', 'writes', 'reads', 'given', 'cut'],
  actions: {
    Write: ['p'],
    ChangeKey: ['p'],
    Close: ['p'],
    IssueTicket: ['p'],
    Receive: ['p', 'record'],
    Cut: ['p'],
  },
});
type Action = ActionOf<typeof spec>;

const sessionsMax = 3;
type Side = readonly [session: number, role: 'client' | 'server'];
const sides = Array.from({ length: sessionsMax }, (_, index): readonly Side[] => [
  [index + 1, 'client'],
  [index + 1, 'server'],
]).flat();

interface Sent {
  readonly text: string;
  readonly session: string;
  readonly role: Side[1];
  readonly key: number;
  readonly number: number;
  readonly content: Content | undefined;
}

interface Traffic {
  /** The connections on which a client has sent its Finished, in order. */
  readonly finished: readonly Message[];
  /** The records under application keys, without fatal alerts. */
  readonly records: readonly Sent[];
}

/** An application traffic secret names its role and session, and counts its updates. */
function parseSecret(traffic: string) {
  const [, letter, session] = /, ([cs]) ap traffic, (#\w+)\)/.exec(traffic) ?? [];
  if (session === undefined) return undefined;
  const role: Side[1] = letter === 'c' ? 'client' : 'server';
  return { session, role, key: traffic.split('traffic upd').length - 1 };
}

const trafficOf = foldSent<Traffic, Message>({ finished: [], records: [] }, (all, message) => {
  if (!isGenuine(message)) return all;
  const records = message.records.flatMap((record): readonly Sent[] => {
    if (record.type !== 'sealed') return [];
    const { traffic, number, contents } = partsOfRecord(record.sealed);
    const secret = parseSecret(traffic);
    const [content] = contents;
    const isFatal = content?.type === 'alert' && content.alert !== 'close_notify';
    return secret && !isFatal ? [{ text: record.sealed, ...secret, number, content }] : [];
  });
  const finished = message.type === 'Finished' ? [...all.finished, message] : all.finished;
  if (finished === all.finished && records.length === 0) return all;
  return { finished, records: [...all.records, ...records] };
});

/** The end of a connection, with its node. Undefined if that end has forgotten it. */
type End = { readonly node: string; readonly connection: Connection } | undefined;

/** The sessions of the world, by their transcript hash. */
function sessionsIn(world: World): readonly string[] {
  return trafficOf(world)
    .finished.slice(0, sessionsMax)
    .map((finished) => sessionOf(world, finished));
}

function endOf(world: World, session: string, role: Side[1]): End {
  for (const [node, { state }] of world.nodes) {
    if (node.startsWith('shop') !== (role === 'server')) continue;
    for (const connection of (state as Host | null | undefined)?.connections.values() ?? [])
      if (connection.session === session) return { node, connection };
  }
  return undefined;
}

const contentNames = { KeyUpdate: 'Update', NewSessionTicket: 'Ticket', alert: 'End' } as const;
const first = { key: 0, number: 0 };

function stateOf(state: TrafficState | undefined) {
  if (state === undefined) return 'Erased';
  return { key: parseSecret(state.traffic)?.key ?? -1, number: state.number };
}

/** What is known of each side, in the order of `sides`. */
const sidesOf = cached((world: World) => {
  const sessions = sessionsIn(world);
  return sides.map((side) => {
    const session = sessions[side[0] - 1];
    const end = session === undefined ? undefined : endOf(world, session, side[1]);
    const own = trafficOf(world).records.filter(
      (one) => one.session === session && one.role === side[1],
    );
    let texts = 0;
    const records = own.map(({ key, number, content }) => {
      const name = contentNames[content?.type as keyof typeof contentNames];
      return { side, key, number, content: name ?? ++texts };
    });
    const { handshake, reads, writes } = end?.connection ?? {};
    // A server that waits for the client's Finished has not used its application keys.
    const isUnused = session === undefined || handshake !== undefined;
    return {
      side,
      end,
      records,
      texts: own.map(({ text }) => text),
      isCut: session !== undefined && end === undefined,
      reads: isUnused ? first : stateOf(reads),
      writes: isUnused ? first : stateOf(writes),
    };
  });
});

export const recordMapping = spec.mapping({
  strict: true,
  hidden: ['given'],
  abstraction(world) {
    const all = sidesOf(world);
    return {
      sealed: new Map(all.map(({ side, records }) => [side, records])),
      writes: new Map(all.map(({ side, writes }) => [side, writes])),
      reads: new Map(all.map(({ side, reads }) => [side, reads])),
      cut: new Set(all.filter(({ isCut }) => isCut).map(({ side }) => side)),
    };
  },
  actions: {
    deliver: (context) => [
      ...receives(context, context.event.message as Message),
      ...rest(context),
    ],
    call: rest,
    timer: rest,
    input: rest,
    crash: cuts,
    ...environmentStutters,
  },
});

/** An established connection that survives a message has accepted all of its records. */
function receives({ node, before, after }: MappingContext, message: Message): readonly Action[] {
  const was = sidesOf(before);
  const index = was.findIndex(
    ({ end }) => end?.node === node && end.connection.id === message.connection,
  );
  const { side, end } = was[index] ?? {};
  if (end === undefined || end.connection.handshake || sidesOf(after)[index]?.isCut) return [];
  return message.records.map((record) => {
    const text = record.type === 'sealed' ? record.sealed : '';
    const sender = was.find(({ texts }) => texts.includes(text));
    return ['Receive', side, sender?.records[sender.texts.indexOf(text)] ?? { side }];
  });
}

const actionNames = { Update: 'ChangeKey', Ticket: 'IssueTicket', End: 'Close' } as const;

/** If a crash interrupts the step, its rule adds the cuts. */
function rest(context: MappingContext): readonly Action[] {
  const was = sidesOf(context.before);
  const seals = sidesOf(context.after).flatMap(({ side, records }, index) =>
    records
      .slice(was[index]?.records.length)
      .map(
        ({ content }): Action => [
          typeof content === 'number' ? 'Write' : actionNames[content],
          side,
        ],
      ),
  );
  return context.after.nodes.get(context.node)?.up ? [...seals, ...cuts(context)] : seals;
}

function cuts({ before, after }: MappingContext): readonly Action[] {
  return sidesOf(after)
    .filter(({ isCut }, index) => isCut && !sidesOf(before)[index]?.isCut)
    .map(({ side }) => ['Cut', side]);
}
