/**
 * Raft as in figure 2 of the paper (Ongaro and Ousterhout 2014), and nothing else. Each action of
 * specs/raft/TextbookRaft.tla is a function here. It takes a server's state, and returns the next
 * state with a list of effects, or undefined if the action is not enabled. The module's
 * `m \in messages` is the call of `receive`.
 *
 * The state machine is a text to which each command appends. A client calls a server directly, and
 * gets the whole text as its answer.
 */
import { complete, persist, send, setTimer } from '../lib/effects.ts';
import { isMajority } from '../lib/quorum.ts';
import { andThen, forEachItem } from '../lib/steps.ts';
import type { Effect, NodeId, Program, Protocol, Step } from '../protocol.ts';

export interface Entry {
  readonly term: number;
  readonly command: string;
}

/** The state that survives a crash. */
interface Durable {
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  /** The paper counts from 1, so the entry at index `i` is `log[i - 1]`. */
  readonly log: readonly Entry[];
}

export interface Server extends Durable {
  readonly self: NodeId;
  readonly servers: readonly NodeId[];
  readonly role: 'Follower' | 'Candidate' | 'Leader';
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly votes: ReadonlySet<NodeId>;
  readonly nextIndex: ReadonlyMap<NodeId, number>;
  readonly matchIndex: ReadonlyMap<NodeId, number>;
  /** The state machine. */
  readonly text: string;
  /** The entry for which the client waits. A server has one client, with one call at a time. */
  readonly awaited: number | null;
}

interface Header<Type> {
  readonly type: Type;
  readonly source: NodeId;
  readonly dest: NodeId;
  readonly term: number;
}

interface RequestVote extends Header<'RequestVote'> {
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

interface RequestVoteReply extends Header<'RequestVoteReply'> {
  readonly voteGranted: boolean;
}

interface AppendEntries extends Header<'AppendEntries'> {
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

interface AppendEntriesReply extends Header<'AppendEntriesReply'> {
  readonly success: boolean;
  readonly matchIndex: number;
}

export type Message = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply;

export interface Append {
  readonly type: 'append';
  readonly command: string;
}

type Next = Step<Server> | undefined;
/**
 * A server's state, messages, records and calls. It has no other input, and may have any effect.
 */
type Handlers = Program<Server, Message, Durable, Append, never, Effect>;

const heartbeatTicks = 10;

// Terms (section 5.1)

/** A later term means that this server is out of date. A leader that steps down cannot tell
 *  whether its successor will commit the client's entry or replace it, so the outcome is unknown
 *  (`info`).
 *  @spec TextbookRaft!UpdateTerm */
export function updateTerm(server: Server, { term }: Message): Next {
  if (term <= server.currentTerm) return undefined;
  const state: Server = { ...server, currentTerm: term, votedFor: null, role: 'Follower' };
  const effects: Effect[] = [save(state)];
  if (server.role === 'Leader') effects.push(resetElectionTimer(state));
  if (server.awaited !== null) effects.push(complete({ type: 'info', reason: 'a new leader' }));
  return { state: { ...state, awaited: null }, effects };
}

// Leader election (section 5.2)

/** The election timer has fired. If the votes split, it fires again.
 *  @spec TextbookRaft!StartElection */
export function startElection(server: Server): Next {
  if (server.role === 'Leader') return undefined;
  const state: Server = {
    ...server,
    currentTerm: server.currentTerm + 1,
    votedFor: server.self,
    role: 'Candidate',
    votes: new Set([server.self]),
  };
  const lastLogIndex = state.log.length;
  const lastLogTerm = termAt(state, lastLogIndex);
  const requests = peersOf(state).map((peer) =>
    send({ ...header('RequestVote', state, peer), lastLogIndex, lastLogTerm }),
  );
  return { state, effects: [save(state), ...requests, resetElectionTimer(state)] };
}

/** The election restriction: the later last term wins, and then the longer log. */
function isUpToDate(server: Server, { lastLogIndex, lastLogTerm }: RequestVote): boolean {
  const ownLastTerm = termAt(server, server.log.length);
  if (lastLogTerm !== ownLastTerm) return lastLogTerm > ownLastTerm;
  return lastLogIndex >= server.log.length;
}

/** The vote is on disk before the reply leaves, or a crash would let the server vote again.
 *  @spec TextbookRaft!HandleRequestVote */
export function handleRequestVote(server: Server, request: RequestVote): Next {
  if (request.term > server.currentTerm) return undefined;
  const candidate = request.source;
  const isVoteFree = server.votedFor === null || server.votedFor === candidate;
  const voteGranted =
    request.term === server.currentTerm && isVoteFree && isUpToDate(server, request);
  const reply = send({ ...header('RequestVoteReply', server, candidate), voteGranted });
  if (!voteGranted) return { state: server, effects: [reply] };
  const state = { ...server, votedFor: candidate };
  return { state, effects: [save(state), reply, resetElectionTimer(state)] };
}

/** Votes are a set, so a duplicated reply counts once.
 *  @spec TextbookRaft!CountVote */
export function countVote(server: Server, reply: RequestVoteReply): Next {
  if (reply.term !== server.currentTerm) return undefined;
  if (server.role !== 'Candidate') return undefined;
  if (!reply.voteGranted) return undefined;
  return { state: { ...server, votes: new Set([...server.votes, reply.source]) }, effects: [] };
}

/** The first heartbeat leaves at once, before another server starts an election.
 *  @spec TextbookRaft!BecomeLeader */
export function becomeLeader(server: Server): Next {
  if (server.role !== 'Candidate') return undefined;
  if (!isMajority(server.votes.size, server.servers.length)) return undefined;
  const nextIndex = perServer(server.servers, server.log.length + 1);
  const matchIndex = perServer(server.servers, 0);
  return {
    state: { ...server, role: 'Leader', nextIndex, matchIndex },
    effects: [setTimer('heartbeat', 0)],
  };
}

// Log replication (section 5.3)

/** Restarting the heartbeat timer at 0 sends the entry at once. `apply` answers the client later.
 *  @spec TextbookRaft!ClientRequest */
export function clientRequest(server: Server, { command }: Append): Next {
  if (server.role !== 'Leader') return undefined;
  const log = [...server.log, { term: server.currentTerm, command }];
  const state = { ...server, log, awaited: log.length };
  return { state, effects: [save(state), setTimer('heartbeat', 0)] };
}

/** One message serves as heartbeat, as replication and as retransmission: until a reply moves
 *  `nextIndex`, the same entries are sent again.
 *  @spec TextbookRaft!AppendEntries */
export function appendEntries(server: Server, peer: NodeId, entriesPerMessage: number): Next {
  if (server.role !== 'Leader') return undefined;
  const prevLogIndex = server.nextIndex.get(peer)! - 1;
  const request: AppendEntries = {
    ...header('AppendEntries', server, peer),
    prevLogIndex,
    prevLogTerm: termAt(server, prevLogIndex),
    entries: server.log.slice(prevLogIndex, prevLogIndex + entriesPerMessage),
    leaderCommit: server.commitIndex,
  };
  return { state: server, effects: [send(request)] };
}

/** @spec TextbookRaft!RejectOldLeader */
export function rejectOldLeader(server: Server, request: AppendEntries): Next {
  if (request.term >= server.currentTerm) return undefined;
  return { state: server, effects: [replyTo(server, request, false)] };
}

/** Even a request that fails the consistency check shows that the leader is alive.
 *  @spec TextbookRaft!HandleAppendEntries */
export function handleAppendEntries(server: Server, request: AppendEntries): Next {
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  if (request.term !== server.currentTerm) return undefined;
  const follower: Server = { ...server, role: 'Follower' };
  const timer = resetElectionTimer(server);
  const isConsistent = hasEntry(server, prevLogIndex, prevLogTerm);
  if (!isConsistent) return { state: follower, effects: [replyTo(server, request, false), timer] };

  // A late request must not shorten the log: later entries may have been acknowledged since.
  const hasAllEntries = entries.every(({ term }, n) =>
    hasEntry(server, prevLogIndex + n + 1, term),
  );
  const log = hasAllEntries ? server.log : [...server.log.slice(0, prevLogIndex), ...entries];
  // Beyond `last`, this log may still differ from the leader's.
  const last = prevLogIndex + entries.length;
  const commitIndex = Math.max(server.commitIndex, Math.min(leaderCommit, last));
  const state = { ...follower, log, commitIndex };
  return { state, effects: [save(state), replyTo(server, request, true), timer] };
}

/** A failure reports index 0, so it leaves `matchIndex` alone. The next heartbeat then starts one
 *  entry earlier.
 *  @spec TextbookRaft!HandleAppendEntriesReply */
export function handleAppendEntriesReply(server: Server, reply: AppendEntriesReply): Next {
  if (reply.term !== server.currentTerm) return undefined;
  if (server.role !== 'Leader') return undefined;
  const peer = reply.source;
  const match = Math.max(server.matchIndex.get(peer)!, reply.matchIndex);
  const next = reply.success ? match + 1 : Math.max(server.nextIndex.get(peer)! - 1, match + 1);
  const matchIndex = new Map(server.matchIndex).set(peer, match);
  const nextIndex = new Map(server.nextIndex).set(peer, next);
  return { state: { ...server, matchIndex, nextIndex }, effects: [] };
}

// Committing and applying (sections 5.3 and 5.4.2)

/** An entry of an earlier term can be replaced even on a majority (figure 8). It is committed only
 *  together with a later entry of the leader's own term.
 *  @spec TextbookRaft!AdvanceCommitIndex */
export function advanceCommitIndex(server: Server, index: number): Next {
  if (server.role !== 'Leader') return undefined;
  if (index <= server.commitIndex) return undefined;
  const copies = 1 + peersOf(server).filter((peer) => server.matchIndex.get(peer)! >= index).length;
  const isOnMajority = isMajority(copies, server.servers.length);
  const isOfCurrentTerm = termAt(server, index) === server.currentTerm;
  if (!isOnMajority || !isOfCurrentTerm) return undefined;
  return { state: { ...server, commitIndex: index }, effects: [] };
}

/** @spec TextbookRaft!Apply */
export function apply(server: Server): Next {
  if (server.lastApplied >= server.commitIndex) return undefined;
  const lastApplied = server.lastApplied + 1;
  const text = server.text + server.log[lastApplied - 1]!.command;
  const state = { ...server, lastApplied, text };
  if (lastApplied !== server.awaited) return { state, effects: [] };
  return { state: { ...state, awaited: null }, effects: [complete({ type: 'ok', output: text })] };
}

// Crashes

/** The server starts from what it saved last. A leader will tell it again what is committed.
 *  @spec TextbookRaft!Restart */
export function restart(self: NodeId, servers: readonly NodeId[], saved?: Durable): Step<Server> {
  const state: Server = {
    self,
    servers,
    currentTerm: saved?.currentTerm ?? 0,
    votedFor: saved?.votedFor ?? null,
    log: saved?.log ?? [],
    role: 'Follower',
    commitIndex: 0,
    lastApplied: 0,
    votes: new Set(),
    nextIndex: perServer(servers, 1),
    matchIndex: perServer(servers, 0),
    text: '',
    awaited: null,
  };
  return { state, effects: [resetElectionTimer(state)] };
}

// When each action is taken. `andThen(step, action)` continues a step with a further action, if
// that is enabled; without a first step it is undefined. `forEachItem` does so for each item of a
// list.

/** The module lets a leader stop at any index `last`. The code sends up to `entriesPerMessage`. */
export function textbookRaft(
  servers: readonly NodeId[],
  entriesPerMessage = 2,
): Protocol<Handlers> {
  const program: Handlers = {
    start: (self, records) => restart(self, servers, records.at(-1)),
    call: (server, operation) =>
      andThen(clientRequest(server, operation), commitAndApply) ?? {
        state: server,
        effects: [complete({ type: 'fail', reason: 'not the leader' })],
      },
    timeout: (server, timer) =>
      timer === 'election'
        ? andThen(startElection(server), becomeLeader)
        : heartbeat(server, entriesPerMessage),
    receive(server, message) {
      const updated = updateTerm(server, message);
      if (updated === undefined) return handle(server, message);
      return andThen(updated, (state) => handle(state, message));
    },
  };
  return { name: 'textbook-raft', nodes: servers, clients: servers, program: () => program };
}

function handle(server: Server, message: Message): Next {
  switch (message.type) {
    case 'RequestVote':
      return handleRequestVote(server, message);
    case 'RequestVoteReply':
      return andThen(countVote(server, message), becomeLeader);
    case 'AppendEntries':
      return (
        rejectOldLeader(server, message) ?? andThen(handleAppendEntries(server, message), applyAll)
      );
    case 'AppendEntriesReply':
      return andThen(handleAppendEntriesReply(server, message), commitAndApply);
  }
}

function heartbeat(server: Server, entriesPerMessage: number): Next {
  if (server.role !== 'Leader') return undefined;
  const again: Step<Server> = { state: server, effects: [setTimer('heartbeat', heartbeatTicks)] };
  return forEachItem(again, peersOf(server), (state, peer) =>
    appendEntries(state, peer, entriesPerMessage),
  );
}

/** Tries the newest entry first, because committing it commits all before it. */
function commitAndApply(server: Server): Next {
  const newestFirst = server.log.map((_, offset) => offset + 1).reverse();
  return andThen(
    forEachItem({ state: server, effects: [] }, newestFirst, advanceCommitIndex),
    applyAll,
  );
}

/** Repeats `apply` until it is no longer enabled. */
function applyAll(server: Server): Next {
  return andThen(apply(server), applyAll);
}

// Helpers

/** Index 0 stands for the empty beginning, which all logs share. */
function termAt({ log }: Server, index: number): number {
  return log[index - 1]?.term ?? 0;
}

function hasEntry(server: Server, index: number, term: number): boolean {
  return index <= server.log.length && termAt(server, index) === term;
}

function peersOf({ self, servers }: Server): readonly NodeId[] {
  return servers.filter((server) => server !== self);
}

function perServer(servers: readonly NodeId[], index: number): ReadonlyMap<NodeId, number> {
  return new Map(servers.map((server) => [server, index]));
}

function header<const Type>(type: Type, server: Server, dest: NodeId): Header<Type> {
  return { type, source: server.self, dest, term: server.currentTerm };
}

function replyTo(server: Server, request: AppendEntries, success: boolean): Effect {
  const matchIndex = success ? request.prevLogIndex + request.entries.length : 0;
  return send({ ...header('AppendEntriesReply', server, request.source), success, matchIndex });
}

/** Effects run in order, so a message after this one leaves only when the disk has the state. */
function save({ currentTerm, votedFor, log }: Server): Effect {
  return persist({ currentTerm, votedFor, log });
}

/** The timeouts differ, so that votes rarely split. The paper draws them at random. */
function resetElectionTimer({ self, servers }: Server): Effect {
  return setTimer('election', (3 + servers.indexOf(self)) * heartbeatTicks);
}
