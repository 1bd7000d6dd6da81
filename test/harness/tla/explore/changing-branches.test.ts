import { expect, test } from 'vitest';
import { grammarFiles } from '../../../../harness/files.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';
import type { Successor } from '../../../../harness/tla/spec.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { show } from '../../../../harness/tla/values/print.ts';

const body = String.raw`EXTENDS Naturals
VARIABLES x, y, sent
Init == x = 0 /\ y = 0 /\ sent = {1, 2}
Set(v) == v' = 1
Both(n) == x' = n /\ y' = n /\ UNCHANGED sent
Left(n) == x' = n /\ UNCHANGED <<y, sent>>
Right(n) == y' = n /\ x' = x /\ UNCHANGED sent
Receive == \E n \in sent : Left(n) \/ Right(n) \/ (sent' = sent \ {n} /\ UNCHANGED <<x, y>>)
Reset == FALSE
Jump == x' = 2 /\ UNCHANGED <<y, sent>>
Pass(v, w) == Set(v) /\ UNCHANGED <<w, sent>>
Next == \/ \E n \in 1..2 : Both(n) \/ Left(n)
        \/ Receive \/ Reset \/ Pass(x, y) \/ Pass(y, x)
        \/ x = 0 /\ Right(2)`;

test('a change has the same steps, with the same labels, among the branches that can make it', async () => {
  await loadGrammar(grammarFiles);
  const spec = loadSpec({
    resolver: memoryResolver({ 'Test.tla': `---- MODULE Test ----\n${body}\n====` }),
    specPath: 'Test.tla',
    config: { text: 'INIT Init NEXT Next CONSTANT Reset <- Jump', file: 'Test.cfg' },
  });
  const [from = []] = spec.initialStates();
  const all = spec.successors(from);
  expect(all.length).toBe(14);
  for (const { state: to } of all) {
    const labels = (steps: readonly Successor[]) =>
      steps
        .filter(({ state }) => state.every((value, at) => value === to[at]))
        .map(({ action, args }) => `${action}(${args.map((value) => show(value))})`);
    const changed = [...from.keys()].filter((at) => from[at] !== to[at]);
    expect(labels(spec.successorsChanging(from, changed))).toEqual(labels(all));
  }
});
