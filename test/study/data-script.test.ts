/** How a page's code and data are packed into scripts. */
import { runInNewContext } from 'node:vm';
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { loadCompiler } from '../../harness/conformance/mutants/patch.ts';
import { fromBase85, toBase85 } from '../../study/base85.ts';
import { compileModule, compileModules } from '../../study/collect/compiled-modules.ts';
import { dataScripts, readDataScript } from '../../study/data-script.ts';
import type { ProtocolData } from '../../study/player/data.ts';

const compilation = { compiler: await loadCompiler(), functions: [] };

test.prop([fc.uint8Array()], { seed: 1 })('bytes survive base85 in a string literal', (bytes) => {
  expect(fromBase85(runInNewContext(`"${toBase85(bytes)}"`))).toEqual(bytes);
});

test('pages share a library module if its text is the same, and keep their own modules', () => {
  const scriptsOf = (name: string, library: string) => {
    const modules = [
      [`impl/${name}/node.ts`, name],
      ['impl/lib/quorum.ts', library],
    ];
    return dataScripts({ name, modules } as unknown as ProtocolData);
  };
  const { shared, own } = scriptsOf('one', 'old');
  expect(shared.size).toBe(1);
  expect(scriptsOf('two', 'old').shared).toEqual(shared);
  expect([...scriptsOf('two', 'new').shared.keys()]).not.toEqual([...shared.keys()]);
  expect(readDataScript(own)?.modules).toEqual([['impl/one/node.ts', 'one']]);
});

test('compiled code keeps the spaces that have a meaning', () => {
  const source = `let a = 3\nexports.all = [a - -1, a++ + ++a, 1 .toFixed(1), / x/ instanceof RegExp, \` \${a}\n b\`, 8 / /2/.source]`;
  const exports = {};
  runInNewContext(compileModule('a.ts', source, compilation), { exports });
  expect(exports).toEqual({ all: [4, 8, '1.0', true, ' 5\n b', 4] });
});

test('what only `run` and `soak` import stays out of the page', () => {
  const files: Record<string, string> = {
    'model.ts': `import { mapping } from './mapping.ts'; import { run } from './run.ts'; import { big } from './soak.ts';
      export const other = { run: 7 }; export const model = { mapping, run, soak: { protocol: big } };`,
    'mapping.ts': 'export const mapping = {};',
  };
  const modules = compileModules('model.ts', (file) => files[file], compilation);
  expect([...modules.keys()]).toEqual(['model.ts', 'mapping.ts']);
  expect(modules.get('model.ts')).toContain('{run:7}');
});
