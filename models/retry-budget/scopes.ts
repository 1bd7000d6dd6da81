/** The clusters in which retries are checked, and readers of their state. */
import {
  type Event,
  type LinkAssumption,
  type NodeId,
  nodeNames,
  type Protocol,
  type World,
  withSetup,
} from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import type { FrontState } from '../../impl/retry-budget/front.ts';
import type { Call, Done, Message, Setting } from '../../impl/retry-budget/message.ts';
import type { Policy } from '../../impl/retry-budget/policy.ts';
import { retryBudget } from '../../impl/retry-budget/retry-budget.ts';
import type { Server } from '../../impl/retry-budget/server.ts';
import { cached } from '../lib/cached.ts';

/** The last front is always named `front`. */
export interface Setup extends Setting {
  /** The bodies of the calls, as `Once` and `Again` in the configuration. */
  readonly calls: readonly string[];
  /** The workload leaves no time for a retry, and the configuration of Hedging.tla says so. */
  readonly hasNoRetries?: true;
}

export const policy: Policy = {
  tryTicks: 30,
  wayTicks: 4,
  pauseTicks: 4,
  pauseTicksMax: 16,
  retryCost: 2,
  budgetMax: 4,
};

/** One front with this policy, and optionally one before it that only forwards. */
export function frontsWith(last: Policy, hasEdge = false): Setting['fronts'] {
  const front = { node: 'front', policy: last };
  const edge = { node: 'edge', policy: { ...last, tryTicks: Number.POSITIVE_INFINITY } };
  return hasEdge ? [edge, front] : [front];
}

export const unhedged: Setup = {
  clients: ['alice', 'bob', 'carol', 'dave'],
  fronts: frontsWith(policy),
  servers: ['s1', 's2'],
  workTicks: 5,
  queueMax: 2,
  callsMax: 3,
  seed: 7,
  // The front then writes a record for each attempt, which the mapping counts.
  numbersAtOnce: 1,
  calls: [...nodeNames('o', 12), ...nodeNames('a', 18)],
};

export const replayed: Setup = {
  ...unhedged,
  hedging: { delayTicks: 12, replicaGroups: [unhedged.servers] },
};

export function clusterOf(setup: Setup): Protocol {
  const { calls: _, ...setting } = setup;
  return withSetup(retryBudget(setting), setup);
}

export const policyAt = ({ fronts }: Setting, node: NodeId): Policy | undefined =>
  fronts.find((front) => front.node === node)?.policy;

export const lastPolicy = (setting: Setting): Policy => policyAt(setting, 'front') as Policy;

/** Each call has its own connection, so messages may be lost or reordered, but not duplicated. */
export const link = (): LinkAssumption => ({ order: 'any', lossy: true, duplicating: false });

/** Both are undefined while the node is down. */
export const frontOf = ({ nodes }: World) => nodes.get('front')?.state as FrontState | undefined;
export const serverOf = ({ nodes }: World, s: NodeId) => nodes.get(s)?.state as Server | undefined;

/** The key of the call that a message or a timer of a front is about. */
export function keyIn(event: Event, front: FrontState | undefined): string {
  if (event.type === 'timer') return timerParts(event.timer)[1];
  const { type, number, source } = (event as { message?: unknown }).message as Message;
  if (type !== 'Response') return `${number} ${source}`;
  const calls = [...(front?.calls.values() ?? [])];
  return calls.find(({ attempts }) => attempts.some((one) => one.number === number))?.key ?? '';
}

export function doneBy({ nodes }: World, s: NodeId): readonly Done[] {
  return (nodes.get(s)?.records ?? []) as readonly Done[];
}

export const attemptsMadeIn = ({ nodes }: World): number => nodes.get('front')?.records.length ?? 0;

const byBody = cached(
  (history: World['history']) => new Map(history.map((one) => [(one.operation as Call).body, one])),
);

export const operationOf = ({ history }: World, body: string) => byBody(history).get(body);

export const inFlight = ({ network }: World) => network.inFlight as readonly Message[];

export type Attempt = readonly [body: string, number: number];

/** The attempts in a server's queue. Their keys look like `3 front`. */
export const attemptsAt = (world: World, s: NodeId): readonly Attempt[] =>
  (serverOf(world, s)?.queue ?? []).map(({ key, body }) => [body, Number.parseInt(key, 10)]);
