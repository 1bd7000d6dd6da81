/** The services that are looked at, and what their nodes know. */
import type { NodeId, NodeWorld, Protocol, World } from 'lockstep/model';
import type { Objective } from '../../impl/slo-alerting/burn-rate.ts';
import type { Collector } from '../../impl/slo-alerting/collector.ts';
import type { Host } from '../../impl/slo-alerting/host.ts';
import type { Setting } from '../../impl/slo-alerting/message.ts';
import { sloAlerting } from '../../impl/slo-alerting/slo-alerting.ts';

export const error = 0.05;

const usual = { collector: 'collector', error, pushTicks: 10, beatTicks: 20 };

/** The first rule is for a fast burn, and the second one for a slow one. */
export const objective: Objective = {
  oneIn: 4,
  requestsLeast: 1,
  rules: [
    { burn: 2, long: 4, short: 2 },
    { burn: 1, long: 8, short: 3 },
  ],
};

/** One service is watched, and one is only counted. */
export const replayed = sloAlerting({
  ...usual,
  hosts: ['h1', 'h2'],
  engineers: ['alice', 'bob'],
  services: new Map([
    ['shop', objective],
    ['constructor', undefined],
  ]),
});

const counting = (hosts: Setting['hosts']): Protocol =>
  sloAlerting({ ...usual, hosts, engineers: [], services: new Map([['shop', undefined]]) });
export const single = counting(['h1']);
export const pair = counting(['h1', 'h2']);

export const hostsIn = ({ protocol }: World): readonly NodeId[] =>
  protocol.nodes.filter((node) => /^h\d/.test(node));

const nodeIn = ({ nodes }: World, name: NodeId) => nodes.get(name) as NodeWorld;

/** Undefined while it is down. */
export const hostOf = (world: World, h: NodeId) => nodeIn(world, h).state as Host | undefined;

/** The epoch that the host has, or will begin with. */
export function epochOf(world: World, h: NodeId): number {
  return hostOf(world, h)?.epoch ?? ((nodeIn(world, h).records.at(-1) as number) ?? 0) + 1;
}

/** While it is down: what it will know when it is back. */
export function collectorOf(world: World): Collector {
  const { state, records } = nodeIn(world, 'collector');
  const program = world.protocol.program('collector');
  return (state ?? program.start('collector', records, new Map()).state) as Collector;
}
