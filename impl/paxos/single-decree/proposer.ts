/**
 * The proposer of single-decree Paxos, which is also a learner. A call proposes a value and returns
 * the chosen one, which may be another proposer's. A ballot that times out is followed by a higher
 * one. Backoff with jitter ends a duel between proposers.
 */
import { type Backoff, jitteredTicks } from '../../lib/client/backoff.ts';
import { completeOperation } from '../../lib/client/complete.ts';
import { withEntry } from '../../lib/collections/sorted-map.ts';
import { persist, send, setTimer } from '../../lib/effects.ts';
import { isMajority } from '../../lib/quorum.ts';
import type { NodeId, Program, Step } from '../../protocol.ts';
import type { DecreeEffect, Message, MessageOf, Proposal, ProposerRecord } from './message.ts';

export interface Propose {
  readonly type: 'propose';
  readonly value: string;
}

export interface ProposerSetting {
  readonly acceptors: readonly NodeId[];
  readonly proposers: readonly NodeId[];
  readonly attemptsMax: number;
  readonly backoff: Backoff;
}

export interface Proposer {
  readonly self: NodeId;
  readonly setting: ProposerSetting;
  /** The highest ballot that this proposer has begun or seen. */
  readonly highest: number;
  readonly open: Attempt | undefined;
}

interface Attempt {
  /** The caller's value. */
  readonly value: string;
  readonly ballot: number;
  /** The number of earlier ballots of this call. */
  readonly retries: number;
  readonly phase: 'preparing' | 'accepting';
  /** The acceptors that have answered in this phase, with the proposal that each has accepted. */
  readonly replies: ReadonlyMap<NodeId, Proposal | null>;
}

type ProposerStep = Step<Proposer, DecreeEffect>;

/** Phase 1a, with the proposer's lowest ballot above all that it knows.
 *  @spec Paxos!Prepare */
export function prepare(state: Proposer, value: string, retries: number): ProposerStep {
  const { self: source, setting, highest } = state;
  const { proposers, acceptors, backoff } = setting;
  const own = highest - (highest % proposers.length) + proposers.indexOf(source) + 1;
  const ballot = own > highest ? own : own + proposers.length;
  const open: Attempt = { value, ballot, retries, phase: 'preparing', replies: new Map() };
  return {
    state: { ...state, highest: ballot, open },
    effects: [
      persist({ ballot }),
      ...acceptors.map((dest) => send({ type: 'Prepare', source, dest, ballot })),
      setTimer('retry', jitteredTicks(backoff, retries, `${ballot}`)),
    ],
  };
}

/** Phase 2a: the value of the highest reported ballot, or the caller's if no acceptor reports one.
 *  @spec Paxos!Propose */
export function propose(state: Proposer, open: Attempt): ProposerStep | undefined {
  if (!hasQuorum(state, open)) return undefined;
  const { self: source, setting } = state;
  const safe = safeValues(open.replies);
  const proposal = { ballot: open.ballot, value: safe === 'any' ? open.value : safe[0] };
  return {
    state: { ...state, open: { ...open, phase: 'accepting', replies: new Map() } },
    effects: setting.acceptors.map((dest) => send({ type: 'Accept', source, dest, proposal })),
  };
}

function hasQuorum(state: Proposer, open: Attempt): boolean {
  return isMajority(open.replies.size, state.setting.acceptors.length);
}

/** A reported value may have been chosen, so only the one with the highest ballot is safe. */
function safeValues(promises: Attempt['replies']): 'any' | readonly [string] {
  let last: Proposal | undefined;
  for (const reported of promises.values())
    if (reported !== null && reported.ballot > (last?.ballot ?? 0)) last = reported;
  return last === undefined ? 'any' : [last.value];
}

/** Only replies to the current phase of the current ballot count. */
function countReply(
  state: Proposer,
  message: MessageOf<'Promise' | 'Accepted'>,
): ProposerStep | undefined {
  const isPromise = message.type === 'Promise';
  const ballot = isPromise ? message.ballot : message.proposal.ballot;
  if (state.open?.ballot !== ballot) return undefined;
  if (isPromise !== (state.open.phase === 'preparing')) return undefined;
  const reported = isPromise ? message.last : message.proposal;
  const open = { ...state.open, replies: withEntry(state.open.replies, message.source, reported) };
  const waiting = { state: { ...state, open }, effects: [] };
  if (isPromise) return propose(state, open) ?? waiting;
  if (!hasQuorum(state, open)) return waiting;
  return completeOperation(state, { type: 'ok', output: message.proposal.value });
}

function retry(state: Proposer): ProposerStep | undefined {
  const { open, setting } = state;
  if (open !== undefined && open.retries + 1 < setting.attemptsMax)
    return prepare(state, open.value, open.retries + 1);
  return completeOperation(state, { type: 'info', reason: 'no ballot has reached a majority' });
}

export function proposerProgram(
  setting: ProposerSetting,
): Program<Proposer, Message, ProposerRecord, Propose, never, DecreeEffect> {
  return {
    start: (self, records) => ({
      state: { self, setting, highest: records.at(-1)?.ballot ?? 0, open: undefined },
      effects: [],
    }),
    call: (state, { value }) => prepare(state, value, 0),
    receive(state, message) {
      if (message.type === 'Promise' || message.type === 'Accepted')
        return countReply(state, message);
      if (message.type !== 'Refused' || message.promised <= state.highest) return undefined;
      return { state: { ...state, highest: message.promised }, effects: [] };
    },
    timeout: retry,
    compacted: (_, records) => records.slice(-1),
  };
}
