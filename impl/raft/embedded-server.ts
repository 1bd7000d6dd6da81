/**
 * A Raft server inside another program, the host. The host proposes commands and asks for read
 * indexes through effects, and receives events: a command was applied, a read index is confirmed,
 * leadership began or ended. It has its own messages, timers and records beside Raft's. Raft sees
 * the host as an ordinary client with the server's name, so its specification covers this use.
 *
 * The host only sees the stable server (node.ts), so a crash takes back nothing that an event has
 * reported.
 */
import { json } from '../lib/validation/shape.ts';
import type { Effect, Envelope, NodeId, Program, Step, Time } from '../protocol.ts';
import { undeclaredTime } from '../protocol.ts';
import type { Opaque } from './command.ts';
import type { Message } from './message.ts';
import type { NamedStep } from './node/named-step.ts';
import { advance, type Input } from './node/node.ts';
import type { Node, NodeOptions } from './node/node-state.ts';
import { serverProgram, withTimers } from './node/server-program.ts';
import { type RaftOptions, serverOptions } from './options.ts';
import { entryAt, lastIndex, type Read, type Server, termAt } from './server.ts';
import type { StateMachine } from './state-machine.ts';

/**
 * Commands are JSON values. The optional parts are needed only if Raft's own clients (client.ts)
 * use the group too.
 */
export type EmbeddedMachine<State, Command, Output> = Pick<
  StateMachine<State, Command, Output>,
  'initial' | 'apply' | 'snapshot'
> &
  Partial<StateMachine<State, Command, Output>>;

/**
 * Effects that the host addresses to Raft. If `refused` does not follow, `applied` or `readIndex`
 * does, unless `stoppedLeading` comes first. After that a command may or may not be applied. A
 * command that is proposed twice is applied twice.
 */
export type RaftRequest<Command> =
  | { readonly kind: 'propose'; readonly command: Command }
  | { readonly kind: 'readIndex'; readonly id: number | string };

export type RaftEvent<State, Command, Output> =
  /**
   * On every replica, in log order, and again after a restart. `state` is the state just after this
   * command.
   */
  | {
      readonly type: 'applied';
      readonly index: number;
      readonly term: number;
      readonly command: Command;
      readonly output: Output;
      readonly state: State;
    }
  /** The leader's snapshot has replaced the state. The commands that it covers are not reported. */
  | { readonly type: 'restored'; readonly index: number }
  /**
   * An entry of this term is applied, so the state has every command that any earlier leader
   * committed.
   */
  | { readonly type: 'startedLeading'; readonly term: number }
  | { readonly type: 'stoppedLeading'; readonly term: number }
  /**
   * A quorum has confirmed the leader after the request, and `index` is applied: a read of the
   * state is now linearizable.
   */
  | { readonly type: 'readIndex'; readonly id: number | string; readonly index: number }
  /**
   * The server does not lead, is transferring leadership, or has no room in its log. The request
   * had no effect.
   */
  | { readonly type: 'refused'; readonly request: RaftRequest<Command> };

/**
 * What a host's handler sees beside its own state. Its events may lag behind: one input can apply
 * several commands.
 */
export interface Replica<State> {
  readonly self: NodeId;
  readonly state: State;
  /** The log index up to which `state` is applied. */
  readonly applied: number;
  /**
   * The term, from `startedLeading` until `stoppedLeading`; otherwise null. A deposed leader may
   * not know it yet.
   */
  readonly leadingTerm: number | null;
  /** The presumed leader, for redirects. */
  readonly leader: NodeId | null;
  readonly now: Time;
}

export type HostStep<Own, Command> = {
  readonly state: Own;
  readonly effects: readonly (Effect | RaftRequest<Command>)[];
};

type Handler<Own, State, Command, Argument> = (
  own: Own,
  argument: Argument,
  replica: Replica<State>,
) => HostStep<Own, Command> | undefined;

/** The host has no files, and no timer named `election`, `heartbeat` or `quorum`. */
export interface Host<Own, State, Command, Output, OwnMessage extends Envelope = Envelope> {
  /** The types of the host's messages. All others go to Raft. */
  readonly messageTypes: readonly OwnMessage['type'][];
  /**
   * `replica.state` is the last snapshot. Later commands are applied again once they are known to
   * be committed.
   */
  start(replica: Replica<State>, records: readonly Opaque[]): HostStep<Own, Command>;
  readonly receive: Handler<Own, State, Command, OwnMessage>;
  readonly onEvent: Handler<Own, State, Command, RaftEvent<State, Command, Output>>;
  readonly timeout?: Handler<Own, State, Command, string>;
  /** Gets all inputs but those of type `transfer`, which go to Raft (transfer.ts). */
  readonly input?: Handler<Own, State, Command, Opaque>;
}

export interface Hosted<Own> {
  readonly raft: Node;
  readonly host: Own;
}

export type EmbeddedOptions = Omit<RaftOptions, 'clients'> & Partial<Pick<RaftOptions, 'clients'>>;

export function propose<Command>(command: Command): RaftRequest<Command> {
  return { kind: 'propose', command };
}

export function readIndex(id: number | string): RaftRequest<never> {
  return { kind: 'readIndex', id };
}

/** Also for models: `replicaOf(state.raft)`. */
export function replicaOf<State>(node: Node, now: Time = undeclaredTime): Replica<State> {
  const { self, machine, applied, leader } = node.stable;
  return { self, state: machine.store, applied, leadingTerm: leadingTerm(node), leader, now };
}

function leadingTerm({ server, stable }: Node): number | null {
  const term = server.currentTerm;
  if (server.role !== 'Leader' || stable.role !== 'Leader') return null;
  return termAt(stable, stable.applied) === term ? term : null;
}

const raftTimers = ['election', 'heartbeat', 'quorum'];

/**
 * The program of one server of the group `options.servers`. A host that repeats a request whenever
 * it is refused never returns: it should wait for a timer. Throws RangeError if a size in `options`
 * is out of range.
 */
export function embeddedServer<Own, State, Command, Output, OwnMessage extends Envelope>(
  machine: EmbeddedMachine<State, Command, Output>,
  host: Host<Own, State, Command, Output, OwnMessage>,
  raftOptions: EmbeddedOptions,
): Program<Hosted<Own>, Envelope, Opaque, never, Opaque, Effect> {
  const options = serverOptions(withReadIndex(machine), { clients: [], ...raftOptions });
  const server = serverProgram(options);
  const settle = (state: Hosted<Own>, first: Outcome | undefined, now?: Time) =>
    first && settled({ options, onEvent: host.onEvent, now }, state, first);
  const toRaft = (state: Hosted<Own>, input: Input, now?: Time) =>
    settle(state, raftStep(options, state, input), now);
  const toHost = <Argument>(
    handler: Handler<Own, State, Command, Argument> | undefined,
    { state, argument, now }: { state: Hosted<Own>; argument: Argument; now: Time | undefined },
  ) => {
    const step = handler?.(state.host, argument, replicaOf(state.raft, now));
    return settle(state, step && hostOutcome(state, step), now);
  };
  return {
    start(self, records, files, now) {
      const raft = server.start(self, [], files);
      const own = host.start(replicaOf(raft.state, now), records);
      const state = { raft: raft.state, host: own.state };
      const first = { state, effects: [...raft.effects, ...own.effects], events: [] };
      return settle(state, first, now) as Step<Hosted<Own>>;
    },
    receive: (state, message, now) =>
      host.messageTypes.includes(message.type)
        ? toHost(host.receive, { state, argument: message as OwnMessage, now })
        : toRaft(state, { type: 'message', message: message as Message }, now),
    timeout(state, timer, now) {
      if (!raftTimers.includes(timer)) return toHost(host.timeout, { state, argument: timer, now });
      const taken = toRaft(state, { type: 'timer', timer }, now);
      // Raft sets a timer again that it cannot serve now.
      return taken ?? { state, effects: server.timeout?.(state.raft, timer)?.effects ?? [] };
    },
    synced: (state, tag, outcome, now) => toRaft(state, { type: 'synced', tag, outcome }, now),
    input: (state, input, now) =>
      input?.type === 'transfer'
        ? toRaft(state, input, now)
        : toHost(host.input, { state, argument: input, now }),
  };
}

/** The operation of a read that asks for nothing but its index. */
const isReadIndex = (operation: Opaque): boolean => operation?.readIndexId !== undefined;

function withReadIndex(machine: EmbeddedMachine<Opaque, Opaque, Opaque>): StateMachine {
  return {
    name: 'embedded',
    operations: json(),
    ...machine,
    isRead: (operation) => isReadIndex(operation) || (machine.isRead?.(operation) ?? false),
    read: (state, operation) => (isReadIndex(operation) ? null : machine.read?.(state, operation)),
  };
}

type AnyEvent = RaftEvent<Opaque, Opaque, Opaque>;

/** A step of either part, with the requests and events that are still to be handled. */
interface Outcome {
  readonly state: Hosted<Opaque>;
  readonly effects: HostStep<Opaque, Opaque>['effects'];
  readonly events: readonly AnyEvent[];
}

function hostOutcome({ raft }: Hosted<unknown>, step: HostStep<Opaque, Opaque>): Outcome {
  return { state: { raft, host: step.state }, effects: step.effects, events: [] };
}

interface Settling {
  readonly options: NodeOptions;
  readonly onEvent: Handler<Opaque, Opaque, Opaque, AnyEvent>;
  readonly now: Time | undefined;
}

/** Passes requests to Raft and events to the host, each in order, until there are no more. */
function settled<Own>(
  { options, onEvent, now }: Settling,
  before: Hosted<Own>,
  first: Outcome,
): Step<Hosted<Own>> {
  let state = before;
  const effects: Effect[] = [];
  const events: AnyEvent[] = [];
  const absorb = (outcome: Outcome): void => {
    state = outcome.state;
    for (const event of outcome.events) events.push(event);
    for (const effect of outcome.effects) {
      if (effect.kind !== 'propose' && effect.kind !== 'readIndex') effects.push(effect);
      else absorb(requested(options, state, effect));
    }
  };
  absorb(first);
  // The loop also visits the events that are pushed while it runs.
  for (const event of events) {
    const step = onEvent(state.host, event, replicaOf(state.raft, now));
    if (step !== undefined) absorb(hostOutcome(state, step));
  }
  return { state, effects };
}

/**
 * A command's request number is its log index, so the numbers of one server increase in every log,
 * also after a restart.
 */
function requested(
  options: NodeOptions,
  state: Hosted<unknown>,
  request: RaftRequest<Opaque>,
): Outcome {
  const refusal: Outcome = { state, effects: [], events: [{ type: 'refused', request }] };
  const { server } = state.raft;
  if (leadingTerm(state.raft) === null || server.transferee !== null) return refusal;
  const { self } = server;
  const index = lastIndex(server) + 1;
  const asked =
    request.kind === 'propose'
      ? { client: self, number: index, operation: request.command }
      : { client: self, number: server.round + 1, operation: { readIndexId: request.id } };
  const envelope = { type: 'ClientRequest', source: self, dest: self } as const;
  const message = { ...envelope, request: asked, opened: index };
  return raftStep(options, state, { type: 'message', message }) ?? refusal;
}

function raftStep(
  options: NodeOptions,
  { raft: before, host }: Hosted<unknown>,
  input: Input,
): Outcome | undefined {
  const taken = advance(options, before, input);
  if (taken === undefined) return undefined;
  const { self } = before.server;
  const effects = withTimers(options, before, taken).filter(
    (effect) => effect.kind !== 'send' || effect.message.dest !== self,
  );
  const was = leadingTerm(before);
  const is = leadingTerm(taken.node);
  const events: AnyEvent[] = [];
  if (was !== null && was !== is) events.push({ type: 'stoppedLeading', term: was });
  let previous = before.stable;
  for (const step of taken.released) {
    const event = eventOf(previous, step);
    previous = step.state;
    if (event !== undefined && (event.type !== 'readIndex' || (is !== null && was === is))) {
      events.push(event);
    }
  }
  if (is !== null && was !== is) events.push({ type: 'startedLeading', term: is });
  return { state: { raft: taken.node, host }, effects, events };
}

function eventOf(previous: Server, { action, state: server }: NamedStep): AnyEvent | undefined {
  const { applied: index, machine, self } = server;
  if (action?.[0] === 'AnswerRead') {
    const { request, index: at } = action[2] as Read;
    if (request.client !== self) return undefined;
    return { type: 'readIndex', id: request.operation.readIndexId, index: at };
  }
  if (index === previous.applied) return undefined;
  if (action?.[0] !== 'Apply') return { type: 'restored', index };
  const entry = entryAt(server, index);
  if (typeof entry?.command !== 'object' || !('operation' in entry.command)) return undefined;
  const session = machine.sessions.get(entry.command.client);
  // A client's command that is in the log twice was executed only the first time.
  if (session?.used !== index) return undefined;
  const { term, command } = entry;
  const output = session.answer;
  return { type: 'applied', index, term, command: command.operation, output, state: machine.store };
}
