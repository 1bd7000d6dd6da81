/** Known bugs of configuration distribution, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/config-distribution/${name}.ts`;

export const mutants: readonly Mutant[] = [
  {
    name: 'a restarted proxy has no last known good configuration',
    source: 'Weiss and Furr, Static stability',
    harm: 'A proxy that restarts during an outage of the control plane serves nothing.',
    code: [patch(file('proxy'), 'restart', 'records.at(-1) ?? noConfig', 'noConfig')],
    spec: brokenSpec('MCConfigDistributionBrokenNoLastKnownGood.cfg', 'StaticStabilityInv'),
    demonstration:
      'a proxy restarts with its last known good configuration while everything else is down',
  },
  {
    name: 'a configuration is loaded before its limits are checked',
    source: 'Cloudflare, 18 November 2025',
    harm: 'An oversized feature file reaches every proxy, and requests fail.',
    code: [patch(file('proxy'), 'adopt', '!isUsable(seen, entriesMax)', 'false')],
    spec: brokenSpec('MCConfigDistributionBrokenUnchecked.cfg', 'BadConfigNeverAppliedInv'),
    demonstration:
      'a configuration with too many entries is rejected, and the next good one is applied',
  },
  {
    name: 'a delta is applied after a gap',
    source: 'reordered or lost deltas',
    harm: 'The proxy serves a mixture that nobody published.',
    code: [
      patch(file('proxy'), 'receiveDelta', '!== state.seen.version + 1', '<= state.seen.version'),
      patch(
        file('proxy'),
        'receiveDelta',
        'nextConfig(state.seen, changes)',
        '{ ...nextConfig(state.seen, changes), version }',
      ),
    ],
    spec: brokenSpec('MCConfigDistributionBrokenNoSequenceCheck.cfg', 'NoTornSnapshotInv'),
  },
  {
    name: 'an older snapshot is accepted after a failover',
    source: 'a lagging replica of the store',
    harm: 'A change that took effect is undone.',
    code: [patch(file('proxy'), 'receiveSnapshot', '<= state', '=== state')],
    spec: brokenSpec('MCConfigDistributionBrokenOlder.cfg', 'VersionMonotoneProp'),
    demonstration: 'the older snapshot of a lagging store is ignored',
  },
  {
    name: 'the checksum is not verified',
    source: 'a torn or corrupt file',
    harm: 'The proxy serves a configuration without its entries.',
    code: [
      patch(
        file('snapshot'),
        'decodeSnapshot',
        'file.slice(0, checksumDigits) !== checksumOf(content)',
        "!content.includes(']]')",
      ),
    ],
    spec: brokenSpec('MCConfigDistributionBrokenNoChecksum.cfg', 'NoTornSnapshotInv'),
    demonstration: 'a corrupt file is ignored, and the next upload replaces it',
  },
  {
    name: 'polls have no jitter after a restart',
    source: 'Google Cloud, 12 June 2025',
    harm: 'Tasks that restart together overload their store, and recovery takes hours.',
    code: [patch(file('proxy'), 'restart', 'offset + 1', 'records.length > 0 ? 1 : offset + 1')],
    spec: brokenSpec('MCScheduleBrokenNoJitter.cfg', 'LoadLeCapInv'),
  },
  {
    name: 'snapshots are not padded',
    source: 'MacCárthaigh, constant work',
    harm: 'The full load is first tried on the day when the table is full, and may then cause an outage.',
    code: [patch(file('snapshot'), 'encodeSnapshot', "json + ' '.repeat(padding)", 'json')],
    spec: brokenSpec('MCConfigDistributionBrokenUnpadded.cfg', 'ConstantWorkProp'),
  },
];
