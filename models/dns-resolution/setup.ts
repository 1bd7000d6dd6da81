/** The cluster of the replay scope, and how mappings and properties read a world. */
import type { MappingContext, NodeId, World } from 'lockstep/model';
import { type Setting, settingOf } from '../../impl/dns-resolution/options.ts';
import type { Resolver } from '../../impl/dns-resolution/resolver.ts';
import { uninterrupted } from '../lib/whole-step.ts';
import { stateOf } from '../lib/world.ts';
import { attacker, attackersZone } from './attacker.ts';

/** The root, and three zones with the same servers. */
export function zonesOf(
  roots: readonly NodeId[],
  servers: readonly NodeId[],
): Map<string, readonly NodeId[]> {
  return new Map([['', roots], ...['example', 'shop', 'web'].map((z) => [z, servers] as const)]);
}

export function withAttackersZone(zones: Setting['zones']): Setting['zones'] {
  return new Map([...zones, [attackersZone, [attacker]]]);
}

/** As in the replay configurations. */
export const fixed: Setting = settingOf({
  resolver: 'resolver',
  secret: 'nobody knows',
  stubs: ['alice', 'bob'],
  zones: withAttackersZone(zonesOf(['root'], ['ns']).set('bank', ['bank', 'bank2'])),
  hostnames: new Map([
    ['bank', 'ns.bank'],
    ['bank2', 'ns2.bank'],
  ]),
  refresh: 4,
  expire: 9,
  refreshesMax: 3,
  ttl: 4,
  negativeTtl: 3,
  staleMax: 6,
  secondTicks: 10,
  timeout: 2,
  triesMax: 2,
  capacity: 5,
  numbersAtOnce: 2,
});

/**
 * Host names in `example`: that zone needs glue, and the referrals to the others come without it.
 */
export const hostnames: Setting['hostnames'] = new Map([
  ['ns', 'ns.example'],
  ['ns2', 'ns2.example'],
]);

/** The lookup that DnsLookup.tla follows, and the name that RecordTypes.tla follows. */
export const followed = { name: 'mail.shop', recordType: 'TXT' } as const;
export const typedName = 'c.web';

export const resolverOf = (world: World) => stateOf<Resolver>(world, 'resolver');

/** A `Tick` for each second that the resolver counts in this step, until everything has expired. */
export function ticksIn(context: MappingContext): readonly (readonly ['Tick'])[] {
  const was = resolverOf(context.before);
  const is = resolverOf(uninterrupted(context));
  if (was === undefined || is === undefined) return [];
  const { ttl, staleMax, timeout } = is.setting;
  return Array(Math.min(is.now - was.now, ttl + staleMax + timeout + 1)).fill(['Tick']);
}

/** The servers of the deepest zone that contains the name, compared label by label. */
export function authoritiesOf(name: string, zones: Setting['zones']): readonly NodeId[] {
  const labels = name.split('.');
  const suffixes = [...labels.map((_, from) => labels.slice(from).join('.')), ''];
  return suffixes.map((zone) => zones.get(zone)).find(Boolean) ?? [];
}
