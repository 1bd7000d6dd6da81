/** The settings that random histories draw, and the scopes of refinement. */
import {
  callsOf,
  defineSettings,
  type Protocol,
  type RefineScopeDefinition,
  similarNames,
} from 'lockstep/model';
import { dnsResolution } from '../../impl/dns-resolution/dns-resolution.ts';
import type { Setting } from '../../impl/dns-resolution/options.ts';
import { withStoppedClocks } from '../lib/clocks.ts';
import { mapPrograms } from '../lib/programs.ts';
import { reliable } from '../lib/refine-faults.ts';
import { cycleOf, fanOut, withAttacker } from './attacker.ts';
import { boundedStaleness } from './bounded-staleness.ts';
import { transferMapping } from './further-mappings.ts';
import { fixed, hostnames, withAttackersZone, zonesOf } from './setup.ts';
import { timedOf } from './timed.ts';
import { address, anything, each, none, oneName, publish, resolve, withCycle } from './workload.ts';

export const settings = defineSettings({
  keptOptions: ['ttl', 'negativeTtl', 'staleMax', 'secondTicks', 'timeout', 'queriesMax'],
  draw: (fc) =>
    fc.record({
      servers: fc.constantFrom(
        { roots: ['root'], zone: ['ns', 'ns2'], isNamed: true },
        { roots: ['root'], zone: ['ns', 'ns2'], isNamed: false },
        { roots: ['root'], zone: ['ns'], isNamed: true },
        { roots: ['root', 'root2'], zone: ['ns', 'ns2', 'ns10'], isNamed: true },
      ),
      seconds: fc.oneof(
        {
          weight: 3,
          arbitrary: fc.constantFrom(
            { ttl: 3, negativeTtl: 2, staleMax: 4, timeout: 1, triesMax: 1 },
            { ttl: 6, negativeTtl: 4, staleMax: 1, timeout: 3, triesMax: 2 },
            { ttl: 5, negativeTtl: 3, staleMax: 8, timeout: 2, triesMax: 3 },
          ),
        },
        // Records that expire in transit, or may not be cached at all.
        fc.constantFrom(
          { ttl: 2, negativeTtl: 0, staleMax: 6, timeout: 3, triesMax: 1 },
          { ttl: 1, negativeTtl: 0, staleMax: 8, timeout: 3, triesMax: 2 },
          { ttl: 0, negativeTtl: 0, staleMax: 4, timeout: 2, triesMax: 2 },
        ),
      ),
      soa: fc.constantFrom(
        { refresh: 4, retry: 1, expire: 7 },
        { refresh: 3, retry: 2, expire: 5 },
      ),
      capacity: fc.constantFrom(40, 1, 2, 4),
      queriesMax: fc.constantFrom(32, 2, 3, 7),
      batchMax: fc.constantFrom(1, 2, 64),
      secondTicks: fc.constantFrom(10, 7),
      labels: similarNames(fc, 3),
      // The hosts of a cycle or a tree of delegations without glue. Half of the settings have none,
      // which leaves room for other lookups.
      cycle: fc.oneof(
        { arbitrary: fc.constant<readonly string[]>([]), weight: 3 },
        fc.constant([fanOut]),
        {
          weight: 2,
          arbitrary: fc
            .tuple(fc.constantFrom(3, 2, 4, 1), fc.constantFrom('closed' as const, 'exit' as const))
            .map(([length, kind]) => cycleOf(length, kind)),
        },
      ),
      // Stored settings may lack these fields.
      depthMax: fc.constantFrom(undefined, undefined, 1, 2),
      recordsMax: fc.constantFrom(undefined, 3),
      failuresMax: fc.constantFrom(undefined, 1, 2),
    }),
  scope({ servers: { roots, zone, isNamed }, seconds, soa, labels, cycle = [], ...sizes }) {
    const setting: Setting = {
      ...fixed,
      ...seconds,
      ...soa,
      ...sizes,
      depthMax: sizes.depthMax ?? fixed.depthMax,
      recordsMax: sizes.recordsMax ?? fixed.recordsMax,
      failuresMax: sizes.failuresMax ?? fixed.failuresMax,
      zones: withAttackersZone(zonesOf(roots, zone)),
      hostnames: new Map(
        [...hostnames].filter(([server]) => isNamed && zone.some((one) => one === server)),
      ),
      refreshesMax: 8,
    };
    const names = zone.map((server) => setting.hostnames.get(server) ?? server);
    return {
      protocol: withAttacker(dnsResolution(setting)),
      workload:
        seconds.negativeTtl === 0 && cycle.length === 0
          ? oneName(12)
          : withCycle(cycle, anything(12, 'ns.example', labels)),
      condition: boundedStaleness(setting),
      timed: timedOf(setting),
      constants: {
        Ttl: seconds.ttl,
        NegativeTtl: seconds.negativeTtl,
        StaleMax: seconds.staleMax,
        Timeout: seconds.timeout,
        // Any positive value allows secondaries. Their lag is a timed property.
        Lag: Math.min(zone.length - 1, 1),
        Servers: [new Set(roots), new Set(names)],
        Glueless: new Set(setting.hostnames.values()),
        TriesMax: seconds.triesMax,
        QueriesMax: sizes.queriesMax,
        BatchMax: sizes.batchMax,
      },
    };
  },
  histories: 128,
});

const small: Setting = {
  ...fixed,
  stubs: ['alice'],
  zones: zonesOf(['root'], ['ns']),
  ttl: 2,
  negativeTtl: 2,
  staleMax: 1,
  timeout: 1,
};

const retrying: Setting = { ...small, triesMax: Number.POSITIVE_INFINITY, questionsMax: 3 };

/**
 * Only the resolver's timer passes time. The clock of a stub that retries would make the worlds
 * infinite.
 */
function finite(setting: Setting): Protocol {
  const after = (seconds = 0) => ({ monotonic: (seconds + 1) * setting.secondTicks, wall: 0 });
  return withStoppedClocks(
    mapPrograms(dnsResolution(setting), (program) => ({
      ...program,
      timeout: (state, timer) => program.timeout?.(state, timer, after(state.now)),
    })),
  );
}

/** A record changes while it is looked up, cached, and served stale. */
export const refine: RefineScopeDefinition = {
  config: 'MCDnsResolutionRefine.cfg',
  protocol: finite(retrying),
  ...reliable,
  workload: each(resolve('alice'), publish(address('new')), publish(none)),
  worldsMax: 60_000,
};

/**
 * Nothing may be cached. Replay would take an ignored referral for a lost one; here the code must
 * take every step.
 */
export const refineZeroTtl: RefineScopeDefinition = {
  ...refine,
  config: 'MCDnsResolutionRefineZeroTtl.cfg',
  protocol: finite({ ...retrying, ttl: 0, negativeTtl: 0 }),
};

/**
 * The resolver crashes at any time, and responses from before the crash reach its new queries. A
 * constraint bounds the queries.
 */
export const refineCrash: RefineScopeDefinition = {
  ...refine,
  config: 'MCDnsResolutionRefineCrash.cfg',
  protocol: finite({ ...small, triesMax: 1 }),
  workload: each(resolve('alice')),
  faults: ['crash'],
  crashable: ['resolver'],
  crashesMax: 1,
};

export const refineCrashLarge: RefineScopeDefinition = {
  ...refineCrash,
  config: 'MCDnsResolutionRefineCrashLarge.cfg',
};

/** The resolver gives up after its second try of a zone. */
export const refineTries: RefineScopeDefinition = {
  ...refine,
  config: 'MCDnsResolutionRefineTries.cfg',
  protocol: finite({ ...small, triesMax: 2 }),
  workload: each(resolve('alice')),
};

/** The lookups of two names share a referral. */
export const refineNames: RefineScopeDefinition = {
  ...refine,
  config: 'MCDnsResolutionRefineNamesLarge.cfg',
  protocol: finite({ ...small, stubs: ['alice', 'bob'], triesMax: 1, questionsMax: 3 }),
  workload: each(resolve('alice'), resolve('bob', 'y.example')),
};

/** Three changes move to a secondary in batches of two, while it retries and its copy expires. */
export const refineTransfer: RefineScopeDefinition = {
  config: 'MCZoneTransferRefine.cfg',
  mapping: transferMapping,
  protocol: withStoppedClocks(
    dnsResolution({
      ...fixed,
      stubs: [],
      zones: new Map([['', ['ns', 'ns2']]]),
      batchMax: 2,
      refreshesMax: 3,
    }),
  ),
  options: { network: 'set', link: () => ({ order: 'fifo', lossy: false, duplicating: false }) },
  workload(world) {
    const made = callsOf(world, 'ns');
    return ['a', 'b', 'c']
      .slice(0, made < 3 ? made + 1 : 0)
      .map((name) => publish(address('1'), name));
  },
  faults: [],
  crashesMax: 0,
  worldsMax: 10_000,
};
