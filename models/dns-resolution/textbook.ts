/** The model of the textbook version. It is mapped by name, except for the time. */
import {
  brokenSpec,
  defineModel,
  type Event,
  freeClients,
  type Mutant,
  mapByName,
  patch,
  type World,
} from 'lockstep/model';
import {
  addressTtlTicks,
  referralTtlTicks,
  textbookDns,
} from '../../impl/dns-resolution/textbook.ts';
import { boundedStaleness, callNow, elapse, withTime } from '../lib/bounded-staleness.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

const names = ['shop.com', 'news.com', 'wiki.org'];
const steps = [1, 2];

/** One name is popular, so that it is often looked up just when its address expires. */
function workload(world: World): readonly Event[] {
  const offered = world.time % 3 === 0 ? names : ['shop.com'];
  const calls = freeClients(world).flatMap((node) => {
    if (node === 'resolver') return offered.flatMap((name) => callNow(node, 'read', name)(world));
    return offered.includes(node) ? callNow(node, 'write', node)(world) : [];
  });
  return [...calls, ...steps.map(elapse)];
}

const file = 'impl/dns-resolution/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'a cached address does not expire',
    source: 'the naive design, as in the JVM with networkaddress.cache.ttl = -1',
    harm: 'Clients keep the old address for ever.',
    code: [patch(file, 'hit', ' || now >= address.expires', '')],
    demonstration: 'a replaced address is used until its TTL ends',
  },
  {
    name: 'a response is not matched with its query',
    source: 'RFC 5452, section 9.1: a response must match the ID and the question',
    harm: 'A name gets an expired address, or that of another name.',
    code: [
      patch(file, 'followReferral', ' || id !== resolver.asked', ''),
      patch(file, 'finishLookup', ' || id !== resolver.asked', ''),
    ],
    spec: brokenSpec('MCTextbookDnsBrokenAnyResponse.cfg', 'DescendsProp'),
  },
  {
    name: 'an address is cached for as long as a referral',
    source: 'RFC 1034, section 3.6: each record has its own TTL',
    harm: 'A change of address takes longer than its owner has planned.',
    code: [patch(file, 'finishLookup', 'addressTtlTicks', 'referralTtlTicks')],
  },
];

export const model = defineModel({
  name: 'dns-resolution/textbook',
  mapping: mapByName(withTime('Elapse')),
  replay: {
    config: 'MCTextbookDns.cfg',
    constants: {
      Name: new Set(names),
      AddressTtl: addressTtlTicks,
      ReferralTtl: referralTtlTicks,
      Ticks: new Set([...steps, addressTtlTicks]),
    },
    protocol: textbookDns(names),
    options: { link: () => ({ order: 'any', lossy: false, duplicating: true }) },
    workload,
    faults: ['duplication', 'reordering'],
    histories: 80,
    eventsMax: 120,
  },
  condition: boundedStaleness(addressTtlTicks),
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
