/** Variants that share generated code behave as specifications that are compiled alone. */
import { beforeAll, expect, test } from 'vitest';
import { grammarFiles } from '../../../harness/files.ts';
import { loadSpec } from '../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../harness/tla/resolver.ts';
import type { Spec, State } from '../../../harness/tla/spec.ts';
import { loadGrammar } from '../../../harness/tla/syntax/grammar.ts';
import { toPlain } from '../../../harness/tla/values/convert.ts';
import { withGivenConstants } from '../../../harness/tla/variants.ts';

beforeAll(() => loadGrammar(grammarFiles));

const files = {
  resolver: memoryResolver({
    'Jar.tla': `---- MODULE Jar ----
EXTENDS Integers, FiniteSets
CONSTANTS Low, High, Name
VARIABLES v1, seen
Fits(a, b) == LET gap(c) == c - a IN gap(b) \\in Low..High
Add(n, k) == Fits(v1, k) /\\ v1' = k - Low /\\ seen' = seen \\cup {[v2 |-> n]}
Init == v1 = Low /\\ seen = {}
Next == \\E n \\in Name, k \\in -2..3 : Add(n, k)
Small == Cardinality({k \\in Low..High : k < v1}) < 2
====`,
  }),
  specPath: 'Jar.tla',
  config: {
    text: 'INIT Init NEXT Next INVARIANT Small CONSTANTS Low = 0 High = 0 Name = {}',
    file: 'Jar.cfg',
  },
};

function stepsOf(spec: Spec) {
  const first = spec.initialStates()[0] as State;
  return spec.successors(first).map(({ args, state }) => ({
    state: state.map(toPlain),
    violated: spec.violatedInvariant(state),
    repeats: spec.isNextAs('Add', args, state, state),
  }));
}

test('each variant keeps its own constants, also when they are used in turn', () => {
  const root = loadSpec(files);
  const all = [-1, 0, 1].flatMap((Low) =>
    [1, 2].map((High) => ({ Low, High, Name: new Set(['a', `v${High}`]) })),
  );
  const alone = all.map((constants) => stepsOf(loadSpec({ ...files, constants })));
  expect(new Set(alone.map((steps) => JSON.stringify(steps))).size).toBe(all.length);
  const variants = all.map((constants, at) => withGivenConstants(root, constants, String(at)));
  expect([...variants, ...variants].map(stepsOf)).toEqual([...alone, ...alone]);
});
