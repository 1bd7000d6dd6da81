/** The collector's memory, which the specifications do not bound. */
import { nodeInvariant } from 'lockstep/model';
import type { Collector } from '../../impl/slo-alerting/collector.ts';
import { objective } from './scopes.ts';

const longest = Math.max(...objective.rules.map(({ long }) => long));

export const invariants = [
  nodeInvariant<Collector>(
    'no beat is kept beyond the longest window',
    (_, node) => node === 'collector',
    ({ watches }) => [...watches.values()].every(({ recent }) => recent.length <= longest),
  ),
];
