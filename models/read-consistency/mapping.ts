/**
 * Where the world of impl/read-consistency and specs/read-consistency/ReadConsistency.tla meet. What replicas know is read from
 * their disks, and what clients know from their states.
 */
import {
  type ActionOf,
  defineSignature,
  type Effect,
  type MappingContext,
  type NodeId,
  stutter,
  type World,
} from 'lockstep/model';
import type { Client } from '../../impl/read-consistency/client.ts';
import type {
  LogRecord,
  Message,
  MessageOf,
  Output,
  Taken,
} from '../../impl/read-consistency/message.ts';
import type { Replica } from '../../impl/read-consistency/replica.ts';
import { diskOf, lengthOf, linesOf, ownerOf, replicasOf } from './records.ts';

const spec = defineSignature({
  module: 'ReadConsistency',
  variables: [
    'granted',
    'line',
    'took',
    'said',
    'commit',
    'seen',
    'shown',
    'asks',
    'sure',
    'offered',
  ] as const,
  actions: {
    Campaign: ['r', 'e'],
    Grant: ['r', 'e'],
    Lead: ['e', 'Q'],
    Write: ['e', 'c'],
    Hear: ['r', 'e', 'n', 'k'],
    Commit: ['e', 'n'],
    Written: ['c', 'r', 'n'],
    ReadSession: ['c', 'r', 'n'],
    ReadAny: ['c', 'r', 'n'],
    Forget: ['c'],
    AskStrong: ['c'],
    Confirm: ['c', 'e', 'r'],
    Offer: ['c', 'e'],
    ReadStrong: ['c', 'n'],
    GiveUp: ['c'],
  },
});
type Action = ActionOf<typeof spec>;
type Context = MappingContext;

/** Small worlds have two epochs, and no leases. */
function isSmall({ protocol }: World): boolean {
  return protocol.clients.length < 3;
}

/** As many epochs as the specification's MaxEpoch. */
export function epochsOf(world: World): number {
  return isSmall(world) ? 2 : 7;
}

export const mapping = spec.mapping({
  abstraction: (world) => {
    const epochs = Array.from({ length: epochsOf(world) }, (_, index) => index + 1);
    const replicas = replicasOf(world);
    const { clients } = world.protocol;
    const byEpoch = (values: ReadonlyMap<number, number>) =>
      epochs.map((epoch) => values.get(epoch) ?? 0);
    const ofReplicas = (of: (replica: NodeId) => unknown) =>
      new Map(replicas.map((replica) => [replica, of(replica)]));
    const ofClients = (of: (client: NodeId) => unknown) =>
      new Map(clients.map((client) => [client, of(client)]));
    return {
      granted: ofReplicas((replica) => byEpoch(diskOf(world, replica).granted)),
      line: linesOf(world, epochs.length).map((entries) =>
        entries.map(({ epoch, command }) => ({
          epoch,
          by: command === 'NoOp' ? 'Nobody' : command.client,
        })),
      ),
      took: ofReplicas((replica) => byEpoch(diskOf(world, replica).took)),
      said: epochs.map(
        (epoch) => diskOf(world, ownerOf(world, epoch)).said.get(epoch) ?? new Set(),
      ),
      commit: ofReplicas((replica) => diskOf(world, replica).commit),
      seen: ofClients((client) => clientOf(world, client)?.seen ?? 0),
      shown: ofClients((client) => lastShown(world, client)),
      asks: new Set(clients.filter((client) => asksStrongly(world, client))),
      sure: ofClients(
        (client) =>
          new Set(
            answersTo(world, client, 'Confirmed').map(({ epoch, source }) => [epoch, source]),
          ),
      ),
      offered: ofClients(
        (client) => new Set(answersTo(world, client, 'Value').map(({ at }) => at)),
      ),
    };
  },

  actions: {
    deliver: shown,
    timer: shown,
    input: shown,
    call: ({ node, after }) => (asksStrongly(after, node) ? ['AskStrong', node] : stutter),
    crash: ({ node, before }) => {
      if (!before.protocol.clients.includes(node)) return stutter;
      return asksStrongly(before, node)
        ? [
            ['GiveUp', node],
            ['Forget', node],
          ]
        : ['Forget', node];
    },
    // What replicas know is on their disks. Messages that are lost are not received.
    restart: stutter,
  },
});

/** A step is named by what it writes down, by what it says, and by how it ends a client's operation. */
function shown(context: Context): readonly Action[] {
  return context.effects.flatMap((effect) => actionOf(context, effect) ?? []);
}

function actionOf(context: Context, effect: Effect): readonly Action[] | undefined {
  if (effect.kind === 'persist') return written(context, effect.record as LogRecord);
  if (effect.kind === 'complete') return [ended(context, effect)].filter((one) => one !== stutter);
  return effect.kind === 'send' ? said(context, effect.message as Message) : undefined;
}

function written({ node, event, before }: Context, record: LogRecord) {
  if (typeof record === 'string') return undefined;
  const { epoch } = record;
  if (record.type === 'joined')
    return [[event.type === 'input' ? 'Campaign' : 'Grant', node, epoch]] as const;
  if (ownerOf(before, epoch) === node) return led(before, node, record, event);
  const { commit } = messageOf(event) as MessageOf<'Append'>;
  return [['Hear', node, epoch, lengthOf(record), commit]] as const;
}

function led(before: World, node: NodeId, record: Taken, event: Context['event']) {
  const { epoch, piece, commit } = record;
  const written = piece.entries.at(-1);
  if (written === undefined) return [['Commit', epoch, commit]] as const;
  if (written.command !== 'NoOp') return [['Write', epoch, written.command.client]] as const;
  // One replica alone needs nobody.
  const last = event.type === 'deliver' ? [messageOf(event).source] : [];
  const granted = [...replicaOf(before, node).grants.keys(), ...last];
  return [['Lead', epoch, new Set([node, ...granted])]] as const;
}

function messageOf(event: Context['event']): Message {
  if (event.type !== 'deliver') throw new Error(`no message came with ${event.type}`);
  return event.message as Message;
}

/** Of one that is up. */
function replicaOf({ nodes }: World, replica: NodeId): Replica {
  return nodes.get(replica)?.state as Replica;
}

/** Of the answers to strong reads, and of those who confirm them, the specification keeps the present ones. */
function said({ before }: Context, message: Message): readonly Action[] | undefined {
  const { type, source, dest } = message;
  if (type === 'Value' && isPresent(before, dest, message.number))
    return [['Offer', dest, replicaOf(before, source).epoch]];
  if (type === 'Confirmed' && isPresent(before, message.reader, message.number))
    return [['Confirm', message.reader, message.epoch, source]];
  return undefined;
}

function ended({ node, before, event }: Context, effect: Extract<Effect, { kind: 'complete' }>) {
  const { outcome } = effect;
  const isStrong = asksStrongly(before, node);
  if (outcome.type !== 'ok') return isStrong ? (['GiveUp', node] as const) : stutter;
  const { at } = outcome.output as Output;
  if (isStrong) return ['ReadStrong', node, at] as const;
  const asked = clientOf(before, node)?.open?.operation;
  const { source } = messageOf(event);
  if (asked?.type === 'put') return ['Written', node, source, at] as const;
  return [asked?.level === 'session' ? 'ReadSession' : 'ReadAny', node, source, at] as const;
}

/** Undefined while it is down. */
export function clientOf({ nodes }: World, client: NodeId): Client | undefined {
  return nodes.get(client)?.state as Client | undefined;
}

function asksStrongly(world: World, client: NodeId): boolean {
  const asked = clientOf(world, client)?.open?.operation;
  if (asked?.type !== 'read') return false;
  // Without leases a lease read is a strong one.
  return asked.level === 'strong' || (asked.level === 'lease' && isSmall(world));
}

function isPresent(world: World, client: NodeId, number: number): boolean {
  if (!world.protocol.clients.includes(client)) return false;
  return asksStrongly(world, client) && clientOf(world, client)?.number === number;
}

function lastShown({ history }: World, client: NodeId): number {
  const last = history.findLast(
    ({ process, outcome }) => process === client && outcome?.type === 'ok',
  );
  return last?.outcome?.type === 'ok' ? (last.outcome.output as Output).at : 0;
}

function answersTo<Type extends 'Confirmed' | 'Value'>(world: World, client: NodeId, type: Type) {
  if (!asksStrongly(world, client)) return [];
  const messages = world.network.everSent as readonly Message[];
  return messages.filter((message): message is MessageOf<Type> => {
    if (message.type !== type) return false;
    const reader = message.type === 'Value' ? message.dest : message.reader;
    return reader === client && isPresent(world, client, message.number);
  });
}
