/** Known bugs of causal stores, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/cops-causal/${name}.ts`;
const exactCheck = 'hasApplied(shard.store, check.version)';

export const mutants: readonly Mutant[] = [
  {
    name: 'a remote write is applied without a dependency check',
    source: 'Lloyd et al. 2011, section 4.3',
    harm: 'A reader sees a comment on a photo that does not exist.',
    code: [patch(file('replication'), 'receiveWrite', 'write.context.nearest', '[]')],
    demonstration: 'a comment that overtakes its photo waits for it',
    spec: brokenSpec('MCCopsBrokenNoCheck.cfg', 'CausalVisibleInv'),
  },
  {
    name: 'a get does not extend the context',
    source: 'Lloyd et al. 2011, section 4.2',
    harm: 'A reader sees an answer before its question.',
    code: [patch(file('context'), 'afterRead', '[...context.nearest, ...read]', 'context.nearest')],
    spec: brokenSpec('MCCopsBrokenForgetReads.cfg', 'CausalVisibleInv'),
  },
  {
    name: 'the write that arrives last wins',
    source: 'Lloyd et al. 2011, section 3.2',
    harm: 'Two data centres return different values for ever.',
    code: [patch(file('store'), 'withWrite', 'store.versions.get(key) ?? new Map()', 'new Map()')],
    demonstration: 'concurrent puts converge to the last writer',
    spec: brokenSpec('MCCopsBrokenLastArrival.cfg', 'ConvergenceInv'),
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
    spec: brokenSpec('MCCopsBrokenNewerVersion.cfg', 'CausalVisibleInv'),
  },
  {
    name: 'a get-transaction has no second round',
    source: 'Lloyd et al. 2011, section 4.4',
    harm: 'A reader combines an old access list with a new, private album.',
    code: [patch(file('client'), 'receiveValue', 'again.length === 0', 'true')],
    demonstration: 'a get-transaction reads a key again if another result depends on it',
    spec: brokenSpec('MCCopsGtBrokenOneRound.cfg', 'ConsistentCutInv'),
  },
  {
    name: 'dependencies are collected before every data centre has the write',
    source: 'Lloyd et al. 2011, section 5.1',
    harm: 'A remote reader sees a comment without its photo.',
    code: [patch(file('checkpoint'), 'stableVersion', 'id - 1', 'id')],
    spec: brokenSpec('MCCopsBrokenEarlyCollect.cfg', 'CausalVisibleInv'),
  },
  {
    name: 'a session moves without a dependency check',
    source: 'Terry et al. 1994',
    harm: 'A client misses its own write.',
    code: [patch(file('client'), 'begin', 'client.context.nearest', '[]')],
    spec: brokenSpec('MCCopsBrokenMove.cfg', 'SessionGuaranteesInv'),
  },
];
