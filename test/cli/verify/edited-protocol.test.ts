/** A reader edits a bundled protocol. The commands run in a copy of the checkout. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkoutCopy } from '../checkout-copy.ts';

const checkout = checkoutCopy();
const name = 'two-phase-commit/textbook';
const module = 'specs/two-phase-commit/TextbookTwoPhaseCommit.tla';
const timeout = 180_000;

/** Returns the number of the edited line. The edit is undone when the test ends. */
function edit(file: string, old: string, replacement: string) {
  const path = join(checkout, file);
  const text = readFileSync(path, 'utf8');
  expect(text).toContain(old);
  writeFileSync(path, text.replace(old, replacement));
  onTestFinished(() => writeFileSync(path, text));
  return text.slice(0, text.indexOf(old)).split('\n').length;
}

function run(...words: string[]) {
  const options = { cwd: checkout, encoding: 'utf8', env: { ...process.env, CI: '' } } as const;
  return spawnSync(process.execPath, ['bin/lockstep.js', ...words], options);
}

const verify = () => run('verify', name, '--jobs', '1', '--fresh');
const keepsVotes = [
  `/\\ decision' = "aborted"\n    /\\ votes' = {}`,
  `/\\ decision' = "aborted"\n    /\\ votes' \\in {{}, votes}`,
] as const;

test('a violated property is announced at once, and reported before other differences', {
  timeout,
}, () => {
  edit(module, '/\\ votes = RM', '/\\ votes # {}');
  const { status, stdout, stderr } = verify();
  expect(stderr).toMatch(/fails in check: MCTextbookTwoPhaseCommit.cfg violates\s+\w+/);
  expect(stdout).toMatch(/check +MCTextbookTwoPhaseCommit.cfg: violates \w+/);
  expect(stdout).not.toContain('--update');
  expect([12, 13]).toContain(status);
});

test('an edit that makes the search endless is unknown', { timeout }, () => {
  edit(
    module,
    `Restart ==\n    /\\ votes' = {}`,
    `Restart ==\n    /\\ votes' \\in {{}, votes \\cup {ToString(Cardinality(votes))}}`,
  );
  edit(module, 'CONSTANTS', 'EXTENDS FiniteSets, TLC\nCONSTANTS');
  edit(module, '    /\\ votes \\subseteq RM\n', '');
  edit(module, '/\\ votes = RM', '/\\ RM \\subseteq votes');
  const { status, stdout } = run('check', name, '--config', 'MCTextbookTwoPhaseCommit.cfg');
  expect(stdout).toContain('may have made it endless');
  expect(status).toBe(2);
});

test('a changed count is a remark, until the command that it names records the count', {
  timeout,
}, () => {
  edit(module, keepsVotes[0], keepsVotes[1]);
  const { status, stdout } = run('check', name);
  expect(stdout).toMatch(/MCTextbookTwoPhaseCommit.cfg: distinct \d+, expected \d+/);
  expect(stdout).toContain(`npx lockstep check ${name} --update`);
  expect(status).toBe(0);
  expect(run('check', name, '--update').status).toBe(0);
  expect(run('check', name).stdout).not.toContain('--update');
});

test('an exception in the model names its line', { timeout }, () => {
  const file = `models/${name}.ts`;
  const line = edit(file, `callsOf(world, node) === 0`, `world.missing.calls === 0`);
  const { status, stderr } = verify();
  expect(stderr.replaceAll('\\', '/')).toContain(`threw TypeError at ${file}:${line}:`);
  expect(status).toBe(64);
});
