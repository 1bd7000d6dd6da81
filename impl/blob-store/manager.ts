/**
 * The manager: the stream manager and the index as one state machine for Raft, and the Raft client
 * that other nodes embed.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { json, type Shape } from '../lib/validation/shape.ts';
import type { Effect, Envelope, NodeId, Outcome, Step } from '../protocol.ts';
import type { Message as RaftMessage } from '../raft/message.ts';
import { clientProgram, type Client as RaftClient } from '../raft/sessions/client.ts';
import { mapSnapshot, type StateMachine, type Store } from '../raft/state-machine.ts';
import { type Commit, commit, list, lookUp, remove } from './blob-index.ts';
import type { Config } from './limits.ts';
import type { Operation } from './message.ts';
import { allocate, type Change, pageFrom, withChange } from './stream-manager.ts';

export type Command =
  /**
   * `added` are the added nodes at the time of the request, so that the entry keeps its meaning
   * when more are added.
   */
  | {
      readonly type: 'allocate';
      readonly suspects: readonly NodeId[];
      readonly added?: readonly NodeId[];
    }
  | ({ readonly type: 'commit' } & Commit)
  | Exclude<Operation, { type: 'put' }>
  /** Applies the changes, and returns a page of extents. Without changes it is a read. */
  | { readonly type: 'scan'; readonly from: number; readonly changes: readonly Change[] };

export function managerMachine(config: Config): StateMachine<Store, Command, unknown> {
  const firstNodes = config.extentNodes.filter((node) => !config.addedNodes?.includes(node));
  const read = (store: Store, command: Command): unknown => {
    if (command.type === 'scan') return pageFrom(store, command.from, config.scanExtents);
    if (command.type === 'list') return list(store, command);
    return command.type === 'get' ? lookUp(store, command.key) : null;
  };
  return {
    name: 'blob-store',
    initial: new Map(),
    // Only the store's own nodes send commands.
    operations: json() as Shape<Command>,
    isRead: (command) =>
      command.type === 'scan'
        ? command.changes.length === 0
        : ['get', 'list'].includes(command.type),
    read,
    apply(store, command, { client: writer }) {
      if (command.type === 'allocate') {
        const extentNodes = [...firstNodes, ...(command.added ?? [])];
        return allocate(store, { ...command, writer }, { ...config, extentNodes });
      }
      if (command.type === 'commit') return commit(store, command);
      if (command.type === 'delete') return { state: remove(store, command.key), output: null };
      const state = command.type === 'scan' ? command.changes.reduce(withChange, store) : store;
      return { state, output: read(state, command) };
    },
    snapshot: mapSnapshot(),
  };
}

export interface Caller {
  readonly manager: RaftClient;
}

export interface ManagerClient<State extends Caller> {
  start(self: NodeId, records: readonly BlockTaken[]): RaftClient;
  /** The caller must have no command open. */
  ask(state: State, command: Command): Step<State>;
  receive(state: State, message: Envelope): Step<State> | undefined;
  /** For the timer `retry`. */
  timeout(state: State): Step<State> | undefined;
}

/** Raft's client, whose outcomes go to `answered` instead of ending an operation of the node. */
export function managerClient<State extends Caller>(
  config: Config,
  answered: (state: State, command: Command, outcome: Outcome) => Step<State>,
): ManagerClient<State> {
  const { managers: servers, attemptsMax } = config;
  const program = clientProgram({ servers, attemptsMax, stateMachine: managerMachine(config) });
  const lifted = (before: State, step: Step<RaftClient> | undefined): Step<State> | undefined => {
    if (step === undefined) return undefined;
    const state = { ...before, manager: step.state };
    const outcome = step.effects.find((effect) => effect.kind === 'complete')?.outcome;
    const effects: readonly Effect[] = step.effects.filter(({ kind }) => kind !== 'complete');
    if (outcome === undefined) return { state, effects };
    const next = answered(state, before.manager.open?.operation, outcome);
    return { state: next.state, effects: [...effects, ...next.effects] };
  };
  return {
    start: (self, records) => program.start(self, records, new Map()).state,
    ask: (state, command) => lifted(state, program.call?.(state.manager, command)) as Step<State>,
    receive: (state, message) =>
      lifted(state, program.receive(state.manager, message as RaftMessage)),
    timeout: (state) => lifted(state, program.timeout?.(state.manager, 'retry')),
  };
}
