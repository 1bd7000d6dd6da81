/**
 * Which false formulas of a configuration are refused as constant. The exit codes are those of TLC
 * 1.7.4.
 */
import { expect, test } from 'vitest';
import { grammarFiles } from '../../../../harness/files.ts';
import { check } from '../../../../harness/tla/check.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';
import { loadSpecification } from '../../../../harness/tla/specification.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';

await loadGrammar(grammarFiles);

const text = `---- MODULE Unused ----
VARIABLE x
First(a, b) == a
Init == x = 0
Next == x' = 0
OfStep == First(1 = 2, x')
OfState == First(1 = 2, x)
OfNothing == First(1 = 2, 3)
====`;

test.each([
  ['ACTION_CONSTRAINT OfStep', 0],
  ['CONSTRAINT OfState', 3],
  ['INVARIANT OfState', 12],
  ['INVARIANT OfNothing', 151],
])('a variable in an unused argument makes a formula non-constant: %s', (line, exitCode) => {
  const config = { text: `INIT Init NEXT Next ${line}`, file: 'Unused.cfg' };
  const resolver = memoryResolver({ 'Unused.tla': text });
  const outcome = check(loadSpecification({ resolver, specPath: 'Unused.tla', config }));
  expect(outcome.exitCode).toBe(exitCode);
});
