/**
 * A VIEW can tell the images of a state apart, so the counts depend on the image that SYMMETRY
 * chooses. TLC's choice depends on the variables' names. The counts here are TLC 1.7.4's.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { run } from '../run.ts';

const terms = readFileSync(new URL('../../../../bench/large/Terms.tla', import.meta.url), 'utf8');
const body = `${terms.replace(/^-+ MODULE.*|^=+$/gm, '')}
Waiting == <<epoch, role, backers, stored, {m \\in DOMAIN net : net[m] = 1}>>`;
const config = `
CONSTANTS Node = {n1, n2, n3, n4} Nobody = Nobody Rounds = 2 MessagesMax = 11
SPECIFICATION Spec CONSTRAINT Few VIEW Waiting SYMMETRY Nodes CHECK_DEADLOCK FALSE`;

test.each([
  ['net', 8982],
  ['bag', 8989],
])('with a bag of messages named %s, there are %i states', (name, distinct) => {
  expect(run(body.replace(/\bnet\b/g, name), config)).toMatchObject({ verdict: 'ok', distinct });
});
