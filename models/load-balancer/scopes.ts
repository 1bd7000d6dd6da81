/** The clusters that are checked, and how mappings and properties read their nodes. */
import {
  type NodeId,
  nodeNames,
  type Protocol,
  setupOf,
  type World,
  withSetup,
} from 'lockstep/model';
import type { Backend } from '../../impl/load-balancer/backend.ts';
import type { Balancer } from '../../impl/load-balancer/balancer.ts';
import { loadBalancer } from '../../impl/load-balancer/load-balancer.ts';
import type {
  BackendRecord,
  ChangeHeard,
  Limits,
  Setting,
} from '../../impl/load-balancer/message.ts';

const usual: Limits = {
  checkTicks: 50,
  tellTicks: 20,
  missesMax: 1,
  errorsMax: 2,
  ejectedMax: 1,
  coldMax: 6,
  choices: 2,
  triesMax: 2,
  queueMax: 2,
};

export interface Setup {
  readonly setting: Setting;
  /** As `Once` and `Again` in the .cfg of the scope: `o3` is sent once, and `a1` may be retried. */
  readonly requests: readonly string[];
}

export function scope(
  parties: { readonly clients: readonly NodeId[]; readonly l: number; readonly b: number },
  requests: { readonly once: number; readonly again: number },
  limits: Partial<Limits> = {},
): Setup & { readonly protocol: Protocol } {
  const setting = {
    clients: parties.clients,
    balancers: nodeNames('l', parties.l),
    backends: nodeNames('b', parties.b),
    seed: 'no client knows it',
    ...usual,
    ...limits,
  };
  const setup = {
    setting,
    requests: [...nodeNames('o', requests.once), ...nodeNames('a', requests.again)],
  };
  return { ...setup, protocol: withSetup(loadBalancer(setting), setup) };
}

export const replayed = scope(
  { clients: ['alice', 'bob', 'carol'], l: 2, b: 3 },
  { once: 12, again: 6 },
  { ejectedMax: 2 },
);

/** Exhaustive scopes have no periodic timers. */
const quiet = { checkTicks: undefined, tellTicks: undefined, coldMax: 0 };
/** The random choice differs between these two clients. */
export const retried = scope(
  { clients: ['alice', 'carol'], l: 1, b: 2 },
  { once: 0, again: 1 },
  quiet,
);
export const ejecting = scope(
  { clients: ['alice'], l: 1, b: 3 },
  { once: 0, again: 1 },
  { ...quiet, errorsMax: 1, ejectedMax: 2, triesMax: 3 },
);
export const leaving = scope({ clients: ['alice'], l: 1, b: 1 }, { once: 1, again: 0 }, quiet);
export const leavingTwo = scope({ clients: ['alice'], l: 2, b: 1 }, { once: 1, again: 0 }, quiet);
export const threeBalancers = scope({ clients: [], l: 3, b: 1 }, { once: 0, again: 0 }, quiet);
export const checked = scope(
  { clients: [], l: 1, b: 2 },
  { once: 0, again: 0 },
  { missesMax: 2, coldMax: 2 },
);

export const requestsOf = (world: World): readonly string[] => setupOf<Setup>(world).requests;
export const settingOf = (world: World): Setting => setupOf<Setup>(world).setting;

export const balancersIn = (world: World): readonly NodeId[] => settingOf(world).balancers;
export const backendsIn = (world: World): readonly NodeId[] => settingOf(world).backends;

/** Undefined while it is down. */
export const balancerOf = ({ nodes }: World, l: NodeId) =>
  nodes.get(l)?.state as Balancer | undefined;
export const backendOf = ({ nodes }: World, b: NodeId) =>
  nodes.get(b)?.state as Backend | undefined;

export function recordsOf({ nodes }: World, b: NodeId): readonly BackendRecord[] {
  return (nodes.get(b)?.records ?? []) as readonly BackendRecord[];
}

export function doneIn(world: World) {
  return backendsIn(world).flatMap((b) => recordsOf(world, b).filter((one) => one.type === 'done'));
}

export function changeOf(world: World, b: NodeId): number {
  return recordsOf(world, b).findLast((one) => one.type === 'changed')?.change ?? 0;
}

export function isGone(world: World, b: NodeId): boolean {
  return (
    recordsOf(world, b).findLast(({ type }) => type === 'changed' || type === 'removed')?.type ===
    'removed'
  );
}

export function heardBy({ nodes }: World, l: NodeId, b: NodeId): number {
  const records = (nodes.get(l)?.records ?? []) as readonly ChangeHeard[];
  return records.findLast(({ backend }) => backend === b)?.change ?? 0;
}
