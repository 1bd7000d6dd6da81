/**
 * The mapping from impl/paxos/single-decree to specs/paxos/Paxos.tla. A message counts as sent once
 * its record is durable, so a crash between the two looks like the loss of the message. In a run of
 * CASPaxos the mapping stays in the initial state.
 */
import {
  defineSignature,
  type MappedOf,
  type MappingContext,
  type NodeId,
  stutter,
  type World,
} from 'lockstep/model';
import type {
  AcceptorRecord,
  Message,
  ProposerRecord,
} from '../../impl/paxos/single-decree/message.ts';
import { acceptorsOf, isSingleDecree } from './mapping.ts';

const spec = defineSignature({
  module: 'Paxos',
  variables: ['promised', 'accepted', 'messages'],
  actions: { Prepare: ['b'], Promise: ['a', 'b'], Propose: ['b'], Accept: ['a', 'proposal'] },
});

const none = { ballot: 0 };

function recordsOf<Durable>(world: World, node: NodeId): readonly Durable[] {
  return isSingleDecree(world) ? (world.nodes.get(node)?.records as readonly Durable[]) : [];
}

function messagesOf(world: World): readonly unknown[] {
  if (!isSingleDecree(world)) return [];
  const prepares = world.protocol.clients
    .flatMap((node) => recordsOf<ProposerRecord>(world, node))
    .map(({ ballot }) => ({ type: 'Prepare', ballot }));
  const replies = acceptorsOf(world).flatMap((source) =>
    recordsOf<AcceptorRecord>(world, source).map(({ promised, accepted }) =>
      accepted !== null && accepted.ballot >= promised
        ? { type: 'Accepted', source, proposal: accepted }
        : { type: 'Promise', source, ballot: promised, last: accepted ?? none },
    ),
  );
  // Each sent message must be among these. Otherwise the set grows by a message that no action
  // sends.
  const sent = (world.network.everSent as readonly Message[]).flatMap((message): unknown[] => {
    const { dest: _, ...reply } = message;
    const { source: __, ...request } = reply;
    if (message.type === 'Promise') return [{ ...reply, last: message.last ?? none }];
    if (message.type === 'Accepted') return [reply];
    return message.type === 'Refused' ? [] : [request];
  });
  return [...prepares, ...replies, ...sent];
}

function actionOf({ node, event, effects: [first] }: MappingContext): MappedOf<typeof spec> {
  if (first?.kind === 'send') {
    const message = first.message as Message;
    return message.type === 'Accept' ? ['Propose', message.proposal.ballot] : stutter;
  }
  if (first?.kind !== 'persist') return stutter;
  const record = first.record as AcceptorRecord | ProposerRecord;
  if ('ballot' in record) return ['Prepare', record.ballot];
  // The request names the action, so that a wrong record is blamed on the step that wrote it.
  const request = event.type === 'deliver' ? (event.message as Message) : undefined;
  if (request?.type === 'Accept') return ['Accept', node, request.proposal];
  return ['Promise', node, request?.type === 'Prepare' ? request.ballot : record.promised];
}

const stepOf = (context: MappingContext): MappedOf<typeof spec> =>
  isSingleDecree(context.before) ? actionOf(context) : stutter;

export const singleDecreeMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const lastRecords = acceptorsOf(world).map(
      (node) => [node, recordsOf<AcceptorRecord>(world, node).at(-1)] as const,
    );
    return {
      promised: new Map(lastRecords.map(([node, last]) => [node, last?.promised ?? 0])),
      accepted: new Map(lastRecords.map(([node, last]) => [node, last?.accepted ?? none])),
      messages: new Set(messagesOf(world)),
    };
  },
  actions: { call: stepOf, deliver: stepOf, timer: stepOf, crash: stutter },
});
