/** A step is labelled by the named disjunct that it takes, and never by a shared helper. */
import { beforeAll, expect, test } from 'vitest';
import { grammarFiles } from '../../../harness/files.ts';
import { loadSpec } from '../../../harness/tla/engine.ts';
import { openRelation } from '../../../harness/tla/open-relation.ts';
import { memoryResolver } from '../../../harness/tla/resolver.ts';
import type { State, Successor } from '../../../harness/tla/spec.ts';
import { loadGrammar } from '../../../harness/tla/syntax/grammar.ts';

beforeAll(() => loadGrammar(grammarFiles));

const definitions = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES x, y
Init == x = 0 /\ y = 0
A == x' = 1
B(n) == x' = n + y'
Receive(n) == y' = n
Step(n) == Receive(n) /\ (A \/ B(n))
Reply == A \/ x' = 5
Either == Reply \/ B(7)
One == y' = 1 /\ Either
Two == y' = 2 /\ Either
`;

test.each([
  [String.raw`x = 0 /\ y' = 0 /\ (A \/ \E n \in {2, 3} : B(n))`, 'A B2 B3'],
  [String.raw`(A \/ Reply) /\ y' = 1`, 'A A Reply'],
  [String.raw`\E n \in {2, 3} : Step(n)`, 'A A B2 B3'],
  [String.raw`(x = 0 /\ A /\ y' = 1) \/ (Receive(2) /\ x' = 9)`, 'A Receive2'],
  [String.raw`(x = 1 /\ x' = 0 /\ y' = 0) \/ (Receive(2) /\ (A \/ B(3)))`, 'A B3'],
  [String.raw`One \/ Two`, 'One One One Two Two Two'],
])('the steps of %s are %s', (next, labels) => {
  const spec = loadSpec({
    resolver: memoryResolver({ 'M.tla': `${definitions}Next == ${next}\n====` }),
    specPath: 'M.tla',
    config: { text: 'INIT Init NEXT Next', file: 'M.cfg' },
  });
  const initial = spec.initialStates()[0] as State;
  const relation = openRelation(spec);
  const steps = relation.stepper()(initial, []);
  expect(steps.map(({ action, args }) => `${action}${args}`).join(' ')).toBe(labels);
  expect(relation.steps).toEqual(expect.arrayContaining(steps.map(({ action }) => action)));
  const statesOf = (all: readonly Successor[]) => all.map(({ state }) => `${state}`).sort();
  expect(statesOf(steps)).toEqual(statesOf(spec.successors(initial)));
});
