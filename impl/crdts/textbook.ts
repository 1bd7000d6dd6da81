/**
 * State-based CRDTs: specs/crdts/TextbookCrdt.tla as code. Each replica of a document edits its own
 * copy, sends its whole state to the others from time to time, and merges what it receives. The
 * title is a last-writer-wins register, and the number of edits is a grow-only counter.
 */
import { protocolOf } from '../lib/define-protocol.ts';
import { complete, persist, send, setTimer } from '../lib/effects.ts';
import type { Envelope, NodeId, Program, Protocol, Step } from '../protocol.ts';

const broadcastTicks = 10;

// The grow-only counter (G-Counter)

/**
 * One entry for each replica. One number would not do: if two replicas go from 0 to 1, no merge can
 * tell that from one increment that has arrived twice.
 */
type Counter = Readonly<Record<NodeId, number>>;

function zero(replicas: readonly NodeId[]): Counter {
  return Object.fromEntries(replicas.map((replica) => [replica, 0]));
}

function total(counter: Counter): number {
  return Object.values(counter).reduce((sum, count) => sum + count, 0);
}

function incremented(counter: Counter, replica: NodeId): Counter {
  return { ...counter, [replica]: (counter[replica] ?? 0) + 1 };
}

/** Only its owner raises an entry, so the larger of two copies is the newer one. */
function mergedCounters(a: Counter, b: Counter): Counter {
  return Object.fromEntries(
    Object.entries(a).map(([replica, count]) => [replica, Math.max(count, b[replica] ?? 0)]),
  );
}

// The last-writer-wins (LWW) register

/** A value with its timestamp: a Lamport time, and the writer. */
interface Register {
  readonly value: string | null;
  readonly time: number;
  readonly writer: NodeId | null;
}

const blank: Register = { value: null, time: 0, writer: null };

/**
 * A write is later than the one that it replaces. With the time of a wall clock that is behind, it
 * would lose against the value that it was meant to replace.
 */
function written(register: Register, writer: NodeId, value: string): Register {
  return { value, time: register.time + 1, writer };
}

/** Concurrent writes can have the same time. The writer's name breaks the tie alike everywhere. */
function isLater(a: Register, b: Register): boolean {
  if (a.time !== b.time) return a.time > b.time;
  return (a.writer ?? '') > (b.writer ?? '');
}

function mergedRegisters(a: Register, b: Register): Register {
  return isLater(b, a) ? b : a;
}

// A replica. This part is the same for every state-based CRDT.

/** A record of CRDTs is a CRDT again: it is merged field by field. */
export interface Document {
  readonly edits: Counter;
  readonly title: Register;
}

interface Replica extends Document {
  readonly self: NodeId;
  readonly peers: readonly NodeId[];
}

interface State extends Envelope, Document {
  readonly type: 'State';
}

export type Operation =
  | { readonly type: 'edit'; readonly value: string }
  | { readonly type: 'read' };

/**
 * An update waits for no other replica, so it also succeeds during a partition.
 * @spec TextbookCrdt!Edit
 */
function edit(replica: Replica, value: string): Step<Replica> {
  const document: Document = {
    edits: incremented(replica.edits, replica.self),
    title: written(replica.title, replica.self, value),
  };
  // A replica that forgot an edit in a crash would give the same count and time to another one.
  return {
    state: { ...replica, ...document },
    effects: [persist(document), complete({ type: 'ok', output: null })],
  };
}

/** A read is local too, and may therefore miss edits that other replicas have acknowledged. */
function read(replica: Replica): Step<Replica> {
  const output = { title: replica.title.value, edits: total(replica.edits) };
  return { state: replica, effects: [complete({ type: 'ok', output })] };
}

/**
 * The whole state is sent, so a later message makes up for a lost one, and none is acknowledged.
 * @spec TextbookCrdt!Broadcast
 */
function broadcast(replica: Replica): Step<Replica> {
  const { self, peers, edits, title } = replica;
  const sends = peers.map((dest) =>
    send<State>({ type: 'State', source: self, dest, edits, title }),
  );
  return { state: replica, effects: [...sends, setTimer('broadcast', broadcastTicks)] };
}

/**
 * A merge is commutative, associative and idempotent, so the order of messages does not matter, and
 * an old one or a duplicate does no harm.
 * @spec TextbookCrdt!Merge
 */
function merge(replica: Replica, received: State): Step<Replica> {
  const document: Document = {
    edits: mergedCounters(replica.edits, received.edits),
    title: mergedRegisters(replica.title, received.title),
  };
  return { state: { ...replica, ...document }, effects: [persist(document)] };
}

type ReplicaProgram = Program<Replica, Envelope, unknown, Operation>;

function replicaProgram(replicas: readonly NodeId[]): ReplicaProgram {
  return {
    start(self, records: readonly Document[]) {
      const document = records.at(-1) ?? { edits: zero(replicas), title: blank };
      const peers = replicas.filter((replica) => replica !== self);
      return {
        state: { self, peers, ...document },
        effects: [setTimer('broadcast', broadcastTicks)],
      };
    },
    call: (replica, operation: Operation) =>
      operation.type === 'edit' ? edit(replica, operation.value) : read(replica),
    receive: merge,
    timeout: broadcast,
  };
}

/** The replicas of one document. Each of them takes calls. */
export function textbookCrdt(replicas: readonly NodeId[]): Protocol<ReplicaProgram> {
  const program = replicaProgram(replicas);
  const programs = new Map(replicas.map((replica) => [replica, program]));
  return protocolOf('crdts/textbook', programs, replicas);
}
