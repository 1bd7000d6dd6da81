/**
 * Maps worlds of impl/read-consistency to ReadConsistency.tla. What is committed is read from
 * Raft's messages, and not from any replica.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  openOperation,
  type RecordedOperation,
  type World,
} from 'lockstep/model';
import type { Command } from '../../impl/raft/command.ts';
import { applied, type Machine } from '../../impl/raft/sessions/machine.ts';
import type { Client } from '../../impl/read-consistency/client.ts';
import type { Message, Operation, Output } from '../../impl/read-consistency/message.ts';
import { revisionOf } from '../../impl/read-consistency/store.ts';
import { mapOf } from '../lib/collections.ts';
import { committedCommands } from '../lib/raft-group.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { replayedOptions, replicasOf } from './scopes.ts';
import { settings } from './settings.ts';
import { replicaIn } from './workload.ts';

const spec = defineSignature({
  module: 'ReadConsistency',
  variables: ['writes', 'revision', 'applied', 'latest', 'token', 'open', 'floor', 'replies'],
  actions: {
    Commit: [],
    Apply: ['r', 'n'],
    Reply: ['c', 'r'],
    Invoke: ['c', 'kind'],
    Return: ['c', 'n'],
    GiveUp: ['c'],
    Forget: ['c'],
    Crash: ['r'],
  },
});
type Action = ActionOf<typeof spec>;
const { sent } = messageReaders<Message>();

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const ofClients = (pick: (client: NodeId) => unknown) => mapOf(world.protocol.clients, pick);
    return {
      writes: world.history.filter((entry) => kindOf(world, entry) === 'write').length,
      revision: committedRevision(world),
      applied: mapOf(replicasOf(world), (node) => appliedAt(world, node)),
      latest: seenBefore(world, Number.POSITIVE_INFINITY),
      token: ofClients((client) => clientOf(world, client)?.seen ?? 0),
      open: ofClients((client) => kindOf(world, openOperation(world, client))),
      floor: ofClients((client) => seenBefore(world, openOperation(world, client)?.invoke ?? 0)),
      replies: ofClients((client) => repliesTo(world, client)),
    };
  },
  actions: {
    deliver: actionsOf,
    timer: actionsOf,
    sync: actionsOf,
    input: actionsOf,
    restart: actionsOf,
    call: ({ node, after }) => ['Invoke', node, kindOf(after, after.history.at(-1))],
    crash: ({ node, after }) => [after.protocol.clients.includes(node) ? 'Forget' : 'Crash', node],
  },
});

function actionsOf(step: MappingContext): readonly Action[] {
  const { node, before, after } = step;
  const outcome = outcomeIn(step);
  if (outcome?.type === 'ok') return [['Return', node, (outcome.output as Output).at]];
  if (outcome !== undefined) return [['GiveUp', node]];
  if (after.protocol.clients.includes(node)) return [];
  const length = committedRevision(after) - committedRevision(before);
  const actions = Array.from({ length }, (): Action => ['Commit']);
  const replies = sent(step, 'Value').filter((reply) => isAwaited(before, reply));
  const revision = appliedAt(after, node) || replies[0]?.at;
  if (revision !== undefined && revision !== appliedAt(before, node))
    actions.push(['Apply', node, revision]);
  return [...actions, ...replies.map(({ dest }): Action => ['Reply', dest, node])];
}

function kindOf(world: World, entry: RecordedOperation | undefined): string {
  if (entry === undefined) return 'none';
  const operation = entry.operation as Operation;
  if (operation.type === 'put') return 'write';
  if (operation.level === 'lease') return settings.of(world)?.leaseTicks === 0 ? 'strong' : 'any';
  return operation.level === 'bounded' ? 'any' : operation.level;
}

function appliedAt(world: World, node: NodeId): number {
  const replica = replicaIn(world, node);
  return replica === undefined ? 0 : revisionOf(replica.raft.stable.machine.store);
}

const revisions = new WeakMap<readonly Command[], number>();

/** Counts the committed writes that Raft's sessions let through. */
function committedRevision(world: World): number {
  const commands = committedCommands(world, replicasOf(world).length);
  const known = revisions.get(commands);
  if (known !== undefined) return known;
  const { sessionsMax } = settings.of(world) ?? replayedOptions;
  const apply = (count: number) => ({ state: count + 1, output: null });
  const { store } = commands.reduce<Machine<number>>(
    (machine, command, offset) =>
      applied(machine, command, { index: offset + 1, sessionsMax, apply }),
    { store: 1, sessions: new Map(), ended: 0 },
  );
  revisions.set(commands, store);
  return store;
}

/** The highest revision of the operations that had ended at this point of the history. */
function seenBefore({ history }: World, point: number): number {
  let seen = 0;
  for (const { outcome, return: end = point } of history)
    if (outcome?.type === 'ok' && end < point) seen = Math.max(seen, (outcome.output as Output).at);
  return seen;
}

function clientOf({ nodes }: World, client: NodeId): Client | undefined {
  return nodes.get(client)?.state as Client | undefined;
}

function isAwaited(world: World, { dest, number }: { dest: NodeId; number: number }): boolean {
  const client = clientOf(world, dest);
  return client?.open !== undefined && client.number === number;
}

function repliesTo(world: World, client: NodeId): ReadonlySet<number> {
  const replies = new Set<number>();
  if (clientOf(world, client)?.open === undefined) return replies;
  for (const message of world.network.everSent as readonly Message[])
    if (message.type === 'Value' && message.dest === client && isAwaited(world, message))
      replies.add(message.at);
  return replies;
}
