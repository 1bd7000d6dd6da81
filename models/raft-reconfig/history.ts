/**
 * History variables. The specification remembers every leader's log and commit index, which servers
 * forget in snapshots, truncations and crashes. So in the simulator each server also persists these
 * facts as records, which it never reads.
 *
 * The specification sees a step when it is durable (impl/raft/node/node.ts). A leader's snapshot is
 * durable one sync before the step that installs it is released, so that step counts early.
 */
import type { Effect, Program, Protocol, Step } from 'lockstep/model';
import type { Configuration, Entry } from '../../impl/raft/command.ts';
import type { Node, NodeOptions } from '../../impl/raft/node/node-state.ts';
import { entryAt, lastIndex, type Server, termAt } from '../../impl/raft/server.ts';

export type Fact = { readonly term: number; readonly index: number } & (
  | {
      readonly type: 'appended';
      readonly previousTerm: number;
      readonly configuration: Configuration | null;
    }
  | { readonly type: 'committed' | 'installed' }
);

/** The step that has installed a snapshot and still waits for the log. */
export function installing({
  waiting: [first],
  stable,
  candidates,
}: Node): Node['waiting'][number] | undefined {
  const isNew = first !== undefined && first.state.snapshot.index > stable.applied;
  return isNew && candidates.older.index === first.state.snapshot.index ? first : undefined;
}

/** The server without the steps that a crash would undo. */
export function durableServer(node: Node): Server {
  return installing(node)?.state ?? node.stable;
}

/** The indexes of the entries that a leader has appended between two of its states. */
export function newIndexes(from: Server, to: Server): readonly number[] {
  const last = lastIndex(from);
  return Array.from({ length: lastIndex(to) - last }, (_, offset) => last + offset + 1);
}

function durableFacts(was: Node, is: Node): readonly Fact[] {
  if (was.mode !== 'running') return recovered(was, is);
  const released = was.waiting.filter((step) => !is.waiting.includes(step));
  const states = [...released.map(({ state }) => state), durableServer(is)];
  return states.flatMap((state, at) => factsOf(states[at - 1] ?? durableServer(was), state));
}

function factsOf(from: Server, state: Server): readonly Fact[] {
  const { currentTerm: term, snapshot, commitIndex } = state;
  if (snapshot.index > from.applied) return [{ type: 'installed', term, index: snapshot.index }];
  if (state.role !== 'Leader') return [];
  const facts = newIndexes(from, state).map((index) => appended(state, index));
  if (commitIndex > from.commitIndex) facts.push({ type: 'committed', term, index: commitIndex });
  return facts;
}

function appended(server: Server, index: number): Fact {
  const { term, configuration = null } = entryAt(server, index) as Entry;
  return { type: 'appended', term, index, previousTerm: termAt(server, index - 1), configuration };
}

/**
 * A start makes all entries that it has read durable, also those that their leader had not synced.
 */
function recovered(before: Node, { checkpoint, server }: Node): readonly Fact[] {
  if (before.checkpoint?.why !== 'start' || checkpoint?.why === 'start') return [];
  return server.log.map((_, offset) => appended(server, server.snapshot.index + offset + 1));
}

/** Only syncs and messages can make an entry durable or committed. */
export function withHistory(protocol: Protocol, options: NodeOptions): Protocol {
  const server: Program<Node> = protocol.program(options.servers[0] as string);
  const recorded = (node: Node, step: Step<Node> | undefined) => {
    if (step === undefined) return undefined;
    const facts = durableFacts(node, step.state);
    const records = facts.map((record): Effect => ({ kind: 'persist', record }));
    return { ...step, effects: [...records, ...step.effects] };
  };
  const recording: Program<Node> = {
    ...server,
    receive: (node, message) => recorded(node, server.receive(node, message)),
    synced: (node, tag, outcome) => recorded(node, server.synced?.(node, tag, outcome)),
  };
  return {
    ...protocol,
    program: (node) => (options.servers.includes(node) ? recording : protocol.program(node)),
  };
}
