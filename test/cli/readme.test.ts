/**
 * The manual agrees with the program: its commands, exit codes, snippets, links, and the README's
 * failing example.
 */
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { Model } from '../../harness/conformance/model/model.ts';
import { createModuleGraph } from '../../harness/conformance/mutants/module-graph.ts';
import { briefReport } from '../../harness/conformance/report/brief.ts';
import type { Failure } from '../../harness/conformance/result/result.ts';
import { moduleHost } from '../../harness/files.ts';
import { replayModel } from '../../harness/parts.ts';
import { exitCodes } from '../../scripts/command/exit-codes.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { root } from '../../scripts/repository.ts';
import { succeed } from '../package/install.ts';
import { lockstep } from './command.ts';
import { OwnFolder } from './own-folder.ts';

const readme = readFileSync(join(root, 'README.md'), 'utf8');

const commands = readFileSync(join(root, 'docs', 'commands.md'), 'utf8');

test('the manual uses only commands that exist', async () => {
  const used = pages.flatMap(
    (page) => readFileSync(join(root, page), 'utf8').match(/(?<=npx lockstep )[a-z][a-z-]*/g) ?? [],
  );
  const { stdout: help } = await lockstep(['--help']);
  const verbs = [...help.matchAll(/^ {2}([a-z][a-z-]*) .*/gm)].map(([, verb]) => verb);
  expect(used).toContain('verify');
  expect(used.filter((verb) => !verbs.includes(verb))).toEqual([]);
});

test('the page of commands lists the exit codes that there are', () => {
  const listed = [...commands.matchAll(/^\|\s*(\d+) \| /gm)].map(([, code]) => Number(code));
  expect(listed).toEqual(Object.values(exitCodes).sort((a, b) => a - b));
});

test('the edit in the README causes the failure that it shows', async () => {
  const [, file = '', from = '', to = ''] =
    /`(impl\S+\.ts)`:\n\n```diff\n-(.*)\n\+(.*)\n/.exec(readme) ?? [];
  const source = readFileSync(join(root, file), 'utf8');
  expect(source.split(from)).toHaveLength(2);
  const located = await locateModel('two-phase-commit');
  const { model } = await createModuleGraph(moduleHost(root, located.project.load)).load(
    'models/two-phase-commit/model.ts',
    new Map([[file, source.replace(from, to)]]),
  );
  const { failure } = await replayModel({ ...located, ...(model as Model) }, located.project);
  // Which participant times out depends on the random histories.
  const normalised = (text: string) => text.replace(/rm\d/g, 'rm').replace(/(:\d+)+$/gm, '');
  const [, shown = ''] = /```diff.*?```text\n(.*?)\n```/s.exec(readme) ?? [];
  expect(normalised(shown)).toContain(normalised(briefReport(failure as Failure)));
  const lines = shown.split('\n');
  expect([lines.length <= 25, lines.filter(({ length }) => length > 100)]).toEqual([true, []]);
  expect(failure?.scene).toBeDefined();
});

test("the README's action and function are those of the files that it links to", () => {
  const excerpts = [...readme.matchAll(/\]\((\S+)\).*(?:\n.+)*:\n\n```(?:tla|ts)\n([^`]*)```/g)];
  expect(excerpts).toHaveLength(2);
  for (const [, file = '', code = ''] of excerpts)
    expect(readFileSync(join(root, file), 'utf8')).toContain(code);
});

test('the cache that tries an installation fails with the report that the manual shows', async () => {
  const page = readFileSync(join(root, 'docs/installing.md'), 'utf8');
  const [, code = '', shown = ''] = /```js\n(.*?)```.*?```text\n(.*?)\n```/s.exec(page) ?? [];
  const own = new OwnFolder();
  try {
    const file = join(own.path, 'demo.mjs');
    writeFileSync(file, code.replace('lockstep/concurrent', `${root}/concurrent/concurrent.ts`));
    const { message } = await import(pathToFileURL(file).href).catch((error) => error);
    expect(message?.split('\n\nTo repeat')[0]).toBe(shown);
  } finally {
    own.remove();
  }
});

const pagesIn = (folder: string): readonly string[] =>
  readdirSync(join(root, folder)).flatMap((name) =>
    name.endsWith('.md') ? `${folder}/${name}` : [],
  );
const manual = pagesIn('docs');
const reference = pagesIn('docs/reference');
const pages = ['README.md', ...manual, ...reference];
const blocks = pages.flatMap((page) =>
  [...readFileSync(join(root, page), 'utf8').matchAll(/^```(ts|tla|cfg)\n([\s\S]*?)^```$/gm)].map(
    ([, kind, code = '']) => ({ page, kind, code }),
  ),
);

const snippets = blocks
  .filter(({ code }) => code.includes('node:assert'))
  .map((each, i) => ({ ...each, number: i + 1 }));

test.each(snippets)('snippet $number, in $page, runs', async ({ page, number, code }) => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-readme-'));
  const file = join(folder, `snippet-${number}.mts`);
  writeFileSync(file, code.replaceAll("'lockstep'", `'${root}/harness/lockstep.ts'`));
  const before = process.cwd();
  try {
    // These snippets run in the reader's project.
    if (page === 'docs/api.md') {
      await lockstep(['new', 'counter'], folder);
      process.chdir(folder);
    }
    await import(pathToFileURL(file).href);
  } finally {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  }
});

const contributorPages = [
  'ARCHITECTURE.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'harness/conformance/README.md',
  'harness/consistency/INVARIANTS.md',
  'harness/simulation/README.md',
  'harness/tla/INVARIANTS.md',
  'harness/validation/README.md',
  'impl/lib/README.md',
  'impl/runtime/README.md',
  'scripts/README.md',
  'study/README.md',
];

/** The anchors that GitHub gives to the headings of a page. */
function anchorsOf(path: string): readonly string[] {
  return [...readFileSync(path, 'utf8').matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}

function linksOf(page: string): readonly RegExpExecArray[] {
  const prose = readFileSync(join(root, page), 'utf8').replace(/^```[\s\S]*?^```/gm, '');
  return [...prose.matchAll(/\[[^\]\n]+\]\(([^)#:\s]*)(?:#([^)]*))?\)/g)];
}

test('no page of the package links to a file that the package lacks', () => {
  const { files } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const patterns = ['README.md', 'LICENSE', ...files].join('|').replaceAll('*', '[^/]*');
  const packed = new RegExp(`^(?:${patterns})(?:/|$)`);
  const lacking = succeed(root, 'git', 'ls-files', '*.md')
    .split('\n')
    .filter((page) => packed.test(page))
    .flatMap((page) =>
      linksOf(page)
        .filter(([, path]) => path && !packed.test(join(dirname(page), path)))
        .map(([link]) => `${page}: ${link}`),
    );
  expect(lacking).toEqual([]);
});

test('every link leads to a file, and to a heading if it names one', () => {
  const folders = [
    'bench',
    'examples',
    'examples/systems',
    'harness/tla',
    'impl',
    'models',
    'specs',
  ];
  const further = folders.map((at) => `${at}/README.md`);
  const broken = [...pages, ...contributorPages, ...further].flatMap((page) => {
    return linksOf(page)
      .filter(([, path = '', anchor]) => {
        const target = path === '' ? join(root, page) : join(root, dirname(page), path);
        return !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
      })
      .map(([link]) => `${page}: ${link}`);
  });
  expect(broken).toEqual([]);
});

test('every row of a table has as many cells as its header', () => {
  const cellsOf = (line: string) => line.split(/(?<!\\)\|/).length;
  const ragged = pages.flatMap((page) =>
    (readFileSync(join(root, page), 'utf8').match(/^\|.*(\n\|.*)+/gm) ?? []).flatMap((table) => {
      const [header = '', ...rows] = table.split('\n');
      return rows.filter((row) => cellsOf(row) !== cellsOf(header)).map((row) => `${page}: ${row}`);
    }),
  );
  expect(ragged).toEqual([]);
});

test('the files that the pages for contributors name exist', () => {
  const missing = contributorPages.flatMap((page) => {
    const text = readFileSync(join(root, page), 'utf8');
    return [...text.matchAll(/`([\w./-]+(?:\.ts|\/))`/g)]
      .map(([, path = '']) => path)
      .filter((path) => !['configs/', 'files/'].includes(path) && !path.includes('/lease/'))
      .filter(
        (path) => !['.', 'test', dirname(page)].some((at) => existsSync(join(root, at, path))),
      )
      .map((path) => `${page}: ${path}`);
  });
  expect(missing).toEqual([]);
});

test('the table of contents names every page of the manual', () => {
  const linked = linksOf('docs/README.md').map(([, path = '']) => `docs/${path}`);
  expect(manual.filter((page) => !linked.includes(page))).toEqual(['docs/README.md']);
});

test('a page of the manual leads to every reference page', () => {
  const linked = manual.flatMap(linksOf).map(([, path = '']) => join('docs', path));
  expect(reference.filter((page) => !linked.includes(page))).toEqual([]);
});

test('the pages have snippets', () => {
  expect(new Set(snippets.map(({ page }) => page)).size).toBeGreaterThan(1);
});

// Which runs: test/cli/new.test.ts.
test('what the manual shows of a protocol is in what `lockstep new` writes', async () => {
  const own = new OwnFolder();
  try {
    await own.create('counter');
    await own.run('new', 'tally', '--no-spec');
    renameSync(join(own.path, 'counter'), join(own.path, 'full'));
    await own.run('new', 'counter');
    const folders = ['counter', 'full', 'tally'].map((name) => join(own.path, name));
    const texts = folders.flatMap((folder) =>
      readdirSync(folder).map((file) => readFileSync(join(folder, file), 'utf8')),
    );
    const parts = blocks.filter(({ page }) => /your-own-protocol|getting-started/.test(page));
    expect(parts.length).toBeGreaterThan(3);
    expect(parts.filter(({ code }) => !texts.some((text) => text.includes(code)))).toEqual([]);
  } finally {
    own.remove();
  }
});

test('the edits in Getting started expose a bug, and then fix it', async () => {
  const page = readFileSync(join(root, 'docs/getting-started.md'), 'utf8');
  const [expose, ...fixes] = [...page.matchAll(/```diff\n-(.*?)\n(.*?)\n```/gs)].map(
    ([, from = '', to = '']) => [from, to.replace(/^\+/gm, '')] as const,
  );
  const fuzz = /^npx lockstep (fuzz .*)/m.exec(page)![1]!.split(' ');
  const fuzzed = async (edits: typeof fixes, ...options: string[]) => {
    const own = new OwnFolder();
    try {
      await own.run('new', 'tally', '--no-spec');
      own.change('tally/model.ts', ...expose!);
      for (const edit of edits) own.change('tally/tally.ts', ...edit);
      return await own.run(...fuzz, ...options);
    } finally {
      own.remove();
    }
  };
  expect((await fuzzed([], '--no-shrink')).status).toBe(12);
  expect((await fuzzed(fixes, '--events', '4000')).status).toBe(0);
});

test('the PlusCal example has the counterexample that the manual shows', async () => {
  const page = readFileSync(join(root, 'docs/coming-from-tlc.md'), 'utf8');
  const [, module = '', shown] = /```tla\n(.*?)```.*?```text\n(.*?)```/s.exec(page) ?? [];
  const own = new OwnFolder();
  try {
    const check = () => own.run('check', 'Withdraw.tla', '--inv', 'balance >= 0');
    writeFileSync(join(own.path, 'Withdraw.tla'), module);
    expect((await check()).stdout).toContain(shown);
    own.change('Withdraw.tla', 'Take:', '');
    // A remark would be a second line.
    expect(await check()).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^\[ok].*\n$/),
    });
  } finally {
    own.remove();
  }
});
