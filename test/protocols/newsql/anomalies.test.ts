/**
 * Without a rule of the protocol, a scenario that the code passes gives the clients a named
 * anomaly. Only their history is judged here, without the specification.
 */

import { expect, test } from 'vitest';
import type { Model } from '../../../harness/conformance/model/model.ts';
import { played } from '../../../harness/conformance/model/moves.ts';
import type { Move } from '../../../harness/conformance/model/scenario.ts';
import { createModuleGraph } from '../../../harness/conformance/mutants/module-graph.ts';
import { applyPatches, loadCompiler } from '../../../harness/conformance/mutants/patch.ts';
import { judgeTransactions } from '../../../harness/consistency/transactions/judge.ts';
import { moduleHost } from '../../../harness/files.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { Protocol } from '../../../impl/protocol.ts';
import { append } from '../../../models/lib/transactions/moves.ts';
import { historyOf } from '../../../models/newsql/condition.ts';
import { model } from '../../../models/newsql/model.ts';
import { boot, untilAnswered } from '../../../models/newsql/moves.ts';
import { everything, transaction } from '../../../models/newsql/workload.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { root } from '../../../scripts/repository.ts';
import { isWhole } from '../../effort.ts';

/** The anomaly that violates the weakest of these levels, or `none`. */
function anomalyOf(protocol: Protocol, moves: readonly unknown[]): string {
  const run = played(createWorld(protocol, model.replay.options), moves as Move[]);
  if (typeof run === 'string') return run;
  const { levels } = judgeTransactions(historyOf(run.world));
  for (const level of [
    'read-atomic',
    'snapshot-isolation',
    'serializable',
    'strict-serializable',
  ] as const) {
    const result = levels[level];
    const cause = result.verdict === 'violation' && result.by ? levels[result.by] : result;
    if (cause.verdict === 'violation') return cause.witness?.anomaly ?? level;
  }
  return 'none';
}

const staleRead = 'G-single-realtime';

/** One write of a transaction is seen, and then another one is missing. */
const halfSeen = 'G-monotonic';

const anomalies = [
  ['no commit wait', staleRead],
  ['a snapshot read ignores prepared transactions', halfSeen],
  ['reads take no locks', 'write-skew'],
  ['a client executes a transaction again when its commit is not answered', 'duplicate-elements'],
].slice(0, isWhole ? undefined : 1);

const host = moduleHost(root, (await locateModel('newsql')).project.load);
const graph = createModuleGraph(host);

test.each(anomalies)('%s: %s', async (name, anomaly) => {
  const { code = [], demonstration } = model.mutants.find((mutant) => mutant.name === name) ?? {};
  const patched = applyPatches(code, (file) => host.read(file), await loadCompiler());
  const mutated = (await graph.load('models/newsql/model.ts', patched)).model as Model;
  const { events = [] } =
    model.scenarios?.find((scenario) => scenario.name === demonstration) ?? {};
  expect(anomalyOf(mutated.replay.protocol, events)).toBe(anomaly);
});

test.each([
  [3, 'none'],
  [12, staleRead],
])('with a stated error of 3, clocks that are off by %i give the anomaly %s', (error, anomaly) => {
  const clocks = { offsets: [-error, error] } as const;
  const moves = [
    ...boot(clocks),
    transaction('alice', append('y', 'A')),
    untilAnswered('alice', clocks),
    transaction('bob', everything),
    untilAnswered('bob', clocks),
  ];
  expect(anomalyOf(model.replay.protocol, moves)).toBe(anomaly);
});
