/** Known bugs of causal stores, in the code and in the specification. Each source ends with what a client loses. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';
import { names } from './scenarios.ts';

const file = (name: string): string => `impl/cops-causal/${name}.ts`;
const exactCheck = 'hasApplied(shard.store, check.version)';

export const mutants: readonly Mutant[] = [
  {
    name: 'a remote write is applied without a dependency check',
    source: 'Lloyd et al. 2011, section 4.3',
    harm: 'A reader sees a comment on a photo that does not exist.',
    code: [patch(file('replication'), 'receiveWrite', 'write.context.nearest', '[]')],
    shownBy: names.waits,
    spec: brokenSpec('MCCopsBrokenNoCheck.cfg', 'CausalVisibleInv'),
  },
  {
    name: 'a get does not extend the context',
    source: 'Lloyd et al. 2011, section 4.2',
    harm: 'A reader sees an answer before its question.',
    code: [patch(file('context'), 'afterRead', '[...context.nearest, ...read]', 'context.nearest')],
    shownBy: names.reply,
    spec: brokenSpec('MCCopsBrokenForgetReads.cfg', 'CausalVisibleInv'),
  },
  {
    name: 'the write that arrives last wins',
    source: 'Lloyd et al. 2011, section 3.2',
    harm: 'Two data centres return different values for ever.',
    code: [patch(file('store'), 'withWrite', 'store.versions.get(key) ?? new Map()', 'new Map()')],
    shownBy: names.conflict,
    spec: brokenSpec('MCCopsBrokenLastArrival.cfg', 'ConvergenceInv'),
  },
  {
    name: 'an older version satisfies a dependency',
    source: 'Lloyd et al. 2011, section 4.3',
    harm: 'A reader sees a comment beside the previous photo.',
    code: [
      patch(file('replication'), 'checkDependency', exactCheck, 'shard.store.versions.size > 0'),
    ],
    shownBy: names.newer,
    spec: brokenSpec('MCCopsBrokenAnyVersion.cfg', 'CausalVisibleInv'),
  },
  {
    name: 'a newer, concurrent version satisfies a dependency',
    source: 'Lloyd et al. 2013 check operations, not versions',
    harm: 'A reader sees a write without the writes on which its dependency depends.',
    code: [
      patch(
        file('replication'),
        'checkDependency',
        exactCheck,
        'shard.store.clock >= check.version',
      ),
    ],
    shownBy: names.newer,
    spec: brokenSpec('MCCopsBrokenNewerVersion.cfg', 'CausalVisibleInv'),
  },
  {
    name: 'a get-transaction has no second round',
    source: 'Lloyd et al. 2011, section 4.4',
    harm: 'A reader combines an old access list with a new, private album.',
    code: [patch(file('client'), 'receiveValue', 'stale.length === 0', 'true')],
    shownBy: names.snapshot,
    spec: brokenSpec('MCCopsGtBrokenOneRound.cfg', 'ConsistentCutInv'),
  },
  {
    name: 'a get-transaction takes collected dependencies for none',
    source: 'Lloyd et al. 2011, section 5.1',
    harm: 'A slow get-transaction returns an inconsistent cut.',
    code: [patch(file('store'), 'collected', 'horizon: version', 'horizon: 0')],
    shownBy: names.collected,
    spec: brokenSpec('MCCopsGtBrokenNoHorizon.cfg', 'ConsistentCutInv'),
  },
  {
    name: 'dependencies are collected before every data centre has the write',
    source: 'Lloyd et al. 2011, section 5.1',
    harm: 'A remote reader sees a comment without its photo.',
    code: [patch(file('checkpoint'), 'stableVersion', 'id - 1', 'id')],
    shownBy: names.early,
    spec: brokenSpec('MCCopsBrokenEarlyCollect.cfg', 'CausalVisibleInv'),
  },
  {
    name: 'a session moves without a dependency check',
    source: 'Terry et al. 1994',
    harm: 'A client misses its own write.',
    code: [patch(file('client'), 'begin', 'client.context.nearest', '[]')],
    shownBy: names.moves,
    spec: brokenSpec('MCCopsBrokenMove.cfg', 'SessionGuaranteesInv'),
  },
  {
    name: 'a late reply to an earlier move completes the current one',
    source: 'A duplicate from another data centre',
    harm: 'A client misses its own write.',
    code: [
      patch(
        file('client'),
        'receiveSatisfied',
        'reply.tag !== client.number',
        'reply.tag > client.number',
      ),
    ],
    shownBy: names.moves,
  },
];
