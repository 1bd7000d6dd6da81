/** The scopes in which code and specification are compared exhaustively. */
import {
  callsOf,
  type Event,
  type Protocol,
  type RefineScopeDefinition,
  type World,
  withInitialRecords,
  withRewrittenEffects,
} from 'lockstep/model';
import { consistentHashing } from '../../impl/consistent-hashing/consistent-hashing.ts';
import type { ServerRecord } from '../../impl/consistent-hashing/message.ts';
import { crashing, reliable } from '../lib/refine-faults.ts';
import { service, serviceOf, x } from './projection.ts';
import { join, leave, put } from './workload.ts';

const common = { service, clients: ['alice'], placesEach: 8 };
const pair = { ...common, servers: ['s1', 's2'] };
const old = ['s2', 's3', 's4'];

/** These servers start with a value of x. */
function loaded(protocol: Protocol, ...servers: readonly string[]): Protocol {
  const record: ServerRecord = {
    type: 'stored',
    entries: [[x, { version: [1, 'bob', 1], value: 'a' }]],
  };
  return withInitialRecords(protocol, new Map(servers.map((server) => [server, [record]])));
}

/**
 * The network of these scopes keeps every message, so retransmissions add nothing. A Ready from a
 * node that gains no keys only stops them, and the sender of a View does not matter. Leaving these
 * out keeps the scopes small.
 */
function quiet(protocol: Protocol, gaining: readonly string[]): Protocol {
  return withRewrittenEffects(protocol, (effect, node) => {
    if (effect.kind === 'setTimer') return effect.timer === 'retry' ? [effect] : [];
    if (effect.kind !== 'send') return [effect];
    const { type } = effect.message;
    if (type === 'View') return [{ ...effect, message: { ...effect.message, source: service } }];
    return type === 'Ready' && !gaining.includes(node) ? [] : [effect];
  });
}

/** No Ready reaches the service, so a change is never committed. */
function uncommitted(protocol: Protocol): Protocol {
  return withRewrittenEffects(protocol, (effect, node) => {
    if (effect.kind !== 'send' || effect.message.type !== 'Ready') return [effect];
    return [{ ...effect, message: { ...effect.message, dest: node } }];
  });
}

/** The commands, until the view has this number. */
const until =
  (version: number, ...commands: readonly Event[]) =>
  (world: World): readonly Event[] =>
    serviceOf(world).view.version < version ? commands : [];

const onePut = (world: World): readonly Event[] =>
  callsOf(world, 'alice') > 0 ? [] : [put('alice', 'a')];

export const refine: RefineScopeDefinition = {
  ...crashing,
  crashable: ['s5'],
  config: 'MCConsistentHashingRefineQuorum.cfg',
  protocol: quiet(
    loaded(consistentHashing({ ...common, servers: [...old, 's5'], first: old }), 's3', 's4'),
    ['s5'],
  ),
  workload: until(2, join('s5')),
};

export const refineAlso: readonly RefineScopeDefinition[] = [
  {
    ...crashing,
    crashable: [service],
    config: 'MCConsistentHashingRefineReturn.cfg',
    protocol: quiet(
      loaded(consistentHashing({ ...pair, first: ['s2'], copies: 1 }), 's2'),
      pair.servers,
    ),
    workload: until(4, join('s1'), leave('s1')),
  },
  {
    ...reliable,
    config: 'MCConsistentHashingRefine.cfg',
    protocol: uncommitted(quiet(consistentHashing({ ...pair, first: ['s2'], copies: 1 }), ['s1'])),
    workload: (world) => [...until(2, join('s1'))(world), ...onePut(world)],
  },
  {
    ...crashing,
    crashable: pair.servers,
    config: 'MCConsistentHashingRefineWrite.cfg',
    protocol: consistentHashing({ ...pair, copies: 2 }),
    workload: onePut,
  },
];
