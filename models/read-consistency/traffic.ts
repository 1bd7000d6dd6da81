/**
 * The terms, votes and replies of a run, derived from its messages. No crash undoes a message, so
 * the further mappings read them here.
 */

import { type MappingContext, type NodeId, stutter, type World } from 'lockstep/model';
import type { ServerMessage } from '../../impl/raft/message.ts';
import type { Level, Message, ReadReply } from '../../impl/read-consistency/message.ts';
import type { Replica } from '../../impl/read-consistency/promises.ts';
import { cached } from '../lib/cached.ts';
import { environmentStutters } from '../lib/environment-stutters.ts';
import { foldSent } from '../lib/fold-sent.ts';

type AnyMessage = Message | ServerMessage;

interface Traffic {
  /** The latest term in which each replica has sent a message. */
  readonly terms: ReadonlyMap<NodeId, number>;
  /** The latest term in which each replica has asked for votes or granted one. */
  readonly votes: ReadonlyMap<NodeId, number>;
  /** By `term leader follower`, the last round that the follower has confirmed. */
  readonly rounds: ReadonlyMap<string, number>;
  /** By `client number`. */
  readonly levels: ReadonlyMap<string, Level>;
  /** The number of distinct replies at each level. */
  readonly replies: Readonly<Partial<Record<Level, number>>>;
}

const silence: Traffic = {
  terms: new Map(),
  votes: new Map(),
  rounds: new Map(),
  levels: new Map(),
  replies: {},
};

/** A mapping with hidden variables needs a rule for every type of event that occurs. */
export const unseenEvents = {
  call: stutter,
  ...environmentStutters,
  jump: stutter,
} as const;

export const trafficOf = cached(foldSent(silence, withMessage));

function withMessage(traffic: Traffic, message: AnyMessage): Traffic {
  const { terms, votes, rounds, levels, replies } = traffic;
  const { source, dest } = message;
  if (message.type === 'Read')
    return {
      ...traffic,
      levels: new Map(levels).set(`${source} ${message.number}`, message.level),
    };
  if (message.type === 'Value') {
    const level = levels.get(`${dest} ${message.number}`) as Level;
    return { ...traffic, replies: { ...replies, [level]: (replies[level] ?? 0) + 1 } };
  }
  return {
    ...traffic,
    terms: raised(terms, source, termOf(message)),
    votes: raised(votes, source, voteOf(message)),
    rounds:
      message.type === 'AppendEntriesResponse'
        ? raised(rounds, `${message.term} ${dest} ${source}`, message.round)
        : rounds,
  };
}

function raised(
  map: ReadonlyMap<string, number>,
  key: string,
  value: number,
): ReadonlyMap<string, number> {
  return value > (map.get(key) ?? 0) ? new Map(map).set(key, value) : map;
}

/** The sender's term, if the message can vote for a leader or confirm one; otherwise 0. */
export function termOf(message: AnyMessage): number {
  return message.type === 'AppendEntriesResponse' ? message.term : voteOf(message);
}

function voteOf(message: AnyMessage): number {
  if (message.type === 'RequestVoteRequest') return message.term;
  return message.type === 'RequestVoteResponse' && message.voteGranted ? message.term : 0;
}

/** The messages that the step sends for the first time. */
export function newMessages({ before, after }: MappingContext): readonly AnyMessage[] {
  return (after.network.everSent as readonly AnyMessage[]).slice(before.network.everSent.length);
}

/** The step's new replies to reads of this level. */
export function newReplies(step: MappingContext, level: Level): readonly ReadReply[] {
  const { levels } = trafficOf(step.after);
  return newMessages(step).filter(
    (message): message is ReadReply =>
      message.type === 'Value' && levels.get(`${message.dest} ${message.number}`) === level,
  );
}

/** Raft's round for the read index request with this id, while that is pending. */
export function roundOf(replica: Replica | undefined, id: number | undefined): number | undefined {
  const reads = [...(replica?.raft.server.reads ?? []), ...(replica?.raft.stable.reads ?? [])];
  return reads.find(({ request }) => request.operation.readIndexId === id)?.round;
}

/** The id of the read index request for which the read of this reply has waited. */
export function requestOf(replica: Replica | undefined, reply: ReadReply): number | undefined {
  const reads = replica?.host.reads ?? [];
  return reads.find(({ source, number }) => source === reply.dest && number === reply.number)
    ?.round;
}

/**
 * Whether the reply covers the leader's answer to a request that the replica sent after the
 * client's read.
 */
export function hasOwnIndex({ network }: World, reply: ReadReply): boolean {
  const all = network.everSent as readonly AnyMessage[];
  const asked = ({ dest, number }: ReadReply) =>
    all.findIndex((one) => one.type === 'Read' && one.source === dest && one.number === number);
  const answers = all.filter((one) => one.type === 'Value').filter(({ at }) => at <= reply.at);
  return answers.some((one) => one.dest === reply.source && asked(one) > asked(reply));
}
