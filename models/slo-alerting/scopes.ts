/** The clusters in which the protocol is checked, and access to the states of their nodes. */
import {
  type NodeId,
  type NodeWorld,
  type Protocol,
  setupOf,
  type World,
  withSetup,
} from 'lockstep/model';
import type { Objective } from '../../impl/slo-alerting/burn-rate.ts';
import type { Collector } from '../../impl/slo-alerting/collector.ts';
import type { Engineer } from '../../impl/slo-alerting/engineer.ts';
import type { Host } from '../../impl/slo-alerting/host.ts';
import type { Count, Setting } from '../../impl/slo-alerting/message.ts';
import { sloAlerting } from '../../impl/slo-alerting/slo-alerting.ts';
import { recoveredState } from '../lib/recovered-state.ts';

export interface Cluster extends Omit<Setting, 'collector' | 'services'> {
  /** Each service with its SLO. The alert of the first one is mapped to BurnRate.tla. */
  readonly services: readonly (readonly [name: string, objective: Objective | null])[];
}

/** One rule for a fast burn and one for a slow burn, as `TwoRules` in MCBurnRate.tla. */
export const objective: Objective = {
  oneIn: 4,
  requestsLeast: 1,
  rules: [
    { burn: 2, long: 4, short: 2 },
    { burn: 1, long: 8, short: 3 },
  ],
};

export const fixed: Cluster = {
  hosts: ['h1', 'h2'],
  engineers: ['alice', 'bob'],
  services: [
    ['shop', objective],
    ['constructor', null],
  ],
  error: 0.05,
  pushTicks: 10,
  beatTicks: 20,
};

export function protocolFor(cluster: Cluster): Protocol {
  const services = new Map(cluster.services.map(([name, slo]) => [name, slo ?? undefined]));
  return withSetup(sloAlerting({ ...cluster, collector: 'collector', services }), cluster);
}

export const clusterOf = setupOf<Cluster>;

export function isValid({ services }: Cluster, { service, requests, time }: Count): boolean {
  return (
    services.some(([name]) => name === service) &&
    [requests - 1, time].every((number) => Number.isSafeInteger(number) && number >= 0)
  );
}

export const hostsIn = (world: World): readonly NodeId[] => clusterOf(world).hosts;

const nodeIn = ({ nodes }: World, name: NodeId) => nodes.get(name) as NodeWorld;

/** Undefined while the node is down. */
export const hostOf = (world: World, h: NodeId) => nodeIn(world, h).state as Host | undefined;
export const engineerOf = (world: World, engineer: NodeId) =>
  nodeIn(world, engineer).state as Engineer | undefined;

/** The epoch that the host has, or will start with. */
export function epochOf(world: World, h: NodeId): number {
  return hostOf(world, h)?.epoch ?? ((nodeIn(world, h).records.at(-1) as number) ?? 0) + 1;
}

/** While the collector is down, the state that it will recover. */
export const collectorOf = (world: World): Collector => recoveredState(world, 'collector');
