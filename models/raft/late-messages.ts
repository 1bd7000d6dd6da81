/**
 * Message handlers against the rules of the paper's figure 2. A history has few late or unusual messages. So each delivered
 * message stands for its neighbours too, which are given to the handler in the same state.
 */
import { sameData, stepProperty } from 'lockstep/model';
import { heldLength } from '../../impl/raft/chunks.ts';
import { handlePreVoteRequest, handleRequestVoteRequest } from '../../impl/raft/election.ts';
import type { AppendEntriesRequest, RequestVoteRequest } from '../../impl/raft/message.ts';
import type { Node } from '../../impl/raft/node-state.ts';
import {
  handleAppendEntriesRequest,
  handleAppendEntriesResponse,
} from '../../impl/raft/replication.ts';
import { lastIndex, lastTerm, type Server, termAt } from '../../impl/raft/server.ts';
import { receiveChunk } from '../../impl/raft/snapshots.ts';
import { cached } from '../lib/cached.ts';
import { leads, type MessageOf, received, sent } from './steps.ts';

const around = (value: number): readonly number[] => [value - 1, value, value + 1];

function firstProblem<M>(messages: readonly M[], isRight: (message: M) => boolean): true | string {
  const wrong = messages.find((message) => !isRight(message));
  return wrong === undefined || `it mishandles ${JSON.stringify(wrong)}`;
}

/** The requests that end at the last three indexes up to the end of this one, which the follower has just accepted. */
function earlierRequests(server: Server, message: AppendEntriesRequest) {
  const end = message.prevLogIndex + message.entries.length;
  return around(end - 1)
    .flatMap((last) => [last - 1, last].map((previous) => [previous, last] as const))
    .filter(([previous]) => previous >= server.snapshot.index)
    .map(([previous, last]) => ({
      ...message,
      prevLogIndex: previous,
      prevLogTerm: termAt(server, previous),
      entries: server.log.slice(previous - server.snapshot.index, last - server.snapshot.index),
      leaderCommit: lastIndex(server),
    }));
}

function appendsNothing(server: Server, message: AppendEntriesRequest): boolean {
  const step = handleAppendEntriesRequest(server, { message });
  const last = message.prevLogIndex + message.entries.length;
  return (
    step !== undefined &&
    sameData(step.state.log, server.log) &&
    step.state.votedFor === server.votedFor &&
    step.state.commitIndex === Math.max(server.commitIndex, last) &&
    sent(step, 'AppendEntriesResponse')[0]?.matchIndex === last
  );
}

function candidates(server: Server, source: string): readonly RequestVoteRequest[] {
  return around(server.currentTerm).flatMap((term) =>
    around(lastTerm(server)).flatMap((lastLogTerm) =>
      around(lastIndex(server)).map((lastLogIndex) => ({
        type: 'RequestVoteRequest' as const,
        source,
        dest: server.self,
        term,
        lastLogTerm,
        lastLogIndex,
      })),
    ),
  );
}

function votesByTheRules(server: Server, message: RequestVoteRequest): boolean {
  const { term, source, lastLogTerm, lastLogIndex } = message;
  const lead = lastLogTerm - lastTerm(server) || lastLogIndex - lastIndex(server);
  const isPreVoted = lead >= 0 && term > server.currentTerm && server.leader === null;
  const isFree = term === server.currentTerm && (server.votedFor ?? source) === source;
  const vote = handleRequestVoteRequest(server, { message });
  const preVote = handlePreVoteRequest(server, { message: { ...message, type: 'PreVoteRequest' } });
  const isGranted = (step: typeof vote) =>
    step !== undefined &&
    sent(step, 'RequestVoteResponse', 'PreVoteResponse')[0]?.voteGranted === true;
  return (
    isGranted(preVote) === isPreVoted && isGranted(vote) === (isPreVoted || (isFree && lead >= 0))
  );
}

/** Cached, because most requests for votes leave the server as it is. */
const checkVotes = cached((server: Server) =>
  firstProblem(
    server.servers
      .filter((name) => name !== server.self)
      .flatMap((name) => candidates(server, name)),
    (message) => votesByTheRules(server, message),
  ),
);

type Response = MessageOf<'AppendEntriesResponse'>;

/** An acknowledgement of an earlier term, an earlier one of this term, and an earlier refusal. */
function lateResponses(
  { currentTerm: term, round }: Server,
  message: Response,
): readonly Response[] {
  const old = {
    ...message,
    term,
    round: 0,
    prevLogIndex: 0,
    matchIndex: 0,
    hintIndex: 0,
    hintTerm: 0,
  };
  return [
    { ...old, success: true, term: term - 1, matchIndex: message.matchIndex + 1, round },
    { ...old, success: true },
    { ...old, success: false },
  ];
}

function changesNoCount(server: Server, message: Response): boolean {
  const { matchIndex, nextIndex, reads } =
    handleAppendEntriesResponse(server, { message })?.state ?? server;
  const matched = server.matchIndex[message.source] ?? 0;
  return (
    (matchIndex[message.source] ?? 0) === matched &&
    (nextIndex[message.source] as number) > matched &&
    sameData(reads, server.reads)
  );
}

/** The peer, in the leader's term, refuses a request that the leader sent in an earlier term and in the same round. */
function confirmsNothing(leader: Server, peer: string): boolean {
  const { self: source, currentTerm, round } = leader;
  const empty = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
  const old = { ...empty, source, dest: peer, term: currentTerm - 1, round };
  const follower: Server = { ...leader, self: peer, role: 'Follower' };
  const step = handleAppendEntriesRequest(follower, {
    message: { type: 'AppendEntriesRequest', ...old },
  });
  const refusals = step === undefined ? [] : sent(step, 'AppendEntriesResponse');
  return refusals.every((refusal) => changesNoCount(leader, refusal));
}

function answersChunk(server: Server, message: MessageOf<'SnapshotChunk'>): boolean {
  const step = receiveChunk(server, message);
  const [answer] = step === undefined ? [] : sent(step, 'SnapshotChunkResponse');
  const isStale = message.term < server.currentTerm;
  return (
    answer?.term === Math.max(message.term, server.currentTerm) &&
    (step?.state === server) === isStale
  );
}

/** Chunks of an older and a newer snapshot, at the start and at the offset that the follower has reached. */
function otherChunks({ receiving }: Server, message: MessageOf<'SnapshotChunk'>) {
  if (receiving === null) return [];
  return [receiving.index - 1, receiving.index + 1].flatMap((lastIncludedIndex) =>
    [0, heldLength(receiving)].map((offset) => ({ ...message, lastIncludedIndex, offset })),
  );
}

function startsAnew(server: Server, message: MessageOf<'SnapshotChunk'>): boolean {
  const { offset, bytes, pairs = [] } = message;
  const receiving = receiveChunk(server, message)?.state.receiving;
  return !!receiving && heldLength(receiving) === (offset === 0 ? bytes.length + pairs.length : 0);
}

export const lateMessages = [
  stepProperty<Node>(
    'a chunk of another snapshot starts a new transfer',
    (step) =>
      received(step, 'SnapshotChunk') !== undefined &&
      step.after.server.receiving !== step.before.server.receiving,
    (step) => {
      const { server } = step.after;
      const message = received(step, 'SnapshotChunk') as MessageOf<'SnapshotChunk'>;
      return firstProblem(otherChunks(server, message), (chunk) => startsAnew(server, chunk));
    },
  ),
  stepProperty<Node>(
    'a follower answers a chunk of any term, and ignores the data of an earlier term',
    (step) => received(step, 'SnapshotChunk') !== undefined && !leads(step.after),
    (step) => {
      const { server } = step.after;
      const message = received(step, 'SnapshotChunk') as MessageOf<'SnapshotChunk'>;
      const chunks = around(server.currentTerm).map((term) => ({ ...message, term }));
      return firstProblem(chunks, (chunk) => answersChunk(server, chunk));
    },
  ),
  stepProperty<Node>(
    'a late AppendEntries keeps the log, and commits only as far as it reaches',
    (step) => {
      const message = received(step, 'AppendEntriesRequest');
      if (message === undefined || step.after.server.log === step.before.server.log) return false;
      return message.term === step.after.server.currentTerm;
    },
    (step) => {
      const { server } = step.after;
      const message = received(step, 'AppendEntriesRequest') as AppendEntriesRequest;
      return firstProblem(earlierRequests(server, message), (late) => appendsNothing(server, late));
    },
  ),
  stepProperty<Node>(
    'a vote or pre-vote depends on the term, the earlier vote, the lease and the log',
    (step) => received(step, 'PreVoteRequest', 'RequestVoteRequest') !== undefined,
    ({ after }) => checkVotes(after.server),
  ),
  stepProperty<Node>(
    'a late response neither moves matchIndex nor confirms a read',
    (step) => leads(step.after) && received(step, 'AppendEntriesResponse') !== undefined,
    (step) => {
      const { server } = step.after;
      const message = received(step, 'AppendEntriesResponse') as Response;
      return firstProblem(lateResponses(server, message), (late) => changesNoCount(server, late));
    },
  ),
  stepProperty<Node>(
    'the refusal of a request from an earlier term confirms no read',
    ({ before, after }) => leads(after) && after.server.reads.length > before.server.reads.length,
    ({ node, after: { server } }) =>
      firstProblem(
        server.servers.filter((name) => name !== node),
        (peer) => confirmsNothing(server, peer),
      ),
  ),
];
