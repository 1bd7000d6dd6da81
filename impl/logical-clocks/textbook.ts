/**
 * Lamport clocks and vector clocks as the textbook has them. Each action of TextbookClocks.tla is a
 * function of the same name, and each variable is a field.
 */
import { complete, send as transmit } from '../lib/effects.ts';
import type {
  Effect,
  Envelope,
  NamedValues,
  NodeId,
  Program,
  Protocol,
  Step,
} from '../protocol.ts';

export interface Stamps {
  readonly time: number;
  readonly vector: NamedValues<number>;
}

/** The process and the number of the event that sent a message, or null if none was received. */
type Cause = readonly [NodeId, number] | null;

export interface Process extends Stamps {
  readonly self: NodeId;
  /** No clock depends on the events. They are kept to be compared with the specification. */
  readonly events: readonly (Stamps & { readonly cause: Cause })[];
}

interface Note extends Envelope, Stamps {
  readonly number: number;
}

/** A call causes one event, and returns its stamps. */
export type Operation = { readonly type: 'local' } | { readonly type: 'send'; readonly to: NodeId };

/** @spec TextbookClocks!Tick */
function tick(state: Process, from: Stamps, cause: Cause): Process {
  const time = from.time + 1;
  const vector = { ...from.vector, [state.self]: from.vector[state.self]! + 1 };
  return { ...state, time, vector, events: [...state.events, { time, vector, cause }] };
}

/** @spec TextbookClocks!Local */
function local(state: Process): Step<Process> {
  return { state: tick(state, state, null), effects: [] };
}

/** @spec TextbookClocks!Send */
function send(before: Process, dest: NodeId): Step<Process> {
  const state = tick(before, before, null);
  const { self: source, time, vector, events } = state;
  const note: Note = { type: 'Note', source, dest, time, vector, number: events.length };
  return { state, effects: [transmit(note)] };
}

/** @spec TextbookClocks!Receive */
function receive(state: Process, note: Note): Step<Process> {
  const time = Math.max(state.time, note.time);
  const vector = Object.fromEntries(
    Object.entries(state.vector).map(([name, count]) => [
      name,
      Math.max(count, note.vector[name]!),
    ]),
  );
  return { state: tick(state, { time, vector }, [note.source, note.number]), effects: [] };
}

function call(before: Process, operation: Operation): Step<Process> {
  const { state, effects } = operation.type === 'send' ? send(before, operation.to) : local(before);
  const output: Stamps = { time: state.time, vector: state.vector };
  return { state, effects: [...effects, complete({ type: 'ok', output })] };
}

export function textbookClocks(processes: readonly NodeId[]): Protocol {
  const vector = Object.fromEntries(processes.map((name) => [name, 0]));
  const program: Program<Process, Note, never, Operation, never, Effect> = {
    start: (self) => ({ state: { self, time: 0, vector, events: [] }, effects: [] }),
    receive,
    call,
  };
  return {
    name: 'logical-clocks/textbook',
    nodes: processes,
    clients: processes,
    program: () => program,
  };
}
