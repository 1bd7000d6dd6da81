/** The asynchronous mode loses no more than the reported lag, but is not linearizable. The smallest history that shows it is kept. */

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { timer, work } from '../../../harness/conformance/moves.ts';
import { toHistory } from '../../../harness/conformance/replay/operations.ts';
import type { Move } from '../../../harness/conformance/scenario.ts';
import type { History } from '../../../harness/consistency/history.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { type KvInput, type KvOutput, kv } from '../../../harness/consistency/objects/kv.ts';
import { applyDetailed } from '../../../harness/simulation/apply.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import type { Answered } from '../../../impl/primary-backup/message.ts';
import { primaryBackup } from '../../../impl/primary-backup/primary-backup.ts';
import type { Mode } from '../../../impl/primary-backup/setting.ts';
import { lossWithinLag } from '../../../models/primary-backup/loss.ts';
import { get, put } from '../../../models/primary-backup/workload.ts';

const storeOf = (mode: Mode) =>
  primaryBackup({
    replicas: ['n1', 'n2', 'n3'],
    clients: ['alice', 'bob', 'carol'],
    numbersAtOnce: 3,
    mode,
    lagMax: 2,
    epochMax: 8,
    asks: 'everybody',
    registersDisks: false,
  });

/** Coarse moves. The other replicas do not learn what n1 does alone. */
const moves = new Map<string, readonly Move[]>([
  ['alice writes', [() => [put('alice', 'new')]]],
  ['bob reads', [() => [get('bob')]]],
  ['n1 works alone', [work('alice', 'bob', 'n1')]],
  ['n2 and n3 work', [work('bob', 'n2', 'n3')]],
  ['all work', [work('alice', 'bob', 'n1', 'n2', 'n3')]],
  ['n1 is replaced', [() => [timer('coordinator', 'watch')], work('coordinator', 'n2', 'n3')]],
]);
const lists = fc.array(fc.constantFrom(...moves.keys()), { maxLength: 10 });

function play(mode: Mode, list: readonly string[]): World {
  let world = createWorld(storeOf(mode), { network: 'copies' });
  for (const move of ['all work', ...list].flatMap((name) => moves.get(name) ?? []))
    for (const event of move(world)) world = applyDetailed(world, event)?.after ?? world;
  return world;
}

/** Without the lags. */
function isLinearizable({ history }: World): boolean {
  const values = history.map((one) => {
    if (one.outcome?.type !== 'ok') return one;
    const { value } = one.outcome.output as Answered;
    return { ...one, outcome: { type: 'ok', output: value } as const };
  });
  const known = toHistory(values) as History<KvInput, KvOutput>;
  return checkLinearizable(known, kv).verdict === 'ok';
}

const verdictOf = (world: World) => lossWithinLag.judge({ world, steps: [] }).verdict;

describe('an asynchronous primary', () => {
  test('loses no more than the reported lag', () => {
    for (const list of fc.sample(lists, { seed: 5, numRuns: 300 }))
      expect(verdictOf(play('asynchronous', list))).toBe('ok');
  });

  test('is not linearizable: an acknowledged write is lost', () => {
    const claim = fc.property(lists, (list) => isLinearizable(play('asynchronous', list)));
    const found = fc.check(claim, { seed: 5, numRuns: 3000 });
    expect(found.counterexample).toMatchInlineSnapshot(`
      [
        [
          "alice writes",
          "n1 is replaced",
          "n1 works alone",
          "bob reads",
          "n2 and n3 work",
        ],
      ]
    `);
    const [list] = found.counterexample as [string[]];
    expect(isLinearizable(play('semi-synchronous', list))).toBe(true);
  });
});

test('a semi-synchronous primary is linearizable on the same lists', () => {
  for (const list of fc.sample(lists, { seed: 5, numRuns: 300 }))
    expect(isLinearizable(play('semi-synchronous', list))).toBe(true);
});
