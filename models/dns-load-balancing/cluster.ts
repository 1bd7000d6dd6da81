/** The clusters in which DNS load balancing is checked. */
import {
  type FastCheck,
  nodeNames,
  type Protocol,
  setupOf,
  similarNames,
  withSetup,
} from 'lockstep/model';
import { dnsLoadBalancing } from '../../impl/dns-load-balancing/dns-load-balancing.ts';
import type { Cluster, Settings } from '../../impl/dns-load-balancing/options.ts';

export function clusterOf(enactors: number, endpoints: number): Cluster {
  return {
    planner: 'planner',
    enactors: nodeNames('e', enactors),
    nameServer: 'ns',
    endpoints: new Map(nodeNames('web', endpoints).map((node, at) => [node, `192.0.2.${at + 1}`])),
    clients: ['alice', 'bob'],
    names: ['db.example', 'ipv6.db.example'],
  };
}

export const replayed: Settings = {
  ...clusterOf(3, 3),
  checkTicks: 12,
  missesMax: 1,
  pollTicks: 24,
  plansKept: 1,
  ttlSeconds: 3,
  secondTicks: 7,
  attemptTicks: 5,
  deadlineTicks: 32,
};

export const drawSetting = (fc: FastCheck) =>
  fc.record({
    enactors: fc.constantFrom(2, 1, 3),
    endpoints: fc.constantFrom(3, 1, 2, 4),
    names: fc.constantFrom(2, 1, 3).chain((count) => similarNames(fc, count, { stem: 'db' })),
    checkTicks: fc.constantFrom(12, 6),
    missesMax: fc.constantFrom(1, 2, 3),
    pollTicks: fc.constantFrom(24, 12),
    plansKept: fc.constantFrom(1, 2, 4),
    ttlSeconds: fc.constantFrom(3, 1),
    secondTicks: fc.constantFrom(7, 10),
    attemptTicks: fc.constantFrom(5, 3),
    deadlineTicks: fc.constantFrom(32, 37),
  });

type Drawn = Omit<Settings, keyof Cluster> & {
  readonly enactors: number;
  readonly endpoints: number;
  readonly names: readonly string[];
};

export function settingsFor({ enactors, endpoints, ...rest }: Drawn): Settings {
  return { ...clusterOf(enactors, endpoints), ...rest };
}

/** A protocol whose settings the mappings, the workload and the checks can look up. */
export const build = (settings: Settings): Protocol =>
  withSetup(dnsLoadBalancing(settings), settings);

export const settingsIn = setupOf<Settings>;
