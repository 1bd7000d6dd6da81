import { expect, test } from 'vitest';
import { run } from '../run.ts';

const head = `
EXTENDS Integers
VARIABLE x
Init == x = 2
Next == x' = x
`;

test.each([
  ['f[n \\in 0..2] == f[n - 1] + 1\nInv == f[x] > 0', '-1\nwhich is not in its domain'],
  ['Inv == LET f[n \\in 0..x] == f[n - 1] + 1 IN f[x] > 0', '-1\nwhich is not in its domain'],
  ['f[n \\in 0..2] == IF n = 0 THEN 1 \\div n ELSE f[n - 1]\nInv == f[x] > 0', 'is 0'],
])('an error in a recursive function is reported with its cause: %s', (text, cause) => {
  const { report } = run(`${head}${text}`, 'INIT Init NEXT Next INVARIANT Inv');
  expect(report.replace(/\n +/g, '\n')).toContain(cause);
});
