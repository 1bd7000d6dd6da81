/** Name resolution: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, ok, usualFaults } from 'lockstep/model';
import { dnsResolution } from '../../impl/dns-resolution/dns-resolution.ts';
import { liar, liarsZone, withLiar } from './attacker.ts';
import { boundedStaleness } from './bounded-staleness.ts';
import { equivalents } from './equivalents.ts';
import { invariants } from './invariants.ts';
import { cluster, listen, zones } from './listen.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { scenarios } from './scenarios.ts';
import { soak } from './soak.ts';
import { address, anything, each, none, publish, resolve, settled } from './workload.ts';

const resolver = 'resolver';
const secret = 'nobody knows';

/** As in MCDnsResolutionReplay.cfg. */
const limits = { ttl: 4, negativeTtl: 3, staleMax: 6, secondTicks: 10 };
const capacity = 5;

export const model = defineModel({
  name: 'dns-resolution',
  topic: 'Discovery',
  book: ['4'],
  sources: [
    'RFC 1034, section 5.3.3',
    'RFC 2308, section 5',
    'RFC 5452, section 9',
    'RFC 8767, section 5',
  ],
  configs: [
    { file: 'MCDnsAges.cfg', expect: ok(4_138, 25_577, 17) },
    { file: 'MCDnsResolutionLiveness.cfg', expect: ok(1_314, 8_583, 15) },
    { file: 'MCDnsResolutionRefine.cfg', expect: ok(470, 1_566, 13) },
    { file: 'MCDnsResolutionDebugStale.cfg', expect: { violation: 'DebugStale', states: 9 } },
  ],
  mapping,
  replay: {
    config: 'MCDnsResolutionReplay.cfg',
    protocol: withLiar(
      dnsResolution({
        resolver,
        secret,
        stubs: ['alice', 'bob'],
        zones: new Map([...zones, [liarsZone, liar]]),
        ...limits,
        patience: 2,
        triesMax: 2,
        capacity,
        numbersAtOnce: 2,
      }),
    ),
    options: { network: 'copies' },
    workload: anything(12),
    faults: usualFaults,
    crashesMax: 6,
    histories: 120,
    eventsMax: 150,
    settled,
  },
  run: {
    protocol: () => dnsResolution({ ...cluster, ...limits, secret }),
    listen,
    workload: anything(Number.POSITIVE_INFINITY),
  },
  refine: {
    config: 'MCDnsResolutionRefine.cfg',
    protocol: dnsResolution({
      resolver,
      secret,
      stubs: ['alice'],
      zones: new Map(zones),
      ttl: 2,
      negativeTtl: 2,
      staleMax: 1,
      secondTicks: 10,
      patience: 1,
      triesMax: Number.POSITIVE_INFINITY,
      questionsMax: 3,
      capacity,
    }),
    options: { network: 'set' },
    workload: each(resolve('alice'), publish(address('new')), publish(none)),
    faults: [],
    crashesMax: 0,
    worldsMax: 60_000,
  },
  condition: boundedStaleness(limits),
  invariants,
  soak,
  evidence: {
    operations: 100,
    untaken: {},
    effectiveFaults: {
      loss: 5,
      duplication: 5,
      reordering: 5,
      partition: 5,
      crash: 10,
      'crash in the middle of a step': 10,
    },
  },
  scenarios,
  mutants,
  equivalents,
});
