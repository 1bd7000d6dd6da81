/**
 * Name resolution with stubs, a caching resolver, and primary and secondary servers (RFC 1034, RFC
 * 2308, RFC 8767).
 */

import { type FallbackClock, withFallbackClock } from '../lib/fallback-clock.ts';
import { withOptions } from '../lib/option-classes.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type AuthorityProgram, authorityProgram } from './authority.ts';
import { type Options, primaryOf, serversOf, settingOf } from './options.ts';
import { type Resolver, type ResolverProgram, resolverProgram } from './resolver.ts';
import { type SecondaryProgram, secondaryProgram } from './secondary.ts';
import { dnsResolutionShapes } from './shapes.ts';
import { type StubProgram, stubProgram } from './stub.ts';

export type DnsProgram = AuthorityProgram | SecondaryProgram | ResolverProgram | StubProgram;

const countedSeconds = {
  ticks: ({ now, setting }, timer) => (timer === undefined ? now : now + 1) * setting.secondTicks,
} satisfies FallbackClock<Resolver>;

/** A secondary has a timer for each deadline, and reads the clock only to notice a pause. */
const timersOnly = { ticks: () => 0 } satisfies FallbackClock<unknown>;

/** Throws RangeError for a number or a zone that makes no sense. */
export function dnsResolution(options: Options): Protocol<DnsProgram> {
  const setting = settingOf(options);
  const { resolver, stubs } = setting;
  const servers = serversOf(setting);
  const primaries = servers.filter((server) => primaryOf(setting, server) === server);
  const ofPrimary = authorityProgram(setting);
  const ofStub = stubProgram(setting);
  const ofResolver = withFallbackClock(resolverProgram(setting), countedSeconds);
  const ofSecondary = withFallbackClock(secondaryProgram(setting), timersOnly);
  const protocol: Protocol<DnsProgram> = {
    name: 'dns-resolution',
    nodes: [resolver, ...servers, ...stubs],
    clients: [...stubs, ...primaries],
    readsClock: true,
    storesTimes: false,
    program(node) {
      if (node === resolver) return ofResolver;
      if (primaries.includes(node)) return ofPrimary;
      return servers.includes(node) ? ofSecondary : ofStub;
    },
  };
  const checked = validated(protocol, dnsResolutionShapes(stubs, primaries));
  return withOptions(checked, setting, {
    fixed: ['hostnames', 'resolver', 'zones', 'numbersAtOnce'],
    changeable: [
      'stubs',
      'timeout',
      'triesMax',
      'secondTicks',
      'capacity',
      'ttl',
      'negativeTtl',
      'staleMax',
      'secret',
      'batchMax',
      'refresh',
      'retry',
      'expire',
      'queriesMax',
      'depthMax',
      'recordsMax',
      'failuresMax',
      'questionsMax',
      'refreshesMax',
    ],
  });
}
