/**
 * The acceptor of single-decree Paxos (Lamport, Paxos Made Simple, section 2.2). Its state is
 * durable before it replies.
 */
import { persist, send } from '../../lib/effects.ts';
import type { NodeId, Program, Step } from '../../protocol.ts';
import type { AcceptorRecord, DecreeEffect, Message, MessageOf } from './message.ts';

export interface Acceptor extends AcceptorRecord {
  readonly self: NodeId;
}

type AcceptorStep = Step<Acceptor, DecreeEffect>;

/** Phase 1b.
 *  @spec Paxos!Promise */
export function promise(
  { self, promised, accepted }: Acceptor,
  { source: dest, ballot }: MessageOf<'Prepare'>,
): AcceptorStep | undefined {
  if (ballot <= promised) return undefined;
  const reply: Message = { type: 'Promise', source: self, dest, ballot, last: accepted };
  return persistAndReply({ promised: ballot, accepted }, reply);
}

/** Phase 2b.
 *  @spec Paxos!Accept */
export function accept(
  { self, promised, accepted }: Acceptor,
  { source: dest, proposal }: MessageOf<'Accept'>,
): AcceptorStep | undefined {
  if (proposal.ballot < promised) return undefined;
  if (proposal.ballot === accepted?.ballot) return undefined;
  const reply: Message = { type: 'Accepted', source: self, dest, proposal };
  return persistAndReply({ promised: proposal.ballot, accepted: proposal }, reply);
}

/** @spec Paxos!Restart */
export function restart(self: NodeId, records: readonly AcceptorRecord[]): AcceptorStep {
  return { state: { self, promised: 0, accepted: null, ...records.at(-1) }, effects: [] };
}

function persistAndReply(record: AcceptorRecord, reply: Message): AcceptorStep {
  return { state: { self: reply.source, ...record }, effects: [persist(record), send(reply)] };
}

/** A duplicate of the promised ballot gets no answer. */
function refuse(state: Acceptor, dest: NodeId, ballot: number): AcceptorStep | undefined {
  const { self: source, promised } = state;
  if (ballot === promised) return undefined;
  return { state, effects: [send({ type: 'Refused', source, dest, promised })] };
}

export const acceptorProgram: Program<
  Acceptor,
  Message,
  AcceptorRecord,
  never,
  never,
  DecreeEffect
> = {
  start: restart,
  receive(state, message) {
    if (message.type === 'Prepare')
      return promise(state, message) ?? refuse(state, message.source, message.ballot);
    if (message.type === 'Accept')
      return accept(state, message) ?? refuse(state, message.source, message.proposal.ballot);
    return undefined;
  },
  compacted: (_, records) => records.slice(-1),
};
