/**
 * History variables. The specification remembers every leader's log and commit index, which servers forget in snapshots,
 * truncations and crashes. So in the simulator each server also persists these facts as records, which it never reads.
 *
 * The specification sees a step when it is durable (impl/raft/node/node.ts). A leader's snapshot is durable one sync before the
 * step that installs it is released, so that step counts early.
 */
import type { Effect, Program, Protocol, Step } from 'lockstep/model';
import type { Configuration, Entry } from '../../impl/raft/command.ts';
import type { NamedStep } from '../../impl/raft/node/named-step.ts';
import { advance, type Input } from '../../impl/raft/node/node.ts';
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
function installing({ waiting: [first], stable, candidates }: Node): NamedStep | undefined {
  const isNew = first !== undefined && first.state.snapshot.index > stable.applied;
  return isNew && candidates.older.index === first.state.snapshot.index ? first : undefined;
}

/** The server without the steps that a crash would undo. */
export function durableServer(node: Node): Server {
  return installing(node)?.state ?? node.stable;
}

/** A step that has become durable, and the server before it. */
export interface DurableStep extends NamedStep {
  readonly from: Server;
}

export function durableSteps(
  options: NodeOptions,
  node: Node,
  input: Input,
): readonly DurableStep[] {
  const taken = advance(options, node, input);
  if (taken === undefined) return [];
  const [counted, early] = [installing(node), installing(taken.node)];
  const steps = [...taken.released, ...(early ? [early] : [])].filter((step) => step !== counted);
  return steps.map((step, at) => ({ ...step, from: steps[at - 1]?.state ?? durableServer(node) }));
}

function factsOf({ from, state }: DurableStep): readonly Fact[] {
  const { currentTerm: term, snapshot, commitIndex } = state;
  if (snapshot.index > from.applied) return [{ type: 'installed', term, index: snapshot.index }];
  if (state.role !== 'Leader') return [];
  if (commitIndex > from.commitIndex) return [{ type: 'committed', term, index: commitIndex }];
  return lastIndex(state) === lastIndex(from) ? [] : [appended(state, lastIndex(state))];
}

function appended(server: Server, index: number): Fact {
  const { term, configuration = null } = entryAt(server, index) as Entry;
  return { type: 'appended', term, index, previousTerm: termAt(server, index - 1), configuration };
}

/** A start makes all entries that it has read durable, also those that their leader had not synced. */
function recovered(before: Node, { checkpoint, server }: Node): readonly Fact[] {
  if (before.checkpoint?.why !== 'start' || checkpoint?.why === 'start') return [];
  return server.log.map((_, offset) => appended(server, server.snapshot.index + offset + 1));
}

/** Only syncs and messages can make an entry durable or committed. */
export function withHistory(protocol: Protocol, options: NodeOptions): Protocol {
  const server: Program<Node> = protocol.program(options.servers[0] as string);
  const recorded = (node: Node, input: Input, step: Step<Node> | undefined) => {
    if (step === undefined) return undefined;
    const facts =
      durableServer(step.state) === durableServer(node)
        ? recovered(node, step.state)
        : durableSteps(options, node, input).flatMap(factsOf);
    const records = facts.map((record): Effect => ({ kind: 'persist', record }));
    return { ...step, effects: [...records, ...step.effects] };
  };
  const recording: Program<Node> = {
    ...server,
    receive: (node, message) =>
      recorded(node, { type: 'message', message } as Input, server.receive(node, message)),
    synced: (node, tag, outcome) =>
      recorded(node, { type: 'synced', tag, outcome }, server.synced?.(node, tag, outcome)),
  };
  return {
    ...protocol,
    program: (node) => (options.servers.includes(node) ? recording : protocol.program(node)),
  };
}
