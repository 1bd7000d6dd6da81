/** Names, keys and messages of a model stay text in everything that is printed or written. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { sarif } from '../../../harness/conformance/report/sarif.ts';
import { printable, printableLines } from '../../../harness/printable.ts';
import { command } from '../../../scripts/command/output.ts';
import { OwnFolder } from '../own-folder.ts';
import { lamp } from '../results.ts';

const odd = 'x\n[ok]\n::error::y\u001b[2J\u009b\u202e';
const forged = /^\s*(\[ok\]|::error)|(?!\n)\p{Cc}|\u202e/mu;
const own = new OwnFolder();
const read = (file: string): string => readFileSync(join(own.path, file), 'utf8');

beforeAll(async () => {
  await own.run('new', 'tally', '--no-spec');
  own.change('tally/tally.ts', "{ kind: 'persist', record: id }, ", '');
  own.change('tally/model.ts', "name: 'tally'", `name: ${JSON.stringify(`${odd}\ud800`)}`);
  for (const file of ['tally/tally.ts', 'tally/model.ts']) {
    const text = read(file).replace(/'(client|again)'/g, (_, name) => JSON.stringify(name + odd));
    writeFileSync(join(own.path, file), text);
  }
});
afterAll(() => own.remove());

test.each(['fuzz --seed 1', 'fuzz --seed 1 --details', 'verify --details'])(
  '%s prints no forged line',
  async (words) => {
    const { status, stdout, stderr } = await own.run(...words.split(' '), 'tally', '--jobs', '1');
    expect([status, stdout], stderr).toEqual([12, expect.stringContaining(printable(odd))]);
    expect(`${stderr}${stdout}`).not.toMatch(forged);
  },
);

test("verify writes its files, and SARIF points to the model's own", async () => {
  expect((await own.run('verify', 'tally', '--jobs', '1')).stdout).not.toMatch(forged);
  expect(read('out/latest/results.sarif')).toContain('"uri": "tally/model.ts"');
  const files = readdirSync(join(own.path, 'out/latest/failures'));
  expect(read(`out/latest/failures/${files.find((name) => name.endsWith('.mmd'))}`)).not.toMatch(
    forged,
  );
});

test('a lone surrogate in a name gives a valid URI', () => {
  const protocols = [{ ...lamp, name: '\ud800', check: [] }];
  expect(sarif({ verdict: 'vacuous', protocols }, '1')).toContain('models/%EF%BF%BD/model.ts');
});

test('a report keeps its lines and ordinary text, and none of them is a verdict or a command', () => {
  const ordinary = 'P0:: a \\in S\n\tstd::map ::1 [ok] größe 名前 👩‍💻';
  expect(printableLines(ordinary)).toBe(ordinary);
  expect(printableLines('[ok]\n  ::error::a ##[error]')).toBe(
    '\\x5bok]\n  \\x3a:error::a \\x23#[error]',
  );
});

test('a printed command is one line, from which the shell reads the same words', () => {
  const line = command('printf', '%s', `${odd}'\\1`);
  expect(line).toMatch(/^[ -~]+$/);
  expect(execFileSync('bash', ['-c', line], { encoding: 'utf8' })).toBe(`${odd}'\\1`);
});
