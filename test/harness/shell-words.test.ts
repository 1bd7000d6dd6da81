/** test/wine/wine.test.ts gives the same words to cmd.exe. */
import { spawnSync } from 'node:child_process';
import { fc, test as property } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { commandLine, foreignCommandLine, unescapedWord } from '../../harness/shell-words.ts';
import { awkwardWords } from '../awkward-words.ts';
import { lockstep } from '../cli/command.ts';

test('on Windows, ordinary words stay readable', () => {
  const words = ['npx', 'lockstep', 'check', 'my specs/A.tla', '--const', 'N=3', '--inv', 'x > 0'];
  expect(commandLine(words, 'windows')).toBe(
    'npx lockstep check "my specs/A.tla" --const N=3 --inv "x > 0"',
  );
});

property.prop(
  [fc.oneof(fc.string(), fc.string({ unit: 'binary' }), fc.constantFrom(...awkwardWords))],
  { seed: 1, numRuns: 2000 },
)('on Windows, a word has nothing that either shell interprets, and is read back', (word) => {
  const [, bare, quoted] =
    /^(?:([\w+=:./-]+)|"([^"$`%\n]*[^"$`%\n\\])")$/.exec(commandLine([word], 'windows')) ?? [];
  expect(unescapedWord(bare ?? quoted ?? 'not one word')).toBe(word);
});

test.each(['x>3', 'a&b', '{"a":"x|y"}'])(
  'on Windows, %s is safe even without its quotes',
  (word) => {
    expect(commandLine([word], 'windows')).not.toMatch(/[<>&|^]/);
  },
);

test('another program never gets an escaped word', () => {
  expect(foreignCommandLine(['curl', '-H', 'a: b'], 'windows')).toBe('curl -H "a: b"');
  expect(foreignCommandLine(['curl', '-d', '{"a":1}'], 'windows')).toMatch(
    /^curl -d '{"a":1}' +# in a POSIX shell/,
  );
});

test('the command line reads an escaped word', async () => {
  const { stderr } = await lockstep(['check', commandLine(['5%.tla'], 'windows').slice(1, -1)]);
  expect(stderr).toContain('there is no file 5%.tla');
});

const hasPowerShell = spawnSync('pwsh', ['-Version']).status === 0;

// `Legacy` is how Windows PowerShell 5.1 passes words. The function stands for npx.ps1.
test.runIf(hasPowerShell).each(['Legacy', 'Standard'])(
  'PowerShell passes every word on in its %s mode (skipped without pwsh)',
  (mode) => {
    const script = `$PSNativeCommandArgumentPassing = '${mode}'
      function npx { node -p 'JSON.stringify(process.argv.slice(1))' $args }
      ${commandLine(['npx', 'lockstep', ...awkwardWords], 'windows')}`;
    const encoded = Buffer.from(script, 'utf16le').toString('base64');
    const { stdout } = spawnSync('pwsh', ['-NoProfile', '-EncodedCommand', encoded], {
      encoding: 'utf8',
    });
    expect(JSON.parse(stdout).map(unescapedWord)).toEqual(['lockstep', ...awkwardWords]);
  },
);
