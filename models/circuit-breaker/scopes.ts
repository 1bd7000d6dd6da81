/** The clusters in which the circuit breaker is checked, and readers of their state. */
import {
  type LinkAssumption,
  type NodeId,
  type Protocol,
  type World,
  withSetup,
} from 'lockstep/model';
import type { Breaker } from '../../impl/circuit-breaker/breaker.ts';
import { circuitBreaker } from '../../impl/circuit-breaker/circuit-breaker.ts';
import type { Message, MessageOf, Setting } from '../../impl/circuit-breaker/message.ts';
import type { Service } from '../../impl/circuit-breaker/service.ts';

/** The code needs no list of shards, but the workload and the mapping do. */
export interface Setup extends Omit<Setting, 'breaker' | 'service'> {
  readonly clients: readonly NodeId[];
  readonly shards: readonly string[];
  /** The shards' names in the specification, in the same order. Default: `shards`. */
  readonly specShards?: readonly string[];
}

export const replayed: Setup = {
  clients: ['alice', 'bob', 'carol'],
  shards: ['orders', 'users', 'carts'],
  limits: { window: 4, threshold: 2, probes: 2, shardsMax: 2 },
  slowTicks: 20,
  coolDownTicks: 50,
  patienceTicks: 60,
};

export function clusterOf(setup: Setup): Protocol {
  const { clients, shards: _, ...options } = setup;
  const setting = { ...options, breaker: 'breaker', service: 'service' };
  return withSetup(circuitBreaker(setting, clients), setup);
}

/** A caller has a connection to the breaker, so its call arrives at most once. */
export function link(_source: NodeId, _dest: NodeId, type: string): LinkAssumption {
  return type === 'Ask'
    ? { order: 'fifo', lossy: true, duplicating: false }
    : { order: 'any', lossy: true, duplicating: true };
}

/** Undefined while the breaker is down. */
export const breakerOf = ({ nodes }: World) => nodes.get('breaker')?.state as Breaker | undefined;

export function failingIn({ nodes }: World): ReadonlySet<string> {
  return (nodes.get('service')?.state as Service | undefined)?.failing ?? new Set();
}

export function everSent<Type extends Message['type']>({ network }: World, type: Type) {
  return (network.everSent as readonly Message[]).filter(
    (message): message is MessageOf<Type> => message.type === type,
  );
}
