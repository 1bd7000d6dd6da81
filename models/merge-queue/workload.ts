/** The workload of random histories, and what must hold when a run has settled. */
import {
  call,
  callsOf,
  type Event,
  type FinishedRun,
  freeClients,
  giveUpAfter,
  idleTimer,
  input,
  lastOperation,
  nodeNames,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Queue } from '../../impl/merge-queue/builds.ts';
import { type Operation, queueNode } from '../../impl/merge-queue/message.ts';
import type { Runner } from '../../impl/merge-queue/runner.ts';
import { commitsSeen } from './condition.ts';
import { mainOf, queueOf } from './mapping.ts';
import { type Patch, patches, patchNames } from './project.ts';
import { settingOf } from './settings.ts';

export const flake = (runner: string, run: number, passes: boolean): Event =>
  input(runner, { type: 'flake', run, passes });

const at = <T>(items: readonly T[], index: number): T => items[index % items.length] as T;

/**
 * The next step of each pull request on its way to main. The closest to the queue come last, so
 * that batches form.
 */
function progress(world: World, queue: Queue, client: string): readonly Operation[] {
  const { pulls: names, pullsMax } = settingOf(world);
  const queued = new Set(queue.batches.flat().map(({ pull }) => pull));
  const waiting = [...queue.pulls].filter(([name]) => !queued.has(name));
  const edits = (offset: number) => patches[at(patchNames, world.time + offset)];
  const fresh = names.find((name) => !queue.pulls.has(name));
  const submits: readonly Operation[] =
    fresh === undefined || queue.pulls.size >= pullsMax
      ? []
      : [0, 3].map((offset) => ({ type: 'submit', pull: fresh, edits: edits(offset) }));
  const reviews = waiting.flatMap(([pull, { approved, revision, author }]): Operation[] =>
    approved !== revision && author !== client ? [{ type: 'approve', pull, revision }] : [],
  );
  const enqueues = waiting.flatMap(([pull, { approved, revision, failure }]): Operation[] => {
    if (approved !== revision) return [];
    if (failure === null) return [{ type: 'enqueue', pull }];
    const types = ['status', 'enqueue', 'close'] as const;
    return [...types.map((type) => ({ type, pull })), { type: 'submit', pull, edits: edits(1) }];
  });
  if (queued.size > 0 && enqueues.length > 0) return enqueues;
  return reviews.length + submits.length > 0 ? [...reviews, ...submits] : enqueues;
}

/** Any operation, also one that is refused. */
function other(world: World, queue: Queue): readonly Operation[] {
  const { time } = world;
  const queued = queue.batches.flat().map(({ pull }) => pull as string);
  const pull = at([...queued, ...queued, ...settingOf(world).pulls], time >> 1);
  const { revision = 1 } = queue.pulls.get(pull) ?? {};
  const edits = patches[at<Patch>(patchNames, time)];
  const all: readonly Operation[] = [
    { type: 'push', edits },
    { type: 'cancel', pull },
    { type: 'approve', pull, revision },
    { type: 'submit', pull, edits },
    { type: 'revoke', pull },
    { type: 'status', pull },
    { type: 'push', edits: patches.docs },
    { type: 'enqueue', pull },
    { type: 'approve', pull, revision: Math.max(1, revision + (time % 2 === 0 ? 1 : -1)) },
    { type: 'close', pull },
    { type: 'log', after: time % 4 },
  ];
  return [at(all, time), at(all, time + 4)];
}

function flakes(world: World): readonly Event[] {
  const { runners, passesMin, flakyRun } = settingOf(world);
  const runner = at(nodeNames('ci', runners), world.time);
  const state = world.nodes.get(runner)?.state as Runner | undefined;
  if (world.time % 7 !== 0 || state?.flake !== null) return [];
  const falsePasses = passesMin > 1 ? [flake(runner, flakyRun, true)] : [];
  return [flake(runner, 1 + (world.time % 2), false), ...falsePasses];
}

/** A client's last call reads main, and so does every twelfth. */
export function workload(callsMax: number): (world: World) => readonly Event[] {
  return (world) => {
    const queue = queueOf(world);
    const free = freeClients(world, callsMax);
    const calls = free.flatMap((client) => {
      const count = callsOf(world, client) + 1;
      if (count === callsMax || count % 12 === 0)
        return [call(client, { type: 'log', after: commitsSeen(world).length })];
      // A second push makes a late duplicate of the first one stale.
      const again = lastOperation(world.history, client)?.operation as Operation | undefined;
      if (again?.type === 'push' && count % 2 === 0)
        return [call(client, { type: 'push', edits: patches.fix })];
      const next = progress(world, queue, client);
      const isMixed = next.length === 0 || queue.isLanding || world.time % 4 === 0;
      return [...next, ...(isMixed ? other(world, queue) : [])].map((one) => call(client, one));
    });
    return [...calls, ...(free.length > 0 ? flakes(world) : []), ...giveUpAfter(world, 60)];
  };
}

export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const { batches, head } = queueOf(world);
  if (batches.length > 0) return `${batches.length} batches stay in the queue`;
  const unseen = mainOf(world).slice(head.height);
  if (unseen.some(({ changes }) => changes[0]?.pull !== null)) return 'a merge was never dequeued';
  return world.nodes.get(queueNode)?.timers.size === 0 ? idleTimer(run) : 'the queue never rests';
}
