/**
 * The mapping to specs/merge-queue/MergeQueue.tla. Main is read from the repository's disk, and so
 * is a queue that is down.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeWorld,
  stutter,
  type World,
} from 'lockstep/model';
import type { Queue } from '../../impl/merge-queue/builds.ts';
import type { Commit } from '../../impl/merge-queue/commit.ts';
import { type Batch, type Entry, restored } from '../../impl/merge-queue/journal.ts';
import { type Message, queueNode, repositoryNode } from '../../impl/merge-queue/message.ts';
import type { RepositoryRecord } from '../../impl/merge-queue/repository.ts';
import { recordsIn } from '../lib/step-io.ts';
import { patchOf } from './project.ts';
import { backlogOf, settingOf } from './settings.ts';

const spec = defineSignature({
  module: 'MergeQueue',
  variables: ['main', 'known', 'pulls', 'serial', 'queue', 'landing', 'builds', 'up', 'crashes'],
  actions: {
    Submit: ['p', 'patch'],
    Approve: ['p'],
    Revoke: ['p'],
    Enqueue: ['p'],
    Cancel: ['p'],
    Close: ['p'],
    Report: ['i', 'run', 'passed'],
    Land: [],
    Bisect: [],
    Eject: [],
    FetchCommit: [],
    Push: [],
    DirectPush: ['patch'],
    Crash: [],
    Restart: [],
  },
});

type Action = ActionOf<typeof spec>;

export function mainOf(world: World): readonly Commit[] {
  const records = (world.nodes.get(repositoryNode)?.records ?? []) as readonly RepositoryRecord[];
  return records.flatMap((record) => (record.type === 'commit' ? [record.commit] : []));
}

export function queueOf(world: World): Queue {
  const { state, records = [] } = world.nodes.get(queueNode) ?? {};
  if (state !== undefined) return state as Queue;
  const entries = [...backlogOf(settingOf(world)), ...(records as Entry[])];
  return { ...restored(new Map(), entries), candidates: [] };
}

/** The history whose tree a build tests: the commits, on top of main below the first of them. */
export function stacked(world: World, commits: readonly Commit[]): readonly Commit[] {
  return [...mainOf(world).slice(0, (commits[0]?.height ?? 1) - 1), ...commits];
}

const numberOf = (world: World, pull: string | null): number =>
  pull === null ? 0 : settingOf(world).pulls.indexOf(pull) + 1;

/**
 * Most steps change neither the queue nor main, and the harness converts an object that it has seen
 * only once.
 */
const batches = new WeakMap<Batch, unknown>();
const states = new WeakMap<object, readonly [main: unknown, ReturnType<typeof stateOf>]>();

function stateOf(world: World) {
  const queue = queueOf(world);
  const batchOf = (batch: Batch): unknown => {
    const known =
      batches.get(batch) ??
      batch.map(({ pull, revision, ticket, edits }) => ({
        pull: numberOf(world, pull),
        revision,
        ticket,
        patch: patchOf(edits),
      }));
    batches.set(batch, known);
    return known;
  };
  const { candidates } = queue;
  const main = mainOf(world).map(({ changes }) => batchOf(changes));
  const base = main.slice(0, (candidates[0]?.commit.height ?? 1) - 1);
  const stack = candidates.map(({ commit }) => batchOf(commit.changes));
  return {
    main,
    known: queue.head.height,
    pulls: settingOf(world).pulls.map((name) => {
      const { revision = 0, approved = 0, edits } = queue.pulls.get(name) ?? {};
      return { revision, approved, patch: edits === undefined ? 'none' : patchOf(edits) };
    }),
    serial: queue.serial,
    queue: queue.batches.map(batchOf),
    landing: queue.isLanding,
    builds: candidates.map(({ passes, failures }, index) => ({
      history: [...base, ...stack.slice(0, index + 1)],
      passes,
      failures: failures.length,
    })),
  };
}

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const node = world.nodes.get(queueNode) as NodeWorld;
    const key = node.state ?? node;
    const records = world.nodes.get(repositoryNode)?.records;
    const [main, known] = states.get(key) ?? [];
    const state = known !== undefined && main === records ? known : stateOf(world);
    states.set(key, [records, state]);
    return { ...state, up: node.up, crashes: node.crashes };
  },
  actions: {
    deliver: (context) => handled(context, context.event.message as Message),
    // In the exhaustive scopes, requests and results are inputs.
    input: (context) => handled(context, context.event.input as Message),
    call: stutter,
    timer: stutter,
    crash: ({ node }) => (node === queueNode ? ['Crash'] : stutter),
    restart: ({ node }) => (node === queueNode ? ['Restart'] : stutter),
  },
});

/**
 * The actions whose records became durable. The arguments of a command are taken from its request.
 */
function handled({ node, effects, before }: MappingContext, message: Message): readonly Action[] {
  const records = recordsIn(effects);
  if (node === repositoryNode) {
    if (!(records as RepositoryRecord[]).some(({ type }) => type === 'commit')) return [];
    const isDirect = message.type === 'Request' && message.operation.type === 'push';
    return [isDirect ? ['DirectPush', patchOf(message.operation.edits)] : ['Push']];
  }
  if (node !== queueNode) return [];
  const actions = (records as Entry[]).flatMap((entry) => actionsOf(before, entry, message));
  if (message.type !== 'Result') return actions;
  const index = queueOf(before).candidates.findIndex(({ commit }) => commit.id === message.id);
  return [['Report', index + 1, message.run, message.failure === null], ...actions];
}

const ofEntry = { land: 'Land', bisect: 'Bisect', eject: 'Eject', fetch: 'FetchCommit' } as const;
const ofCommand = {
  approve: 'Approve',
  revoke: 'Revoke',
  enqueue: 'Enqueue',
  cancel: 'Cancel',
  close: 'Close',
} as const;

function actionsOf(world: World, entry: Entry, message: Message): readonly Action[] {
  if (entry.type === 'snapshot') return [];
  if (entry.type !== 'request') return [[ofEntry[entry.type]]];
  if (entry.command === null || message.type !== 'Request') return [];
  const { operation } = message;
  if (operation.type === 'status' || !('pull' in operation)) return [];
  const p = numberOf(world, operation.pull);
  if (operation.type === 'submit') return [['Submit', p, patchOf(operation.edits)]];
  return [[ofCommand[operation.type], p]];
}
