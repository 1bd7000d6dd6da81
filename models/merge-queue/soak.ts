/**
 * The soak: each developer has three pull requests, and reviews the other's. The queue must keep
 * moving while a runner is down.
 */
import {
  defineSoak,
  type Envelope,
  nodeNames,
  type SoakClientView,
  type SoakView,
  withSetup,
} from 'lockstep/model';
import type { Queue } from '../../impl/merge-queue/builds.ts';
import { mergeQueue } from '../../impl/merge-queue/merge-queue.ts';
import {
  type Message,
  type Operation,
  queueNode,
  repositoryNode,
} from '../../impl/merge-queue/message.ts';
import type { Repository } from '../../impl/merge-queue/repository.ts';
import { commitsSeen } from './condition.ts';
import { patches } from './project.ts';
import { clusterOf, fixed, type Setting } from './settings.ts';
import { flake } from './workload.ts';

const roundTripTicks = 2;

/** A run is slower than a command, so the queue fills and batches form. */
const runTicks = 5;
const timing = {
  buildTicks: 6,
  pollTicks: 9,
  retryTicks: 8,
  pullsMax: 6,
  pageMax: 256,
  timeoutsMax: 20,
};

function load({
  client,
  state,
  sequence,
  random,
  calls,
}: SoakClientView<Setting>): Operation | undefined {
  const queue = state<Queue>(queueNode);
  const repository = state<Repository>(repositoryNode);
  if (queue === undefined || repository === undefined)
    return { type: 'status', pull: `${client}1` };
  const rewrite = (path: string) => [
    { path, from: repository.files.get(path) ?? null, to: `${sequence}` },
  ];
  for (const [pull, { author, approved, revision }] of queue.pulls)
    if (author !== client && approved !== revision) return { type: 'approve', pull, revision };
  for (const pull of nodeNames(client, 3)) {
    const open = queue.pulls.get(pull);
    if (open === undefined) {
      if (calls % 16 === 15) return { type: 'push', edits: rewrite(`${client}.md`) };
      return { type: 'submit', pull, edits: random.chance(0.2) ? patches.broken : rewrite(pull) };
    }
    if (open.failure !== null) return { type: 'close', pull };
    const isQueued = queue.batches.flat().some((change) => change.pull === pull);
    if (!isQueued && open.approved === open.revision) return { type: 'enqueue', pull };
  }
  return random.chance(0.2) ? { type: 'status', pull: `${client}1` } : undefined;
}

function hangs(envelope: Envelope): boolean {
  const message = envelope as Message;
  if (message.type !== 'Build') return false;
  return message.commits.some(({ changes }) => changes.some(({ pull }) => pull === 'alice1'));
}

const runsMax = ({ passesMin, failuresMin }: Setting): number => passesMin + failuresMin - 1;

/** The first change is alone after this many builds, and a direct push may cost one more. */
const buildsMax = ({ batchMax }: Setting): number => Math.ceil(Math.log2(batchMax)) + 2;

/** The first change of the queue, and since when it has been first while the queue could work. */
interface Memory {
  ticket: number | undefined;
  since: number;
}

function keepsMoving({
  state,
  memory,
  now,
  phase,
  faulty,
  setting,
}: SoakView<Setting, Memory>): true | string {
  const ticket = state<Queue>(queueNode)?.batches[0]?.[0]?.ticket;
  const lacksRunner =
    phase === 'lasting fault' && faulty.length === 1 && faulty[0] !== repositoryNode;
  if (ticket === undefined || ticket !== memory.ticket || (phase !== 'calm' && !lacksRunner))
    Object.assign(memory, { ticket, since: now });
  const timeouts = faulty[0] === queueNode ? timing.timeoutsMax : 1;
  const ticksPerRun = runTicks + (lacksRunner ? timeouts * timing.buildTicks : 0);
  const ticksMax =
    buildsMax(setting) * runsMax(setting) * ticksPerRun + timing.pollTicks + roundTripTicks;
  return (
    now - memory.since <= ticksMax ||
    `ticket ${ticket} has been first for more than ${ticksMax} ticks`
  );
}

const history = 'the history of main is the data of a repository';

export const soak = defineSoak({
  draw: (fc) =>
    fc
      .constantFrom(
        { runners: 2, depth: 2, batchMax: 4 },
        { runners: 3, depth: 1, batchMax: 2, passesMin: 2, failuresMin: 1 },
        { runners: 3, depth: 3, batchMax: 1 },
      )
      .map((own): Setting => ({ ...fixed, ...timing, ...own })),
  memory: (): Memory => ({ ticket: undefined, since: 0 }),
  ticks: 300,
  cluster: clusterOf,
  // These read whole histories, and replay checks them.
  stepProperties: [],
  condition: true,
  load,
  delayTicks: ({ type }) => (type === 'Result' ? [2, runTicks - 1] : [0.5, 1]),
  thinkTicks: [0, 1],
  operator: ({ random, isLoaded, state }) =>
    isLoaded && state('ci1') !== undefined && random.chance(0.2) ? [flake('ci1', 1, false)] : [],
  finalReads: ({ world }) => [{ type: 'log', after: commitsSeen(world).length }],
  survives: [
    { kind: 'node down', among: ['ci1', 'ci2'] },
    { name: 'the tests of one change hang', among: [queueNode], blocks: hangs, ticks: 1100 },
  ],
  recoversFrom: ['all down', { kind: 'node isolated', among: [repositoryNode] }],
  runs: 5,
  stress: { extended: true, build: (options, setting) => withSetup(mergeQueue(options), setting) },
  growth: {
    clients: {
      ticks: 1,
      steps: 1,
      bytes: 1,
      why: 'the clients share one queue, and all approve the same pull requests',
    },
  },
  bounds: {
    starvationTicks: roundTripTicks + 1,
    failoverTicks: roundTripTicks + 1,
    recoveryTicks: timing.retryTicks + timing.pollTicks + timing.buildTicks + 2 * runTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: { factor: 1.5, except: { log: history } },
    diskGrowth: { factor: 1.5, except: { commit: history } },
  },
  checks: [
    {
      name: 'the first change is merged or ejected in time, also if runs give no result',
      at: 'always',
      holds: keepsMoving,
    },
    {
      name: 'the queue drains',
      at: 'rest',
      holds: ({ state }) => state<Queue>(queueNode)?.batches.length === 0,
    },
  ],
});
