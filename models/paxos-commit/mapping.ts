/**
 * The mapping from impl/paxos-commit to specs/paxos-commit/PaxosCommit.tla. A record of a
 * participant or an acceptor counts as a sent message, even if a crash came first: that message is
 * then lost. So a crash is a stuttering step, and so is a restart unless work was lost.
 */

import {
  type ActionOf,
  defineSignature,
  type Effect,
  type MappedOf,
  type MappingContext,
  type NodeId,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type {
  AcceptorRecord,
  Decision,
  LastProposal,
  Message,
  ParticipantRecord,
  Transaction,
} from '../../impl/paxos-commit/message.ts';
import { noProposal } from '../../impl/paxos-commit/message.ts';
import { cached, remembered } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { everSent, recordsOf } from '../lib/world.ts';

/** PaxosCommit.tla, in its order. */
const spec = defineSignature({
  module: 'PaxosCommit',
  variables: ['phase', 'answer', 'promised', 'accepted', 'messages'],
  actions: {
    Prepare: ['rm'],
    Refuse: ['rm'],
    Commit: ['rm'],
    Abort: ['rm'],
    Promise: ['acc', 'rm', 'ballot'],
    Accept: ['acc', 'rm', 'ballot', 'vote'],
    BeginBallot: ['ballot', 'rm'],
    Propose: ['ballot', 'rm'],
    DecideCommit: [],
    DecideAbort: [],
    LearnOutcome: [],
  },
});
type SpecAction = ActionOf<typeof spec>;
type Mapped = MappedOf<typeof spec>;

/** The mapping for a transaction with these roles, and for the given smaller ones. */
export function mappingFor(transactions: readonly Transaction[]) {
  const of = (world: World): Transaction => {
    const found = transactions.find(({ participants, acceptors, leaders }) => {
      const count = participants.length + acceptors.length + leaders.length + 1;
      return world.nodes.size === count && [...participants, ...acceptors].every(isIn(world));
    });
    if (found === undefined)
      throw new Error('the mapping has no transaction for this system state');
    return found;
  };
  return spec.mapping({
    strict: true,
    abstraction: (world) => {
      const { participants, acceptors, client } = of(world);
      const ofAcceptor = <T>(pick: (records: readonly AcceptorRecord[], rm: NodeId) => T) =>
        mapOf(acceptors, (acceptor) =>
          mapOf(participants, (rm) => pick(recordsOf<AcceptorRecord>(world, acceptor), rm)),
        );
      return {
        phase: mapOf(participants, (rm) => phaseOf(recordsOf<ParticipantRecord>(world, rm))),
        answer: answerOf(recordsOf<Decision>(world, client)),
        promised: ofAcceptor(promised),
        accepted: ofAcceptor(accepted),
        messages: messages(of(world), world),
      };
    },

    actions: {
      deliver: (context) => received(context, context.event.message as Message),
      timer: named,
      call: stutter,
      input: named,
      crash: stutter,
      restart: named,
      // `messages` only grows: a lost message is one that is not received, and so is one that
      // cannot pass.
    },
  });
}

function isIn({ nodes }: World): (name: NodeId) => boolean {
  return (name) => nodes.has(name);
}

/** An acceptor answers an old or repeated ballot without a record. */
function received(context: MappingContext, message: Message): Mapped {
  const { node } = context;
  switch (message.type) {
    case 'Phase1a':
      return orStutter(['Promise', node, message.rm, message.ballot]);
    case 'Phase2a':
      return orStutter(['Accept', node, message.rm, message.ballot, message.vote]);
    default:
      return named(context);
  }
}

/** The actions for the step's records and messages: at most one of each kind, in this order. */
function named({ node, effects }: MappingContext): readonly SpecAction[] {
  const actions = effects
    .map((effect) => nameOf(node, effect))
    .filter((name) => name !== undefined);
  const texts = actions.map((action) => action.join());
  return actions.filter((_, index) => texts.indexOf(texts[index] as string) === index);
}

function nameOf(node: NodeId, effect: Effect): SpecAction | undefined {
  if (effect.kind === 'persist') return nameOfRecord(node, effect.record);
  if (effect.kind !== 'send') return undefined;
  const message = effect.message as Message;
  switch (message.type) {
    case 'Phase1a':
      return ['BeginBallot', message.ballot, message.rm];
    case 'Phase2a':
      return message.ballot === 0 ? undefined : ['Propose', message.ballot, message.rm];
    // A decision is repeated on request, and by every further leader.
    case 'Commit':
      return orStutter(['DecideCommit']);
    case 'Abort':
      return orStutter(['DecideAbort']);
    default:
      return undefined;
  }
}

function nameOfRecord(node: NodeId, record: unknown): SpecAction | undefined {
  if (node === 'client') return ['LearnOutcome'];
  switch (record) {
    case 'prepared':
      return ['Prepare', node];
    case 'refused':
      return ['Refuse', node];
    case 'committed':
      return ['Commit', node];
    case 'aborted':
      return ['Abort', node];
    default:
      return undefined;
  }
}

function phaseOf(records: readonly ParticipantRecord[]): string {
  const last = records.at(-1) ?? 'working';
  return last === 'refused' ? 'aborted' : last;
}

function answerOf(records: readonly Decision[]): string {
  return records.at(-1) ?? 'none';
}

/** Accepting in a ballot joins it. */
function promised(records: readonly AcceptorRecord[], rm: NodeId): number {
  return records.findLast((record) => record.rm === rm)?.ballot ?? 0;
}

function accepted(records: readonly AcceptorRecord[], rm: NodeId): LastProposal {
  const last = records.findLast((record) => record.rm === rm && record.type === 'acceptance');
  return last?.type === 'acceptance' ? { ballot: last.ballot, vote: last.vote } : noProposal;
}

/** The records of participants and acceptors, and the messages of leaders, without the envelope. */
function messages({ participants, acceptors }: Transaction, world: World): ReadonlySet<unknown> {
  const votes = participants.flatMap((rm) =>
    recordsOf<ParticipantRecord>(world, rm).flatMap((record) => {
      if (record !== 'prepared' && record !== 'refused') return [];
      const vote = record === 'prepared' ? 'prepared' : 'aborted';
      return [{ type: 'Phase2a', rm, ballot: 0, vote }];
    }),
  );
  const answers = acceptors.flatMap((source) =>
    recordsOf<AcceptorRecord>(world, source).map((record, index, records) =>
      remembered(copies, record, () => answerTo(source, record, records.slice(0, index))),
    ),
  );
  const sentBodies = everSent<Message>(world).flatMap(bodyOf);
  return new Set([...votes, ...answers, ...sentBodies]);
}

/** A promise reports the last accepted vote. */
function answerTo(
  source: NodeId,
  { type, ...content }: AcceptorRecord,
  before: readonly AcceptorRecord[],
): unknown {
  if (type === 'acceptance') return { type: 'Phase2b', source, ...content };
  return { type: 'Phase1b', source, ...content, last: accepted(before, content.rm) };
}

const bodyOf = cached(({ source: _, dest: __, ...body }: Message): readonly unknown[] => {
  if (body.type === 'Phase2a') return body.ballot === 0 ? [] : [body];
  return ['Phase1a', 'Commit', 'Abort'].includes(body.type) ? [body] : [];
});

const copies = new WeakMap<object, unknown>();
